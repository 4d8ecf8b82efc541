import { afterAll, beforeAll, expect, test } from 'vitest';
import { CLASS_DEFAULTS } from '../../../../support/class-state.ts';
import { instructorAt, LiveStudent, studentsAt } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

let server: LiveServer;
beforeAll(async () => {
  server = await startServer();
});
afterAll(() => server.close());

test('a hint waits for a student who is offline, reaches nobody else, and ends with its puzzle or game', async () => {
  const instructor = instructorAt(server);
  const code = await instructor.openClass(CLASS_DEFAULTS);
  const [gone, other] = await studentsAt(server, code, 2);
  const { student } = gone.desk;
  const steps = (['arrive', 'warm-up', 'play'] as const).map((kind) => ({ kind, minutes: 5 }));
  await instructor.rule({ type: 'set-steps', steps });
  await instructor.rule({ type: 'go', from: 0, to: 1 });
  gone.close();
  expect(await instructor.request('hint', { student })).toEqual({ ok: true });

  const back = new LiveStudent(server.origin, 'back');
  await back.enterClass(code, gone.token);
  const { hint: first } = back.desk;
  expect(first).toBeTypeOf('number');
  expect(back.desk).not.toHaveProperty('hintNote');
  expect(await instructor.request('hint', { student, note: 'x'.repeat(201) })).toMatchObject({ ok: false });
  await instructor.request('hint', { student, note: ' Which is higher? ' });
  await back.until(() => back.desk.hint > first, 'another hint');
  expect(back.desk.hintNote).toBe('Which is higher?');
  expect(back.desk).not.toHaveProperty('hintNoteOnly');
  await instructor.request('hint', { student, note: 'Why?', noteOnly: true });
  await back.until(() => back.desk.hintNoteOnly === true, 'a note alone');
  expect(other.desk.hint).toBeUndefined();
  await instructor.until(() => instructor.desk.students.some(({ hinted }) => hinted), 'the mark of a hint');
  expect(instructor.desk.students.filter(({ hinted }) => hinted)).toMatchObject([{ student }]);

  await instructor.rule({ type: 'go', from: 1, to: 2 });
  await instructor.until(() => instructor.desk.played.length === 1, 'a game');
  await back.until(() => back.desk.hint === undefined, 'no hint');
  await instructor.request('hint', { student });
  await back.until(() => back.desk.hint !== undefined, 'a hint in the game');
  const [room] = instructor.desk.rooms;
  await instructor.request('enter', { code: room, token: instructor.token, session: null, have: 0, beside: true });
  await instructor.request('act', { id: instructor.newId(), command: { type: 'end' }, room });
  await instructor.rule({ type: 'go', from: 2, to: 2 });
  await back.until(() => back.desk.hint === undefined, 'no hint in the next game');
  for (const one of [instructor, other, back]) one.close();
});
