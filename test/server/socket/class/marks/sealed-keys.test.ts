/** The keys of an instructor's own questions, and whatever would give them away, wait until the class has answered. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { evolveClass } from '#shared/class/whole/class.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

const questions = [1, 2, 3, 4, 5].map((number) => ({
  text: `Question ${number}`,
  options: ['Yes', 'No'],
  answer: 0,
  explanation: 'A secret reason',
  concept: 'majorities',
}));
const STEPS = [{ kind: 'arrive' }, { kind: 'ticket', concepts: [], questions }, { kind: 'end' }].map((step) => ({
  ...step,
  id: step.kind,
  minutes: 3,
}));
const RIGHT = 'a';
const WRONG = 'b';

let term: TermClass;
beforeEach(async () => {
  term = await TermClass.open();
  await term.teach({ type: 'set-steps', steps: STEPS });
});
afterEach(() => term.close());

async function answerAs(name, option) {
  const token = await term.attend(name);
  await term.phone.request('enterClass', { code: term.code, token, sitIn: true });
  for (let left = questions.length; left > 0; left -= 1) {
    await term.study(token, { type: 'pose' });
    await term.study(token, { type: 'pick', question: (await term.enter(token)).quiz.current.id, option });
  }
  return token;
}

/** All that a student can learn about their work in the first meeting. */
async function seenBy(token) {
  const { quiz, marks, student } = await term.enter(token);
  const { gradebook, standings, mistakes } = accepted(await term.phone.request('ownTerm', {}));
  const [row] = gradebook.rows;
  const evidence = [];
  for (const who of [student, row.record])
    evidence.push(accepted(await term.phone.request('evidence', { scope: { meeting: 1 }, who })));
  const shown = quiz && { right: quiz.right, question: quiz.current?.question };
  return { quiz: shown, marks, evidence, columns: gradebook.columns, cells: row.marks, standings, mistakes };
}

async function isSealedFor(token) {
  const { evidence, cells } = await seenBy(token);
  const isSealed = cells[0] === null;
  expect(JSON.stringify(evidence).includes('A secret reason')).toBe(!isSealed);
  expect((await term.desk()).sealed).toEqual(isSealed ? [1] : undefined);
  return isSealed;
}

describe('in the exit ticket', () => {
  test('right and wrong answers look the same to students until the meeting ends, but not to the instructor', async () => {
    await term.step('ticket');
    const ann = await answerAs('Ann', RIGHT);
    const bo = await answerAs('Bo', WRONG);
    expect(await seenBy(ann)).toEqual(await seenBy(bo));
    await term.step('end');
    await term.restart();
    expect(await seenBy(ann)).toEqual(await seenBy(bo));
    expect(await seenBy(ann)).toMatchObject({
      marks: { sealed: true, participation: 100 },
      columns: [{ sealed: true }],
    });
    expect(await isSealedFor(ann)).toBe(true);
    expect(await term.table()).toEqual([
      ['Ann', 100],
      ['Bo', 0],
    ]);

    await term.nextMeeting();
    expect(await isSealedFor(ann)).toBe(false);
    expect((await seenBy(ann)).cells).toMatchObject([{ understanding: 100 }]);
  });

  test('a skipped question that is answered later has no key either', async () => {
    await term.step('ticket');
    const token = await term.attend('Ann');
    await term.study(token, { type: 'pose' });
    const question = (await term.enter(token)).quiz.current.id;
    await term.study(token, { type: 'skip', question });
    await term.study(token, { type: 'pick', question, option: WRONG });
    expect((await term.enter(token)).quiz.skipped).toMatchObject([{ answer: WRONG }]);
    expect(term.phone.frames.join()).not.toMatch(/"key"|A secret reason/);
  });

  test('a generated question still shows its key at once', async () => {
    await term.teach({ type: 'set-steps', steps: STEPS.with(1, { ...STEPS[1], concepts: ['promising'] }) });
    await term.step('ticket');
    const token = await term.attend('Ann');
    await term.ticket(token, [true]);
    const { quiz, evidence } = await seenBy(token);
    expect(quiz).toMatchObject({ right: null, question: { key: expect.any(String) } });
    expect(evidence[0].evidence).toMatchObject([{ outcome: 'right' }]);
  });

  test('the instructor can release the keys once somebody has answered, and they stay released', async () => {
    const release = { type: 'release-keys', meeting: 1 };
    expect(await term.instructor.teach(release, newToken())).toMatchObject({ code: 'not-offered' });
    await term.step('ticket');
    const ann = await answerAs('Ann', RIGHT);
    const { termStamp } = await term.enter(ann);
    await term.teach(release);
    await term.phone.until(() => term.phone.desk.quiz.right === 5, 'the score');
    expect(term.phone.desk.termStamp).not.toBe(termStamp);
    expect(term.phone.desk.marks.understanding).toBe(100);
    await term.restart();
    expect(await isSealedFor(await answerAs('Bo', WRONG))).toBe(false);
  });

  test('practice is proposed without the sealed answers', async () => {
    await term.step('ticket');
    await answerAs('Ann', WRONG);
    const standings = async (forPractice) =>
      Object.values(
        accepted(await term.instructor.request('standings', { scope: { meeting: 1 }, forPractice })).standings,
      );
    expect(await standings(false)).toMatchObject([{ majorities: { standing: 'needs-work' } }]);
    expect(await standings(true)).toEqual([{}]);
    await term.nextMeeting();
    expect(await standings(true)).toEqual(await standings(false));
  });
});

describe('in a class with two sections', () => {
  beforeEach(() => term.upload(['Ann', 'Bo'].map((name) => ({ ...entry(name), section: name.charAt(0) }))));

  async function meet(section, name) {
    await term.hold(1, section);
    await term.step('ticket');
    return answerAs(name, RIGHT);
  }

  test('the keys wait until the second section’s sitting has ended, even if the first has moved on', async () => {
    const ann = await meet('A', 'Ann');
    await term.hold(1, 'B');
    await term.hold(2, 'A');
    expect(await isSealedFor(ann)).toBe(true);
    await meet('B', 'Bo');
    await term.step('end');
    expect(await isSealedFor(ann)).toBe(true);
    await term.hold(2, 'B');
    expect(await isSealedFor(ann)).toBe(false);
  });

  test('a sitting of the whole class stands for both only if it had the ticket', async () => {
    await term.hold(1, null);
    await term.step('end');
    const ann = await meet('A', 'Ann');
    await term.hold(2, 'A');
    expect(await isSealedFor(ann)).toBe(true);
    await meet(null, 'Bo');
    await term.hold(2, null);
    expect(await isSealedFor(ann)).toBe(false);
  });

  test('the keys stop waiting for a section that is removed', async () => {
    const ann = await meet('A', 'Ann');
    await term.hold(1, 'B');
    expect(await isSealedFor(ann)).toBe(true);
    await term.teach({ type: 'rename-section', section: 'B', to: null });
    expect(await isSealedFor(ann)).toBe(false);
  });
});

describe('in homework', () => {
  const homeworkWith = (choice) => ({ title: null, until: null, task: { kind: 'own', questions, ...choice } });
  const unsealed = homeworkWith({ sealed: false });

  test('questions are sealed unless the command says otherwise', async () => {
    for (const homework of [homeworkWith({}), unsealed]) {
      await term.teach({ type: 'assign', ...homework });
      await term.teach({ type: 'save-draft', homework });
    }
    await term.restart();
    const { assignments, drafts } = await term.desk();
    expect([...assignments, ...drafts].map(({ task }) => task.sealed)).toEqual([true, false, true, false]);
  });

  test('imported questions are sealed, whatever their file says', async () => {
    await term.teach({ type: 'add-material', material: { lessons: [], meetings: [], homework: [unsealed] } });
    expect((await term.desk()).drafts).toMatchObject([{ task: { sealed: true } }]);
  });

  test('a draft that an earlier release stored is sealed', () => {
    const { drafts } = evolveClass([], {}, { type: 'draft-saved', id: 1, homework: unsealed });
    expect(drafts).toMatchObject([{ homework: { task: { sealed: true } } }]);
  });

  test('practice is proposed without the sealed answers', async () => {
    await term.teach({ type: 'assign', ...homeworkWith({}), meeting: 1 });
    const sheet = { code: term.code, assignment: 1, token: accepted(await term.begin(1, { name: 'Ann' })).token };
    const { worksheet } = accepted(await term.phone.request('worksheet', { ...sheet, command: { type: 'pose' } }));
    const command = { type: 'pick', question: worksheet.quiz.current.id, option: WRONG };
    accepted(await term.phone.request('worksheet', { ...sheet, command }));
    const { standings } = await term.instructor.request('standings', { scope: { assignment: 1 }, forPractice: true });
    expect(Object.values(standings)).toEqual([{}]);
  });
});

test('sealed homework enters a student’s own standings when its deadline passes, although nothing else has happened', async () => {
  const token = await term.attend('Ann');
  await term.teach({ type: 'assign', task: { kind: 'own', questions }, title: null, until: term.now + DAY });
  const sheet = { code: term.code, assignment: 1, token: accepted(await term.begin(1, { as: token })).token };
  for (let left = 2; left > 0; left -= 1) {
    const { worksheet } = accepted(await term.phone.request('worksheet', { ...sheet, command: { type: 'pose' } }));
    const command = { type: 'pick', question: worksheet.quiz.current.id, option: WRONG };
    accepted(await term.phone.request('worksheet', { ...sheet, command }));
  }
  await term.step('ticket');
  const seen = async () => {
    const { marks } = await term.enter(token);
    const { standings, mistakes } = accepted(await term.phone.request('ownTerm', {}));
    return [marks.weakest, standings.majorities?.standing, mistakes.majorities?.source.own];
  };
  expect(await seen()).toEqual([[], undefined, undefined]);
  term.now += 2 * DAY;
  expect(await seen()).toEqual([['majorities'], 'needs-work', 1]);
});
