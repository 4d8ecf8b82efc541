/** Which version of Paxos's generator a class's tickets and homework draw on, and what suits a first meeting. */
import { expect, onTestFinished, test } from 'vitest';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { CONCEPTS } from '#shared/protocols/paxos/questions/concepts.ts';
import { accepted, TermClass } from '../../../../support/term-class.ts';
import { versionOfSeed } from '#shared/learning/questions/question.ts';

const NAMES = Array.from({ length: 12 }, (_, i) => `Student ${i + 1}`);

async function openTerm() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  return term;
}

async function answersOf(term, scope, who) {
  const { evidence } = accepted(await term.instructor.request('evidence', { scope, who }));
  return evidence.map(({ source }) => source.answered.question);
}

/** Each of these sets the work, has the students do it, and returns each student's questions. */
const WORK = {
  async ticket(term, concepts, names) {
    const steps = [
      { kind: 'arrive', minutes: null },
      { kind: 'ticket', minutes: 3, concepts },
    ];
    await term.teach({ type: 'set-steps', steps });
    const tokens = [];
    for (const name of names) tokens.push(await term.attend(name));
    await term.teach({ type: 'go', from: (await term.desk()).agenda.at, to: 1 });
    const { meeting } = await term.desk();
    const asked = [];
    for (const token of tokens) {
      await term.ticket(token, Array(5).fill(true));
      asked.push(await answersOf(term, { meeting }, (await term.enter(token)).student));
    }
    return asked;
  },
  async homework(term, concepts, names) {
    const task = { kind: 'questions', concepts, count: 5 };
    await term.teach({ type: 'assign', task, title: null, until: null });
    const asked = [];
    for (const [i, name] of names.entries()) {
      await term.homework(1, { name }, Array(5).fill(true));
      asked.push(await answersOf(term, { assignment: 1 }, `p${i + 1}`));
    }
    return asked;
  },
};

/** The generator's version for each question that the class has posed. */
async function versionsIn(term) {
  const lines = (await term.store.read(`class/${term.code}`)).flatMap((stretch) => stretch.lines);
  const events = lines.flatMap((line) => JSON.parse(line));
  return events.filter(({ type }) => type === 'posed').map(({ seed }) => versionOfSeed(seed));
}

/** Restarts the server with the class's log as it was stored before events named their generator. */
async function withoutGenerators(term) {
  await term.restart(async () => {
    const stream = `class/${term.code}`;
    const stored = (await term.store.read(stream)).flatMap((stretch) => stretch.lines);
    const lines = stored.map((line) => line.replaceAll(/,"generator":\d+/g, ''));
    const store = memoryStore(() => term.now);
    await store.commit([{ stream, after: 0, lines, commands: [] }]);
    return store;
  });
}

test('a ticket that was stored without a generator draws on version 1', async () => {
  const term = await openTerm();
  await term.step('ticket');
  await withoutGenerators(term);
  await term.ticket(await term.attend('Ann'), Array(5).fill(true));
  expect(await versionsIn(term)).toEqual(Array(5).fill(1));
});

const hasFiveGenerals = ({ position }) => position.armies === 5;

test.each(Object.keys(WORK))(
  'a first meeting’s %s has five generals only for majorities, and asks everyone to adopt a reported time',
  async (kind) => {
    const term = await openTerm();
    const asked = await WORK[kind](term, ['majorities', 'choosing', 'chosen'], NAMES);
    expect(new Set(await versionsIn(term))).toEqual(new Set([3]));
    const concepts = asked.flat().flatMap((question) => (hasFiveGenerals(question) ? [question.concept] : []));
    expect(new Set(concepts)).toEqual(new Set(['majorities']));
    const adopts = asked.map((questions) =>
      questions.some(({ explanation }) => explanation.reason.code === 'highest-report'),
    );
    expect(adopts).toEqual(NAMES.map(() => true));
  },
);

test.each(Object.keys(WORK))('a later meeting’s %s may have five generals for any concept', async (kind) => {
  const term = await openTerm();
  await term.step('end');
  await term.nextMeeting();
  // Homework follows the latest meeting that has begun.
  if (kind === 'homework') await term.step('end');
  const asked = await WORK[kind](term, ['choosing', 'chosen'], NAMES);
  expect([new Set(await versionsIn(term)), asked.flat().some(hasFiveGenerals)]).toEqual([new Set([3]), true]);
});

test('homework that was stored without a generator draws on version 1, and new homework on the newest', async () => {
  const term = await openTerm();
  const task = { kind: 'questions', concepts: CONCEPTS.slice(0, 2), count: 3 };
  await term.teach({ type: 'assign', task, title: null, until: null });
  await withoutGenerators(term);
  await term.teach({ type: 'assign', task, title: null, until: null });
  await term.restart();
  await term.homework(1, { name: 'Ann' }, [true]);
  await term.homework(2, { name: 'Ann' }, [true]);
  expect(await versionsIn(term)).toEqual([1, 3]);
});
