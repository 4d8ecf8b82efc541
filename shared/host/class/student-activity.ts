/** Computes each student's activity in the games of a class, from the records and the room logs. */
import { activityByStudent, type StudentActivity } from '../../class/marks/activity-by-person.ts';
import { classGrade } from '../../compat/grades/grade.ts';
import type { LegacyGrades } from '../../class/model/legacy.ts';
import type { ClassState, Played } from '../../class/model/state.ts';
import { sightsIn } from '../../room/state.ts';
import type { HostDeps } from '../base/deps.ts';
import { roomAsOfGame } from '../room/room-as-of-game.ts';
import type { ClassDeps } from './deps.ts';

type Deps = Pick<HostDeps, 'protocols' | 'store' | 'clock'> & Pick<ClassDeps, 'verdicts'>;

/** Keyed by session. The value is null for an unreadable game. Unfinished and deleted games are left out. */
export async function activityByGame(
  deps: Deps,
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

/** The grades that an earlier release showed for this class, from that release's games. Empty if none is finished. */
export async function legacyGradesOf(deps: Deps, state: ClassState): Promise<LegacyGrades> {
  const isOld = (session: string): boolean => !state.marking.games.has(session);
  const played = state.played.filter(({ session, assignment }) => assignment === undefined && isOld(session));
  const found = await activityByGame(
    deps,
    state,
    played.map(({ session }) => session),
  );
  const games = played.flatMap(({ session, round }) => {
    const activity = found[session] ?? null;
    return activity === null ? [] : [{ round, activity }];
  });
  if (games.length === 0) return {};
  const oldAsks = state.asks.filter(({ moments }) => Object.values(moments).every(({ session }) => isOld(session)));
  const asks = oldAsks.map(({ on, asked, guesses }) => ({
    on,
    asked: [...asked.keys()].map((student) => ({ student })),
    guesses: [...guesses].map(([student, { grades }]) => ({ student, grades })),
  }));
  const students = [...state.students.keys(), ...state.absent.keys(), ...state.left.keys()];
  return Object.fromEntries(students.map((student) => [student, classGrade(student, games, asks)]));
}

async function activityOfStudents(
  { protocols, store, clock, verdicts }: Deps,
  { members }: ClassState,
  { session, room }: Played,
): Promise<readonly StudentActivity[] | null | 'on'> {
  const summary = await verdicts.summary(session);
  if (summary === null) return (await verdicts.isOver(session)) ? null : 'on';
  const during = await roomAsOfGame({ protocols, store, clock }, room, session);
  return activityByStudent(
    summary.activity,
    members.get(room) ?? new Map(),
    during === null ? new Map() : sightsIn(during),
  );
}
