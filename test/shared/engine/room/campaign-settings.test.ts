/** The settings that a host chooses for a campaign. */
import { expect, test } from 'vitest';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { decideRoom } from '#shared/engine/room/decide.ts';
import { seatOf } from '#shared/engine/room/parts/members.ts';
import { outline as twoPhaseCommit } from '#shared/protocols/two-phase-commit/outline.ts';

/** Plays a night with the `first` settings, and another after each change. */
function afterNights(outline, first, ...changes) {
  let room = NO_ROOM;
  const apply = (event) => (room = evolveRoom(PROTOCOLS, room, event));
  const send = (command) => decideRoom(outline, room, command, 'm1', `night ${room.nights.length}`).events.map(apply);
  apply({ type: 'opened', code: 'K7Q4MX', settings: { ...campaignSettings(outline), ...first } });
  apply({ type: 'joined', member: 'm1', token: 'token' });
  send({ type: 'sit', seat: 'P1' });
  for (const change of [null, ...changes]) {
    if (change !== null) send({ type: 'settle', settings: { ...room.settings, ...change } });
    send({ type: 'start' });
    apply({ type: 'over' });
  }
  return room;
}

test('only the clock and road code settings carry over from one night of a march to the next', () => {
  const chosen = { clock: 'relaxed', road: 'K7Q4M' };
  const { settings } = afterNights(march, { ...chosen, dawn: 1 }, null, null);
  expect(settings).toEqual({ ...campaignSettings(march, 3, 3), ...chosen });
});

test('after a change between nights, the march goes on and the seats rotate', () => {
  const room = afterNights(march, {}, { clock: 'none' }, { road: 'K7Q4M' });
  expect(room.settings).toMatchObject({ clock: 'none', road: 'K7Q4M' });
  expect([room.nights.map(({ nightNumber }) => nightNumber), seatOf(room, 'm1')]).toEqual([[1, 2, 3], 'P2']);
});

test('new settings restart at their own night if they name a different one, or if the campaign has no options', () => {
  expect(afterNights(march, {}, null, { mission: 1 }).settings.mission).toBe(1);
  expect(afterNights(twoPhaseCommit, {}, {}).settings.mission).toBe(1);
});
