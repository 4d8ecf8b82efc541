/** Where students stand after a meeting and its homework, and practice that gives each their own concepts. */
import { expect, onTestFinished, test } from 'vitest';
import { proposedPractice } from '#client/class/homework/practice.ts';
import { masterySet } from '#shared/class/homework/task-presets.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';
import { readShelf } from '#shared/host/class/whole/snapshots.ts';

const WRONG = Array(5).fill(false);
const RIGHT = Array(10).fill(true);
const STEPS = [
  { kind: 'arrive', minutes: 1 },
  { kind: 'ticket', minutes: 3, concepts: ['promising'] },
  { kind: 'end', minutes: 1 },
];

/** Ann misses the whole ticket, which is on promising. Bo gets it all right, and Cy is absent. */
async function afterTicket() {
  const term = await TermClass.open();
  onTestFinished(() => term.close());
  await term.upload(['Ann', 'Bo', 'Cy'].map((name) => entry(name)));
  await term.teach({ type: 'set-steps', steps: STEPS });
  const ann = await term.attend('Ann');
  const bo = await term.attend('Bo');
  await term.teach({ type: 'go', from: 0, to: 1 });
  await term.ticket(ann, WRONG);
  await term.ticket(bo, RIGHT.slice(5));
  await term.teach({ type: 'go', from: 1, to: 2 });
  term.now += DAY;
  return { term, ann, bo };
}

const standingsIn = async (term, scope) => accepted(await term.instructor.request('standings', { scope })).standings;

async function promisingIn(term, scope) {
  const standings = await standingsIn(term, scope);
  const records = await Promise.all(['Ann', 'Bo', 'Cy'].map((name) => term.recordOf(name)));
  return records.map((record) => standings[record].promising?.standing ?? 'not-met');
}

const assign = (term, rest = {}) =>
  term.teach({ type: 'assign', task: masterySet(['promising']), title: null, until: null, ...rest });

test('a meeting and its homework have the same standings, in which mastery counts', async () => {
  const { term, ann } = await afterTicket();
  expect(await promisingIn(term, { meeting: 1 })).toEqual(['needs-work', 'understood', 'not-met']);
  const marks = await term.table();
  await assign(term);
  await term.homework(1, { as: ann }, RIGHT);
  expect(await promisingIn(term, { meeting: 1 })).toEqual(['understood', 'understood', 'not-met']);
  expect(await standingsIn(term, { assignment: 1 })).toEqual(await standingsIn(term, { meeting: 1 }));
  expect((await term.table()).map((row) => row.slice(0, 2))).toEqual(marks);
});

test('mastery in a later week leaves an earlier week as it was, also once the work is archived', async () => {
  const { term, ann } = await afterTicket();
  const before = await standingsIn(term, { meeting: 1 });
  await term.nextMeeting();
  await term.step('end');
  await assign(term, { meeting: 2 });
  await term.homework(1, { as: ann }, RIGHT);
  expect(await standingsIn(term, { meeting: 1 })).toEqual(before);
  expect(await promisingIn(term, { meeting: 2 })).toEqual(['understood', 'understood', 'not-met']);
  await term.nextMeeting();
  await term.nextMeeting();
  await term.restart();
  expect(await standingsIn(term, { meeting: 1 })).toEqual(before);
});

test('without a scope, the standings are those of the last week that has work', async () => {
  const { term } = await afterTicket();
  await term.nextMeeting();
  const now = accepted(await term.instructor.request('standings', {}));
  expect(now).toMatchObject({ week: 1, standings: await standingsIn(term, { meeting: 1 }) });
});

test('homework that a student did before coming counts before the meeting', async () => {
  const { term, bo } = await afterTicket();
  await term.nextMeeting();
  await assign(term, { meeting: 2 });
  await term.homework(1, { as: bo }, RIGHT);
  term.now += DAY;
  await term.enter(bo);
  await term.teach({ type: 'set-steps', steps: STEPS });
  await term.teach({ type: 'go', from: 0, to: 1 });
  await term.ticket(bo, WRONG);
  expect((await promisingIn(term, { meeting: 2 }))[1]).toBe('needs-work');
});

test('the trend counts each week’s standings, and says what to revisit now', async () => {
  const { term, ann } = await afterTicket();
  const trend = async () => accepted(await term.instructor.request('trend', {}));
  expect((await trend()).needs).toMatchObject([{ concept: 'promising', needWork: 1, believers: 1 }]);
  await term.nextMeeting();
  await term.step('end');
  await assign(term, { meeting: 2 });
  await term.homework(1, { as: ann }, RIGHT);
  expect(await trend()).toMatchObject({
    weeks: [
      { meeting: 1, students: 3, concepts: { promising: { understood: 1, 'needs-work': 1, tried: 2 } } },
      { meeting: 2, students: 3, concepts: { promising: { understood: 2, 'needs-work': 0, tried: 1 } } },
    ],
    needs: [],
  });
});

test('a need lasts through later weeks, on a shelf too, until later work clears it', async () => {
  const { term, ann } = await afterTicket();
  const record = await term.recordOf('Ann');
  for (let i = 0; i < 2; i += 1) await term.nextMeeting();
  // A class shelves its old work only when it has enough new work for a snapshot.
  await term.step('ticket');
  for (let i = 0; i < 12; i += 1) await term.ticket(await term.attend(`Student ${i}`), WRONG);
  await term.nextMeeting();
  await term.step('end');
  await term.restart();
  expect(await readShelf(term.store, term.code, { meeting: 1 })).not.toBeNull();
  const { promising } = (await standingsIn(term, { meeting: 4 }))[record];
  expect(promising).toMatchObject({ standing: 'needs-work', missed: 5, since: 1 });
  const { work } = accepted(await term.instructor.request('studentWork', { record }));
  expect(work.map(({ scope, evidence }) => [scope, evidence.length])).toEqual([[{ meeting: 1 }, 5]]);

  await assign(term, { meeting: 4 });
  await term.homework(1, { as: ann }, RIGHT);
  await term.nextMeeting();
  expect((await standingsIn(term, { meeting: 5 }))[record]).toMatchObject({
    promising: { standing: 'understood', untried: true },
  });
});

test.each(['promising', 'accepting'])(
  'every ticket and every run towards mastery asks both sides of %s',
  async (concept) => {
    const term = await TermClass.open();
    onTestFinished(() => term.close());
    await term.teach({ type: 'set-steps', steps: ['arrive', 'ticket', 'end'].map((kind) => ({ kind, minutes: 6 })) });
    const tokens = [];
    for (let i = 0; i < 8; i += 1) tokens.push(await term.attend(`Student ${i}`));
    await term.teach({ type: 'go', from: 0, to: 1 });
    await assign(term, { task: { kind: 'questions', concepts: [concept], count: 2, inARow: 2 } });
    for (const as of tokens) {
      await term.ticket(as, RIGHT.slice(2));
      await term.homework(1, { as }, [true, true]);
    }
    await term.teach({ type: 'go', from: 1, to: 2 });
    for (const record of Object.keys(await standingsIn(term, { meeting: 1 }))) {
      const { work } = accepted(await term.instructor.request('studentWork', { record }));
      const refusals = work.map(({ evidence }) =>
        evidence
          .filter((one) => one.concept === concept)
          .map(({ source }) => source.answered.option.startsWith('reject')),
      );
      expect(refusals.map((some) => some.toSorted())).toEqual([
        [false, true],
        [false, true],
      ]);
    }
  },
);

test('practice is proposed only for the student who needs work', async () => {
  const { term } = await afterTicket();
  const records = [await term.recordOf('Ann')];
  expect(proposedPractice(PROTOCOLS, await standingsIn(term, { meeting: 1 }))).toEqual([
    { concept: 'promising', records },
  ]);
});

test('in practice, each student is asked and marked only on their own concepts', async () => {
  const { term, ann, bo } = await afterTicket();
  const practice = [
    { concept: 'promising', records: [await term.recordOf('Ann')] },
    { concept: 'choosing', records: [await term.recordOf('Ann'), await term.recordOf('Bo')] },
  ];
  await assign(term, { task: masterySet(['promising', 'choosing']), practice });
  await term.restart();
  expect((await term.enter(bo)).homework).toMatchObject([{ task: { concepts: ['choosing'], count: 3 } }]);
  const as = await term.signIn(await term.recordOf('Cy'));
  expect(await term.begin(1, { as })).toMatchObject({ code: 'not-assigned' });
  for (const token of [ann, bo]) await term.homework(1, { as: token }, RIGHT);
  await term.restart();
  const { marks } = accepted(await term.instructor.request('marks', { scope: { assignment: 1 } }));
  expect(Object.values(marks).map(({ byConcept, understanding }) => [Object.keys(byConcept), understanding])).toEqual([
    [['promising', 'choosing'], 100],
    [['choosing'], 100],
  ]);
});

test.each([
  ['a concept that its questions lack', (record) => [{ concept: 'choosing', records: [record] }], 'not-offered'],
  ['an unknown student', () => [{ concept: 'promising', records: ['r999'] }], 'unknown-student'],
])('practice with %s is refused', async (_, practiceFor, code) => {
  const { term } = await afterTicket();
  const practice = practiceFor(await term.recordOf('Ann'));
  const command = { type: 'assign', task: masterySet(['promising']), title: null, until: null, practice };
  expect(await term.instructor.teach(command)).toMatchObject({ code });
});

test('a section that has yet to meet is left out, and an assistant gets only their own', async () => {
  const { term, owner, invite } = await teamClass();
  const tuesday = await invite('Tu', 'assistant', ['Tue']);
  const scope = { meeting: 1 };
  const sectionsFor = async (teacher, rest = {}) => {
    const { standings } = accepted(await teacher.request('standings', { scope, ...rest }));
    const listed = (await term.records()).filter(({ record }) => record in standings);
    return [...new Set(listed.map(({ section }) => section))];
  };
  expect(await sectionsFor(tuesday)).not.toContain('Mon');
  expect(await sectionsFor(owner, { section: 'Mon' })).toEqual(['Mon']);
});
