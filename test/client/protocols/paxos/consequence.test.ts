/** What a question card shows after each kind of wrong answer. */
import { cleanup, render, screen, waitFor } from '../../support/render.ts';
import { afterEach, expect, test, vi } from 'vitest';
import QuestionCard from '#client/learning/questions/QuestionCard.svelte';
import { generateQuestion } from '#shared/protocols/paxos/questions/generate.ts';
import { withoutKey } from '#shared/class/base/questions.ts';

afterEach(cleanup);

/** The first question of this version that offers the misconception, with the option for it. */
function offering(concept, misconception, version = 2, fits = () => true) {
  for (let seed = 0; seed < 500; seed += 1) {
    const question = generateQuestion(concept, String(seed), version);
    const answer = question.options.find(({ id }) => question.explanation.misconceptions[id] === misconception)?.id;
    if (answer !== undefined && fits(question)) return { question, answer, onanswer: () => undefined };
  }
  throw new Error(`no question offers ${misconception}`);
}

async function outcomeOf(props) {
  const { container } = render(QuestionCard, props);
  await vi.dynamicImportSettled();
  await waitFor(() => expect(container.querySelector('[aria-busy=true]')).toBeNull(), { timeout: 10_000 });
  return container.querySelector('.result').parentElement.textContent;
}

const replayButton = () => screen.queryByRole('button', { name: 'Replay this game' });
const isAdopting = ({ explanation }) => explanation.reason.code === 'highest-report';

test('an unsafe answer is marked in a game that chooses two times, which can be replayed', async () => {
  const text = await outcomeOf(offering('choosing', 'own-value', 2, isAdopting));
  expect(text).toMatch(
    /In this game, \d\d:00 was already chosen under #\d+\. You went on to propose \d\d:00, and it was chosen too\./,
  );
  expect(screen.getByRole('table').textContent).toContain('Your answer');
  expect(replayButton()).not.toBeNull();
});

test('a report that misleads an officer is quoted', async () => {
  const isBeforePromise = ({ prompt }) => prompt.form === 'notebook-before-promise';
  const text = await outcomeOf(offering('unreliable', 'promise-erases-vote', 2, isBeforePromise));
  expect(text).toMatch(/Later you reported nothing from your notebook, which hid that choice/);
});

test('a safe but needless answer is told its cost, and gets no game', async () => {
  expect(
    await outcomeOf(
      offering('majorities', 'majority-is-not-enough', 2, ({ prompt }) => prompt.form === 'promises-needed'),
    ),
  ).toMatch(/Waiting for more breaks nothing/);
  expect(replayButton()).toBeNull();
});

test('a stored question’s unsafe answer that can do no harm claims none', async () => {
  const isFirstRound = ({ prompt }) => prompt.form === 'promises-needed' && prompt.n === 1;
  const text = await outcomeOf(offering('majorities', 'minority-is-enough', 1, isFirstRound));
  expect(text).toContain('the rule doesn’t depend on such luck');
  expect(replayButton()).toBeNull();
});

test('a stored question that offers the answer of “Paxos Made Simple” says that it is safe too', async () => {
  expect(await outcomeOf(offering('accepting', 'accepting-keeps-promise', 1))).toMatch(
    /Paxos Made Simple.* is safe too/,
  );
  expect(replayButton()).toBeNull();
});

test('an answer that isn’t marked yet shows nothing of its consequence', async () => {
  const { question, answer } = offering('choosing', 'own-value', 2, isAdopting);
  const posed = withoutKey(question);
  const { container, rerender } = render(QuestionCard, { question: posed, answer, onanswer: () => undefined });
  await vi.dynamicImportSettled();
  expect(container.querySelector('.result').textContent.trim()).toBe('');
  await rerender({ question });
  await screen.findByRole('button', { name: 'Replay this game' }, { timeout: 10_000 });
});
