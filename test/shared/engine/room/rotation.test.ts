/** Rooms and classes rotate their seats alike. */
import { expect, test } from 'vitest';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { newRoomsFor } from '../../../support/class-decisions.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { evolveRoom, NO_ROOM } from '#shared/engine/room/evolve.ts';
import { decideRoom } from '#shared/engine/room/decide.ts';
import { defaultSettings } from '#shared/engine/room/settings.ts';
import { seatOrRedOf } from '#shared/engine/room/parts/members.ts';
import { withEvent } from '../../../support/class-state.ts';

const IDLE = { fresh: [], playing: new Set(), now: 1 };
const GAMES = ['first', 'second', 'third', 'fourth'];
const outlineOf = (protocol) => protocolIn(PROTOCOLS, { protocol }).outline;

/** Everybody's place in each game of a class with one room. */
function inClass(protocol, people, kind) {
  let state = NO_CLASS;
  const apply = ({ events }) => (state = events.reduce(withEvent, state));
  const internal = (command) => apply(decideClassInternal(PROTOCOLS, state, command, 100));
  const teach = (command) => {
    const fresh = newRoomsFor(PROTOCOLS, state, command, IDLE) > 0 ? ['R1'] : [];
    apply(decideClass(PROTOCOLS, state, command, { ...IDLE, fresh }));
  };
  teach({ type: 'settle', settings: { room: defaultSettings(outlineOf(protocol)), leftovers: 'pairs' } });
  teach({ type: 'set-steps', steps: ['arrive', kind].map((one) => ({ kind: one, minutes: null })) });
  for (let i = 0; i < people; i += 1) internal({ type: 'arrive', token: `t${i}` });
  return GAMES.map((session, i) => {
    if (i === 0 || kind === 'play') teach({ type: 'go', from: state.plan.at, to: 1 });
    if (kind === 'missions') internal({ type: 'next-mission', room: 'R1', after: GAMES[i - 1] ?? null, present: [] });
    apply({ events: [{ type: 'played', room: 'R1', session }] });
    return [...state.students.values()].map(({ place }) => (place.role === 'player' ? place.seat : place.role));
  });
}

/** The same for friends who begin in these places. */
function inRoom(outline, settings, places) {
  let state = NO_ROOM;
  const apply = (event) => (state = evolveRoom(PROTOCOLS, state, event));
  apply({ type: 'opened', code: 'K7Q4MX', settings });
  const members = places.map((seat, i) => {
    const member = `m${i + 1}`;
    apply({ type: 'joined', member, token: member });
    apply(seat === 'red' ? { type: 'commanded', member } : { type: 'sat', member, seat });
    return member;
  });
  return GAMES.map((session) => {
    for (const event of decideRoom(outline, state, { type: 'start' }, 'm1', session).events) apply(event);
    apply({ type: 'over' });
    return members.map((member) => seatOrRedOf(state, member));
  });
}

test.each([
  ...[1, 2, 3, 4, 5, 6].map((people) => ['paxos', people, campaignSettings]),
  ['two-phase-commit', 4, campaignSettings],
  ...[3, 4, 5].map((people) => ['two-phase-commit', people, defaultSettings]),
])(
  '%s with %i people: seats rotate the same way in a plain room, a class’s campaign and its single games',
  (protocol, people, settingsFor) => {
    const outline = outlineOf(protocol);
    const missions = inClass(protocol, people, 'missions');
    expect(missions.slice(0, 2).map(([first]) => first)).toEqual(['P1', 'A1']);
    expect(inClass(protocol, people, 'play')).toEqual(missions);
    expect(inRoom(outline, settingsFor(outline), missions[0])).toEqual(missions);
  },
);

test('students who share a seat take turns in single games, as they do in a campaign', () => {
  const games = inClass('paxos', 7, 'play');
  expect(new Set(games.map((places) => places.indexOf('partner'))).size).toBe(GAMES.length);
  expect(games).toEqual(inClass('paxos', 7, 'missions'));
});
