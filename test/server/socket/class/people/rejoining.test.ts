/** Students change browsers, or are merged, while their class is at its battles. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { BattleClass } from '../../../../support/battle-class.ts';
import { PIN } from '../../../../support/by-name.ts';

async function battles(size) {
  const live = await BattleClass.open('rejoining');
  await live.arrive(size, 'idle');
  await live.next();
  await live.pass(5);
  /** Comes back in a new browser, which stays connected. */
  async function rejoin({ name }) {
    const line = live.server.connect();
    const token = newToken();
    await line.ask('attend', { code: live.code, name, token, pin: PIN });
    const { place } = (await line.ask('enterClass', { code: live.code, token })).class;
    const { room } = await line.ask('enter', { code: place.room, token, session: null, have: 0 });
    await live.pass(1);
    return { place, seat: room.you.seat };
  }
  /** How many people the rooms have, apart from their host. */
  const members = () => live.rooms.reduce((sum, { state }) => sum + state.members.size - 1, 0);
  return { live, rejoin, members };
}

test('a class that changes phones in a battle keeps its seats and games, and nobody is listed twice or as offline', async () => {
  const { live, rejoin, members } = await battles(12);
  const sessions = () => live.rooms.map(({ state }) => state.session);
  const before = sessions();
  for (const person of live.people) {
    const place = live.placeOf(person);
    live.disconnect(person);
    expect(await rejoin(person)).toEqual({ place, seat: place.seat });
  }
  const { students, absent, unclear } = live.desk.view;
  expect(students.map(({ name, is }) => [name, is])).toEqual(live.people.map(({ name }) => [name, 'here']));
  expect([absent, unclear, members(), sessions()]).toEqual([[], undefined, 12, before]);
});

test('two students who are merged in a battle have the seat of the one who stays, also after a restart', async () => {
  const { live, rejoin, members } = await battles(8);
  const [stays] = live.people;
  const place = live.placeOf(stays);
  await live.desk.ask('records', { command: { type: 'merge', from: 'rs8', into: 'rs1' } });
  live.disconnect(live.people[7]);
  for (const server of ['running', 'restarted']) {
    await live.pass(2);
    const { students, absent } = live.desk.view;
    const own = [...students, ...absent].filter(({ record }) => record === 'rs1');
    expect([own, members()], server).toMatchObject([[{ student: 's1', place }], 7]);
    expect(await rejoin(stays)).toEqual({ place, seat: place.seat });
    await live.restart();
  }
});

test('a student who is merged into a name that has no seat keeps her own', async () => {
  const { live, rejoin, members } = await battles(3);
  const place = live.placeOf(live.people[0]);
  const atHome = { code: live.code, name: 'Ana', token: newToken(), newPin: PIN, fromHome: true };
  await live.server.connect().ask('attend', atHome);
  await live.desk.ask('records', { command: { type: 'merge', from: 'rs1', into: 'rs4' } });
  live.disconnect(live.people[0]);
  expect([await rejoin({ name: 'Ana' }), members()]).toEqual([{ place, seat: place.seat }, 3]);
});
