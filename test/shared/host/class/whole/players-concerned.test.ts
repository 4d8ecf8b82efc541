import { expect, test } from 'vitest';
import { playersConcerned } from '#shared/host/class/whole/players-concerned.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

test('the course of a room’s battles concerns only its own players, and a new step concerns everybody', async () => {
  const hall = await BattleClass.open('concerned');
  await hall.arrive(18);
  await hall.next();
  await hall.pass(5);
  const [room] = hall.rooms;
  const players = hall.people.filter((one) => hall.placeOf(one).room === room.code).map(({ student }) => student);
  await hall.pass(30);
  const before = hall.classroom.state;
  room.classControl.end();
  await hall.pass(2);
  expect(playersConcerned(before, hall.classroom.state).toSorted()).toEqual(players.toSorted());
  await hall.next();
  expect(playersConcerned(before, hall.classroom.state)).toBeNull();
  await hall.server.host.stop();
});
