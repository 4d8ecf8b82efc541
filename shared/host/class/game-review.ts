/** What the teaching team sees in a replay, beyond the game's record. */
import { blockedMoves } from '../../class/marks/games/blocked-moves.ts';
import type { ClassState } from '../../class/whole/types.ts';
import type { ClassGameEntry } from '../../class/meetings/rooms/types.ts';
import { isPlayed } from '../../class/base/protocol.ts';
import { personSeated, type GameEvent } from '../../engine/game/events.ts';
import { readRecord } from '../../engine/judge/judge.ts';
import type { Member } from '../../engine/room/events.ts';
import type { GameReview } from '../../wire/wire.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ClassDeps } from './deps.ts';

/** `sees`: whether the reader may know about this student. */
export async function reviewGame(
  deps: ClassDeps,
  { attempts, members }: ClassState,
  nameOf: (student: string) => string | null,
  { session, room }: ClassGameEntry,
  sees: (student: string) => boolean,
): Promise<GameReview> {
  const read = readRecord(deps.protocols.filter(isPlayed), await deps.verdicts.record(session));
  if (!read.ok) return { names: [], blocked: [] };
  const { aids = [] } = (await roomAsOfGame(deps, room, session)) ?? {};

  function studentOf(member: Member | null): string | null {
    if (member === null) return null;
    const student = attempts.get(room)?.person ?? members.get(room)?.get(member);
    return student !== undefined && sees(student) ? student : null;
  }

  const names = (read.record.events as readonly GameEvent[]).flatMap((event) => {
    if (event.type !== 'seated') return [];
    const student = studentOf(personSeated(event));
    const name = student === null ? null : nameOf(student);
    return name === null ? [] : [{ seat: event.seat, name }];
  });
  const visible = aids.filter(({ member }) => studentOf(member) !== null);
  return { names, blocked: blockedMoves(deps.protocols, read.record, visible) };
}
