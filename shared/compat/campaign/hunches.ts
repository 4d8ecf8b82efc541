/** Hunches: a waiting player's guesses about the night that is on, which are scored at dawn. */
import * as v from 'valibot';
import { protocolIdOf } from '../../engine/game/protocol-id.ts';
import { isProposer, type Seat } from '../../engine/game/seats.ts';
import type { GameState, Referee } from '../../engine/game/state.ts';
import type * as Paxos from '../../protocols/paxos/referee.ts';
import type { RoomCommand } from '../../engine/room/commands.ts';
import type { RoomDecision } from '../../engine/room/decide.ts';
import type { Member } from '../../engine/room/events.ts';
import { seatOrRedOf, type RoomState } from '../../engine/room/state.ts';
import { OFFICER } from '../../protocols/two-phase-commit/outline.ts';
import { seatsInDoubt, seatIn, type Referee as CommitReferee } from '../../protocols/two-phase-commit/referee.ts';
import type { RoomView } from '../../wire/room-view.ts';

export const hunchCommand = v.strictObject({ type: v.literal('hunch'), yes: v.boolean() });
export type AnyRoomCommand = RoomCommand | v.InferOutput<typeof hunchCommand>;

export const MOST_HUNCHES = 3;

/** The true answer to a seat's question, in each protocol that was released with hunches. */
const ANSWERS: Readonly<Record<string, (referee: Referee, seat: Seat) => boolean>> = {
  paxos: (referee) => (referee as Paxos.Referee).chosen.length > 0,
  'two-phase-commit': (referee, seat) =>
    isProposer(seat)
      ? seatsInDoubt(referee as CommitReferee).length > 0
      : seatIn(referee as CommitReferee, OFFICER).decided !== null,
};

/** A hunch that comes too late is dropped rather than refused. */
export function decideHunch(room: RoomState, game: GameState | undefined, member: Member, yes: boolean): RoomDecision {
  if (!room.members.has(member)) return { ok: false, code: 'unknown-member' };
  const sight = seatOrRedOf(room, member);
  const isSpent = room.hunches.filter((hunch) => hunch.member === member).length >= MOST_HUNCHES;
  if (!room.settings.campaign || sight === null || sight === 'red' || isSpent)
    return { ok: false, code: 'no-question' };
  if (room.phase !== 'playing' || game === undefined) return { ok: true, events: [] };
  const answer = ANSWERS[protocolIdOf(game.header)]?.(game.referee, sight) ?? false;
  return { ok: true, events: [{ type: 'guessed', member, yes, right: yes === answer, seq: game.seq }] };
}

/** Adds the viewer's own hunches tonight, and each player's tally for the finished nights. */
export function withHunches(view: RoomView, room: RoomState): RoomView {
  if (view.campaign === null) return view;
  const nights = view.campaign.nights.map((night) => {
    const all = room.nights.find(({ session }) => session === night.session)?.hunches ?? [];
    const players = night.players.map((player) => {
      const own = all.filter(({ member }) => member === player.member);
      return { ...player, hunches: { right: own.filter(({ right }) => right).length, of: own.length } };
    });
    return { ...night, players };
  });
  const hunches = room.hunches
    .filter(({ member }) => member === view.you.member)
    .map(({ yes, right }) => ({ yes, right: room.phase === 'playing' ? null : right }));
  const campaign = { ...view.campaign, nights, hunches };
  return { ...view, campaign };
}

/** A hunch alone updates no views. Even an unchanged view would tell the others that somebody is waiting. */
export function updatesViews(before: RoomState, after: RoomState): boolean {
  if (before.hunches === after.hunches) return before !== after;
  return (Object.keys(after) as (keyof RoomState)[]).some((key) => key !== 'hunches' && before[key] !== after[key]);
}
