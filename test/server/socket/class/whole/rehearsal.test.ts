/** A rehearsal tells everybody that it is one, and admits nobody once it has ended. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { instructorAt, LiveStudent, studentsAt } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

let server: LiveServer;

beforeEach(async () => {
  server = await startServer();
});
afterEach(() => server.close());

test('a rehearsal is labelled as one for everybody, and its code stops working when it ends', async () => {
  const instructor = instructorAt(server);
  const opened = await instructor.request('openClass', { token: newToken(), rehearsal: true });
  if (!opened.ok) expect.fail(opened.code);
  const { code } = Object.assign(instructor, { code: opened.code });
  await instructor.enterClass(opened.token);
  const [student = expect.fail('no student')] = await studentsAt(server, code, 1);
  const late = new LiveStudent(server.origin, 'late');
  expect(await late.request('look', { code })).toMatchObject({ class: { rehearsal: 'on' } });
  expect([instructor.desk.rehearsal, student.desk.rehearsal]).toEqual(['on', 'on']);

  await instructor.rule({ type: 'end-rehearsal' });
  await student.until(() => student.desk.rehearsal === 'ended', 'the end of the rehearsal');
  expect(await late.request('look', { code })).toMatchObject({ class: { rehearsal: 'ended' } });
  const token = newToken();
  const answers = [
    await late.attend(code, 'Late'),
    await late.request('signIn', { code, token, by: { kind: 'link', secret: newToken() } }),
    await late.request('assignment', { code, assignment: 1 }),
  ];
  for (const answer of answers) expect(answer).toMatchObject({ ok: false, code: 'rehearsal-ended' });
});

test('a real class cannot be ended as a rehearsal', async () => {
  const instructor = instructorAt(server);
  const code = await instructor.openClass();
  expect(await instructor.teach({ type: 'end-rehearsal' })).toMatchObject({ ok: true });
  const [student] = await studentsAt(server, code, 1);
  expect(student?.desk).not.toHaveProperty('rehearsal');
});
