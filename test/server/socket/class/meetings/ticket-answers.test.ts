/** The answers by student that the dashboard's grids show. */
import { expect, onTestFinished, test } from 'vitest';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted, TermClass } from '../../../../support/term-class.ts';

const OWN = { text: 'How many of five are a majority?', options: ['Two', 'Three'], answer: 1 };

async function classAt(steps) {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.teach({ type: 'set-steps', steps: [{ kind: 'arrive', minutes: null }, ...steps] });
  const tokens = [await term.attend('Ada'), await term.attend('Bo'), await term.attend('Cy')];
  await term.teach({ type: 'go', from: 0, to: 1 });
  return { term, tokens, ask: async (name, request) => accepted(await term.instructor.request(name, request)) };
}

test('the table of exit ticket answers has a column for each question, and a row for each student', async () => {
  const { term, tokens, ask } = await classAt([{ kind: 'ticket', minutes: 3, questions: [OWN] }]);
  const [ada, bo, cy] = tokens;
  await term.ticket(ada, [true, false, true, true, true]);
  await term.study(ada, { type: 'pose' });
  await term.study(ada, { type: 'pick', question: 'ticket-1-s1-6', option: 'a' });
  await term.ticket(bo, [false, false]);
  await term.study(cy, { type: 'pose' });

  const { columns, rows } = await ask('ticketAnswers', {});
  expect(rows).toEqual({ s1: 'rwrrrw', s2: 'ww?---', s3: '------' });
  expect(columns.at(-1)).toEqual({ own: 0, tally: { a: 1 } });
  const cell = async (student, column) => (await ask('ticketAnswers', { cell: { student, column } })).asked;
  const beliefs = [await cell('s1', 1), await cell('s2', 1)].flatMap(
    ({ question, answer }) => question.explanation.misconceptions[answer] ?? [],
  );
  expect(
    Object.entries(columns[1].tally)
      .flatMap(([belief, count]) => Array(count).fill(belief))
      .sort(),
  ).toEqual(beliefs.sort());
  for (const [i, { concept = null }] of columns.entries()) {
    const { question, answer } = await cell('s1', i);
    expect([question.concept, answer === question.key]).toEqual([concept, rows.s1[i] === 'r']);
  }
  expect([(await cell('s3', 0)).answer, await cell('s2', 2), await cell('s1', 99)]).toEqual([null, null, null]);
  expect(await term.instructor.request('ticketAnswers', { cell: { student: 's9', column: 0 } })).toMatchObject({
    code: 'unknown-student',
  });

  await term.teach({ type: 'correct-key', meeting: 1, question: 0, key: 'a' });
  expect((await ask('ticketAnswers', {})).rows.s1).toBe('rwrrrr');
});

test('the notes on a vote can include the meeting’s earlier votes', async () => {
  const vote = { kind: 'vote', minutes: 2, question: OWN };
  const { term, tokens, ask } = await classAt([vote, vote, vote]);
  await term.study(tokens[0], { type: 'vote', discussion: 1, option: 'a' });
  await term.teach({ type: 'go', from: 1, to: 2 });
  await term.teach({ type: 'go', from: 2, to: 3 });
  await term.study(tokens[1], { type: 'vote', discussion: 3, option: 'b' });
  expect(await ask('discussion', { others: true })).toMatchObject({
    notes: { number: 3, votes: [{ student: 's2', first: 'b' }] },
    others: [{ number: 1, votes: [{ student: 's1', first: 'a' }] }],
  });
  expect(await ask('discussion', {})).not.toHaveProperty('others');
});

test('an assistant gets only the answers and votes of their own sections', async () => {
  const { term, owner, tokens, invite } = await teamClass();
  const monday = await invite('Mo', 'assistant', ['Mon']);
  const tuesday = await invite('Tu', 'assistant', ['Tue']);
  const { rows } = await monday.request('ticketAnswers', {});
  expect(Object.keys((await owner.request('ticketAnswers', {})).rows)).toEqual(['s1', 's2']);
  expect(Object.keys(rows)).toEqual(['s1']);
  const cell = { student: 's2', column: 0 };
  expect(await monday.request('ticketAnswers', { cell })).toMatchObject({ code: 'other-section' });
  expect(await tuesday.request('ticketAnswers', {})).toMatchObject({ code: 'other-section' });

  const { steps, at } = (await term.desk()).agenda;
  const vote = { kind: 'vote', minutes: 2, question: OWN };
  await term.teach({
    type: 'set-steps',
    steps: steps.toSpliced(at + 1, 0, { ...vote, id: 'one' }, { ...vote, id: 'two' }),
  });
  await term.teach({ type: 'go', from: at, to: at + 1 });
  for (const token of tokens) await term.study(token, { type: 'vote', discussion: 1, option: 'a' });
  await term.teach({ type: 'go', from: at + 1, to: at + 2 });
  const { others } = await monday.request('discussion', { others: true });
  expect(others.map(({ votes }) => votes.map(({ student }) => student))).toEqual([['s1']]);
});
