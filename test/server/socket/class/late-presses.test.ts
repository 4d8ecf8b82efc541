/** Two instructors press the same button, and the second press arrives after the first has taken effect. */
import { describe, expect, test } from 'vitest';
import { digestOfTopics } from '#shared/class/meetings/agenda/concurrent-edits.ts';
import { teamClass } from '../../../support/team-class.ts';

const task = { kind: 'questions', concepts: ['promising'], count: 6 };
const homework = { task, title: 'Meeting 1 questions', until: null, meeting: 1 };
/** The class already has assignment 1, which follows no meeting. */
const press = { type: 'assign', ...homework, after: 1 };
const steps = [{ id: 'arrive', kind: 'arrive', minutes: 1 }];

async function open(...commands) {
  const { term, invite } = await teamClass();
  const colleague = await invite('Tam', 'co-instructor');
  for (const command of commands) await term.teach(command);
  const late = async (command) => (await colleague.teach(command)).code ?? 'ok';
  const titles = async () => (await term.desk()).assignments.slice(1).map(({ title }) => title);
  return { term, late, titles };
}

describe('two instructors assign the same homework', () => {
  test('the later request, with a title in another language, leaves the homework, its deadline and its answers alone', async () => {
    const { term, late } = await open(press, { type: 'set-assignment', assignment: 2, open: true, until: 4e12 });
    await term.homework(2, { name: 'Ada' }, [true]);
    const { assignments } = await term.desk();
    expect(await late({ ...press, title: '第 1 次课习题' })).toBe('ok');
    expect((await term.desk()).assignments).toEqual(assignments);
  });

  test('two simultaneous requests create only one homework', async () => {
    const { late, titles } = await open();
    expect(await Promise.all([late(press), late(press)])).toEqual(['ok', 'ok']);
    expect(await titles()).toEqual([homework.title]);
  });

  const draft = { type: 'save-draft', homework };
  test.each([
    ['moved to no meeting', [press, { type: 'move-assignment', assignment: 2, meeting: null }], press],
    ['assigned from the form', [{ type: 'assign', ...homework }], press],
    ['assigned from the same draft', [draft, { ...press, draft: 1 }], { ...press, draft: 1 }],
    ['edited and then assigned', [draft, { ...draft, replaces: 1 }, { ...press, draft: 2 }], { ...press, draft: 1 }],
  ])('the later request succeeds and adds nothing if the homework was already %s', async (_, meanwhile, command) => {
    const { late, titles } = await open(...meanwhile);
    expect([await late(command), await titles()]).toEqual(['ok', [homework.title]]);
  });

  test.each([
    ['written a draft for the meeting', [draft], press],
    ['edited the draft', [draft, { ...draft, replaces: 1 }], { ...press, draft: 1 }],
  ])('the later request is refused if a colleague has %s but not assigned it', async (_, meanwhile, command) => {
    const { late, titles } = await open(...meanwhile);
    expect([await late(command), await titles()]).toEqual(['changed-meanwhile', []]);
  });

  test.each([
    ['has no `after`', [press], { type: 'assign', ...homework }],
    ['has seen the first homework', [press], { ...press, after: 2 }],
    ['names another draft', [draft, draft, { ...press, draft: 1 }], { ...press, draft: 2 }],
    ['follows practice for one student', [{ ...press, records: ['r1'] }], press],
    ['follows unrelated homework', [{ ...press, title: 'Reading', meeting: null }], press],
  ])('a command that %s adds a second homework', async (_, meanwhile, command) => {
    const { late, titles } = await open(...meanwhile);
    expect([await late(command), (await titles()).length]).toEqual(['ok', 2]);
  });

  test('homework that was deleted can be assigned again', async () => {
    const { late, titles } = await open(press, { type: 'drop-assignment', assignment: 2 });
    expect([await late(press), await titles()]).toEqual(['ok', [homework.title]]);
  });
});

test('adding material is refused if the meetings have changed since they were seen, unless `seen` is omitted', async () => {
  const { term, late } = await open();
  const meetings = [{ topic: 'Raft', protocol: 'raft', steps: [{ kind: 'arrive', minutes: 1 }] }];
  const add = { type: 'add-material', material: { lessons: [], meetings, homework: [] } };
  const seen = digestOfTopics((await term.desk()).meetings);
  const answers = [await late({ ...add, seen }), await late({ ...add, seen }), await late(add)];
  expect(answers).toEqual(['ok', 'changed-meanwhile', 'ok']);
  expect((await term.desk()).meetings.map(({ topic }) => topic)).toEqual([null, 'Raft', 'Raft']);
});

describe('two instructors start the same meeting', () => {
  const start = { type: 'hold-meeting', from: 2, meeting: 2, section: 'Mon', unbegun: true };
  const running = [
    { type: 'next-meeting', from: 1, recess: true },
    start,
    { type: 'set-steps', steps: [...steps, { id: 'ticket', kind: 'ticket', minutes: 5 }] },
    { type: 'go', from: 0, to: 1 },
  ];

  test.each([
    ['the same sitting, which is running', [], 'Mon', 'ok'],
    ['the same sitting, which is over', [{ type: 'next-meeting', from: 2, recess: true }], 'Mon', 'ok'],
    ['another section', [], 'Tue', 'changed-meanwhile'],
  ])('a late start request for %s neither ends nor starts a session', async (_, later, section, answer) => {
    const { term, late } = await open(...running, ...later);
    const { sittings, agenda } = await term.desk();
    expect(await late({ ...start, section })).toBe(answer);
    expect(await term.desk()).toMatchObject({ sittings, agenda: { at: agenda.at } });
  });

  test('without the unbegun flag, the later request ends the running sitting and starts the meeting again', async () => {
    const { term, late } = await open(...running);
    await late({ ...start, unbegun: undefined });
    expect((await term.desk()).sittings.map(({ meeting }) => meeting)).toEqual([1, 2, 2]);
  });
});
