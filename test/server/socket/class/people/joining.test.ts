import { afterEach, beforeEach, expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { newToken } from '#server/system/random-ids.ts';
import { PIN } from '../../../../support/by-name.ts';
import { instructorAt, LiveStudent, type LiveInstructor } from '../../../../support/live-class.ts';
import { startServer, type LiveServer } from '../../../../support/live-server.ts';

let server: LiveServer;
let instructor: LiveInstructor;
let code: string;

beforeEach(async () => {
  server = await startServer();
  instructor = instructorAt(server);
  code = await instructor.openClass();
});
afterEach(async () => {
  await server.close();
});

/** What came of so many who ask to come in at the same moment, by the codes of the refusals. */
async function attend(count: number, nameOf: (i: number) => string, tokenOf: () => string = newToken) {
  const line = new LiveStudent(server.origin, 'the line of a school');
  const asked = Array.from({ length: count }, (_, i) =>
    line.request('attend', { code, name: nameOf(i), token: tokenOf(), newPin: PIN }),
  );
  const counts: Record<string, number> = {};
  for (const answer of await Promise.all(asked)) {
    const what = answer.ok ? 'in' : answer.code;
    counts[what] = (counts[what] ?? 0) + 1;
  }
  return counts;
}

test('a full class can join at once from one address, and one more student is refused', async () => {
  expect(await attend(LIMITS.students, (i) => `Student ${i}`)).toEqual({ in: LIMITS.students });
  await instructor.until(() => instructor.desk.students.length === LIMITS.students, 'the whole class');
  expect(await attend(1, () => 'One more')).toEqual({ 'class-full': 1 });
});

test('refused and repeated joins do not count against the class’s rate limit', async () => {
  const many = 2 * LIMITS.arrivalsPerClass;
  const token = newToken();
  expect(
    await attend(
      many,
      () => 'Ann',
      () => token,
    ),
  ).toEqual({ in: many });
  await instructor.rule({ type: 'lock', on: true });
  expect(await attend(many, () => 'Bea')).toEqual({ 'class-locked': many });
  await instructor.rule({ type: 'lock', on: false });
  expect(await attend(1, () => 'Bea')).toEqual({ in: 1 });
});

test('of people who race for one name only the first gets it, and concurrent joins with one token make one student', async () => {
  expect(await attend(3, () => 'Ann')).toEqual({ in: 1, 'enter-pin': 2 });
  const token = newToken();
  expect(
    await attend(
      2,
      () => 'Bea',
      () => token,
    ),
  ).toEqual({ in: 2 });
  const { gradebook } = await instructor.request('gradebook', {});
  expect(gradebook.rows.map(({ name }) => name)).toEqual(['Ann', 'Bea']);
});

test('joining and leaving repeatedly is rate-limited, but an existing member never is', async () => {
  await server.close();
  server = await startServer({ limits: { arrivalsPerClass: 2 } });
  instructor = instructorAt(server);
  code = await instructor.openClass();
  const token = newToken();
  expect(
    await attend(
      1,
      () => 'Ann',
      () => token,
    ),
  ).toEqual({ in: 1 });
  const restless = new LiveStudent(server.origin, 'restless');
  expect(await restless.attend(code, 'Bea')).toMatchObject({ ok: true });
  await restless.request('study', { id: restless.newId(), command: { type: 'leave' } });
  expect(await restless.request('attend', { code, name: 'Cy', token: newToken(), newPin: PIN })).toMatchObject({
    code: 'too-many',
  });
  expect(
    await attend(
      1,
      () => 'Ann',
      () => token,
    ),
  ).toEqual({ in: 1 });
});
