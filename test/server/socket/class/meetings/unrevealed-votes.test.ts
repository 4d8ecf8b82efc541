/** A vote counts as its box says, however the class leaves it. */
import { expect, onTestFinished, test } from 'vitest';
import { accepted, TermClass } from '../../../../support/term-class.ts';

const VOTE = { kind: 'vote', question: { text: 'Is it?', options: ['Yes', 'No'], answer: 0, explanation: 'Because' } };
const DISCUSS = { kind: 'discuss' };
const go = (from, to) => ({ type: 'go', from, to });
const count = (on) => ({ type: 'count-activity', activity: 'vote 1', on });

/** Ada votes, and Ben doesn't. */
async function voting(step, seconds) {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  const steps = [{ kind: 'arrive' }, step, { kind: 'end' }].map((one) => Object.assign({ minutes: 3 }, one));
  await term.teach({ type: 'set-steps', steps });
  const ada = await term.attend('Ada');
  await term.attend('Ben');
  await term.teach(go(0, 1));
  if (step === DISCUSS) await term.teach({ type: 'open-moment' });
  const option = (await term.desk()).discussion.question.options[0].id;
  await term.study(ada, { type: 'vote', discussion: 1, option });
  term.now += seconds * 1000;
  return term;
}

async function participation(term) {
  const { marks } = accepted(await term.instructor.request('marks', { scope: { meeting: 1 } }));
  return Object.fromEntries(Object.entries(marks).map(([who, one]) => [who, one.participation]));
}

test.each([
  [go(1, 2), VOTE],
  [go(1, 0), VOTE],
  [{ type: 'next-meeting', from: 1 }, VOTE],
  [go(1, 2), DISCUSS],
  [{ type: 'show-shortlist', after: 1 }, DISCUSS],
  [{ type: 'discuss', after: 1 }, DISCUSS],
])(
  'a vote that is left unrevealed by %j counts for participation, and its answer stays secret',
  async (command, step) => {
    const term = await voting(step, 60);
    await term.teach(command);
    expect(await participation(term)).toEqual({ s1: 100, s2: 0 });
    const own = accepted(await term.phone.request('evidence', { scope: { meeting: 1 }, who: 's1' }));
    expect(own).toMatchObject({ evidence: [], activities: [{ kind: 'vote', done: true }] });
    expect(JSON.stringify(own)).not.toMatch(/"key"|explanation/);
  },
);

test.each([
  [5, [], { s1: 100 }],
  [5, [count(true)], { s1: 100, s2: 0 }],
  [60, [count(false)], { s1: 100 }],
  [5, [go(1, 2), go(2, 1), count(true)], { s1: 100, s2: 0 }],
  [60, [go(1, 2), go(2, 1), count(false)], { s1: 100 }],
])(
  'a vote that is left unrevealed after %i seconds and the commands %j gives the participation marks %j',
  async (seconds, commands, marks) => {
    const term = await voting(VOTE, seconds);
    for (const command of [...commands, go(1, 2)]) await term.teach(command);
    expect(await participation(term)).toEqual(marks);
  },
);

test('going back to reveal a vote’s answer assesses the votes, and costs a latecomer nothing', async () => {
  const term = await voting(VOTE, 60);
  await term.teach(go(1, 2));
  await term.attend('Cara');
  await term.teach(go(2, 1));
  await term.teach({ type: 'advance-discussion', discussion: 1, stage: 'revealed', skip: true });
  expect(await participation(term)).toEqual({ s1: 100, s2: 0 });
  expect((await term.instructor.request('evidence', { scope: { meeting: 1 }, who: 's1' })).evidence).toHaveLength(1);
});
