/** One student who opens rooms as fast as a program can: nobody else at the school is kept from playing or teaching. */
import { afterEach, expect, test } from 'vitest';
import { LIMITS } from '#server/limits/limits.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { eventually } from '../../support/eventually.ts';
import { instructorAt } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';

let server: LiveServer;
const people: LivePlayer[] = [];
afterEach(async () => {
  for (const one of people.splice(0)) one.close();
  await server.close();
});

function person(): LivePlayer {
  const one = new LivePlayer(server.origin, 'student');
  people.push(one);
  return one;
}

/** Asks for so many rooms at once; `answered`: how many have come. */
function floodFrom(one: LivePlayer, rooms: number): { answered: number } {
  const flood = { answered: 0 };
  for (let i = 0; i < rooms; i += 1) {
    void one.request('open', { name: 'Ann' }).then(
      () => (flood.answered += 1),
      () => undefined,
    );
  }
  return flood;
}

test('a connection that opens too many rooms waits, while others open rooms and classes at once', async () => {
  const clock = fakeClock();
  const roomsPerConnection = 3;
  server = await startServer({ clock, limits: { roomsPerConnection } });
  const student = person();
  for (let i = 0; i < roomsPerConnection; i += 1)
    expect(await student.request('open', { name: 'Ann' })).toMatchObject({ ok: true });
  const flood = floodFrom(student, 20);
  await eventually(() => flood.answered === 1, 'the first turn');
  expect(await person().request('open', { name: 'Bea' })).toMatchObject({ ok: true });
  const instructor = instructorAt(server);
  people.push(instructor);
  await instructor.openClass();
  expect(flood.answered).toBe(1);
  clock.advance(LIMITS.roomMs);
  await eventually(() => flood.answered === 2, 'the next turn');
});

test('when an address has opened too many rooms, a connection that has opened none goes next', async () => {
  const clock = fakeClock();
  server = await startServer({ clock, limits: { roomsPerAddress: 5 } });
  const floods = [person(), person()].map((one) => floodFrom(one, 20));
  const answered = () => floods.reduce((sum, one) => sum + one.answered, 0);
  await eventually(() => answered() === 6, 'the free rooms, and the first turn');
  const instructor = instructorAt(server);
  people.push(instructor);
  await instructor.openClass();
  const late = floodFrom(person(), 1);
  // It has been heard once its next request is answered.
  await people.at(-1)?.request('look', { code: 'ZZZZ99' });
  clock.advance(LIMITS.roomMs);
  await eventually(() => late.answered === 1, 'a room for somebody new');
  expect(answered()).toBe(6);
});
