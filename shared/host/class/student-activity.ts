import { activityByStudent, type StudentActivity } from '../../class/marks/games/activity-by-person.ts';
import type { ClassState } from '../../class/whole/types.ts';
import type { ClassGameEntry } from '../../class/meetings/rooms/types.ts';
import { sightsIn } from '../../engine/room/parts/members.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ActivityDeps } from './deps.ts';

/** Keyed by session. The value is null for an unreadable game. Unfinished and deleted games are left out. */
export async function activityByGame(
  deps: ActivityDeps,
  state: ClassState,
  sessions: readonly string[],
): Promise<Readonly<Record<string, readonly StudentActivity[] | null>>> {
  const games: Record<string, readonly StudentActivity[] | null> = {};
  for (const played of state.played) {
    if (played.gone || !sessions.includes(played.session)) continue;
    const found = await activityOfStudents(deps, state, played).catch(() => null);
    if (found !== 'on') games[played.session] = found;
  }
  return games;
}

async function activityOfStudents(
  { protocols, store, clock, verdicts }: ActivityDeps,
  { members }: ClassState,
  { session, room }: ClassGameEntry,
): Promise<readonly StudentActivity[] | null | 'on'> {
  const summary = await verdicts.summary(session);
  if (summary === null) return (await verdicts.isOver(session)) ? null : 'on';
  const during = await roomAsOfGame({ protocols, store, clock }, room, session);
  const students = members.get(room) ?? new Map<string, string>();
  const stops = during?.aids.filter(({ aid }) => aid.type === 'stopped') ?? [];
  return activityByStudent(summary.activity, students, during === null ? new Map() : sightsIn(during)).map((one) => {
    const stopped = stops.filter(({ member }) => students.get(member) === one.student).length;
    return stopped === 0 ? one : { ...one, stopped };
  });
}
