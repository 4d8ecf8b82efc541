/** Builds the recap that one member of the teaching team may see. */
import type { RecapState } from '#shared/class/recap/types.ts';
import { workIn } from '#shared/class/evidence/evidence.ts';
import { recordsIn, nameIn } from '#shared/class/people/records/records.ts';
import type { RecordId, Student } from '#shared/class/base/people.ts';
import type { Teacher } from '#shared/class/people/team.ts';
import { withCountedVotes } from '#shared/class/marks/whose-work/meeting-work.ts';
import { chronicleOf } from '#shared/class/recap/chronicle-part.ts';
import type { GameDigest } from '#shared/class/recap/game-digest.ts';
import { taughtSteps } from '#shared/class/recap/taught-steps.ts';
import { scopeOfGame, sessionsIn } from '#shared/class/meetings/rooms/games.ts';
import { sittingOf, sittingsOf } from '#shared/class/meetings/sittings.ts';
import type { Outlined } from '#shared/engine/game/outline.ts';
import { conceptOfRule, type Concept } from '#shared/learning/questions/concepts.ts';
import type { RecapGame, RecapSitting, RecapView } from '#shared/wire/recap-view.ts';
import type { PersonalData } from '../people/personal-data.ts';
import type { Recaps } from './recaps.ts';
import type { TeamAccess } from '../meetings/team-access.ts';

interface ViewedClass {
  readonly protocols: Outlined;
  readonly state: RecapState;
  readonly personalData: PersonalData;
  readonly access: TeamAccess;
  readonly recaps: Recaps;
}

/** The record of a student whom the reader may see. */
type RecordOf = (student: Student | null) => RecordId | null;

/** Without `number`, of the meeting's latest sitting. Null if the meeting has no such sitting that the teacher may see. */
export async function recapView(
  viewed: ViewedClass,
  teacher: Teacher,
  meeting: number,
  number?: number,
): Promise<RecapView | null> {
  const { protocols, personalData, access, recaps } = viewed;
  const sittings = sittingsFor(viewed, teacher, meeting);
  const sitting = sittings.findLast((one) => one.number === (number ?? one.number));
  if (sitting === undefined) return null;
  const {
    state,
    games: digests,
    moments,
  } = await recaps.gather(sitting.number, (one) => access.seesGame(teacher, one));

  const named: Record<RecordId, string | null> = {};
  const recordOf: RecordOf = (student) => {
    const record = student === null || state.deleted.has(student) ? null : personalData.recordOf(student);
    if (record === null || !access.sees(teacher, record.id)) return null;
    named[record.id] ??= nameIn(record, personalData.of);
    return record.id;
  };
  const games = state.games.flatMap((game): RecapGame[] => {
    const { session, at, roomNumber: room = 1, battle, night, gameNumber, gone } = game;
    const digest = gone ? undefined : digests.get(session);
    const label = { ...(battle && { battle }), ...(night && { night }), ...(gameNumber && { gameNumber }) };
    return digest === undefined ? [] : [{ session, at, room, ...label, ...withRecords(digest, recordOf) }];
  });
  const counted = withCountedVotes(state, personalData.register);
  const steps = taughtSteps(protocols, counted, sitting.number, recordsIn(personalData.register));
  const isOwn = isOwnSitting(teacher, sitting);
  return {
    sitting,
    sittings,
    came: new Set(whoCame(state, sitting.number).flatMap((student) => recordOf(student) ?? [])).size,
    // A step's result counts everybody who was there.
    steps: isOwn ? steps : steps.map(({ kind, at, lasted }) => ({ kind, at, lasted })),
    games,
    missing: isOwn ? countMissing(state, sitting.number, games) : 0,
    hints: chronicleOf(state, sitting.number).hints.flatMap((hint) => {
      const student = recordOf(hint.student);
      return student === null ? [] : [{ ...hint, student }];
    }),
    moments: moments.flatMap(({ origin, concept, upset }) => {
      const students = origin.students.flatMap((student) => recordOf(student) ?? []);
      if (origin.what === 'stopped' && students.length === 0) return [];
      return [{ origin: { ...origin, students }, concept, upset, erring: countErring(protocols, games, concept) }];
    }),
    names: named,
  };
}

const isOwnSitting = ({ sections }: Teacher, { section }: RecapSitting): boolean =>
  sections === null || sections.includes(section ?? '');

/** The sittings that have begun. An assistant sees their sections' sittings, and any other in which their students played. */
function sittingsFor({ state, access }: ViewedClass, teacher: Teacher, meeting: number): readonly RecapSitting[] {
  return sittingsOf(state, meeting).flatMap((number) => {
    const { began } = state.term.ended[number - 1] ?? state.term;
    const sitting = { number, section: sittingOf(state, number).section, began };
    const sessions = sessionsIn(state, { meeting: number });
    const hasOwnGame = sessions.some((session) => access.seesGame(teacher, session));
    return hasOwnGame || (began !== null && isOwnSitting(teacher, sitting)) ? [sitting] : [];
  });
}

function withRecords(digest: GameDigest, recordOf: RecordOf): GameDigest {
  const seats = Object.entries(digest.seats).flatMap(([seat, students = []]) => {
    const records = [...new Set(students.flatMap((student) => recordOf(student) ?? []))];
    return records.length === 0 ? [] : [[seat, records] as const];
  });
  const marks = digest.marks.map((mark) => ({ ...mark, student: recordOf(mark.student) }));
  // A move that was stopped isn't in the game's record, so it is its student's alone.
  return {
    ...digest,
    seats: Object.fromEntries(seats),
    marks: marks.filter(({ kind, student }) => kind !== 'stopped' || student !== null),
  };
}

function whoCame(state: RecapState, sitting: number): readonly Student[] {
  const present = sitting === state.sitting ? state.present.keys() : (state.term.ended[sitting - 1]?.unmarked ?? []);
  return [...workIn(state.portfolio, { meeting: sitting }).keys(), ...present];
}

/** A game of the current sitting that has no digest is still being played, so it isn't missing. */
function countMissing(state: RecapState, sitting: number, shown: readonly RecapGame[]): number {
  const { games, expired, gradebook } = state;
  const counted = games.filter(({ gone }) => gone || sitting < state.sitting);
  const scopes = [
    ...counted.map((game) => scopeOfGame(gradebook, game)),
    ...[...expired.keys()].flatMap((session) => gradebook.games.get(session)?.scope ?? []),
  ];
  const all = scopes.filter((scope) => 'meeting' in scope && scope.meeting === sitting).length;
  return sitting < state.sitting ? all - shown.length : all;
}

function countErring(protocols: Outlined, games: readonly RecapGame[], concept: Concept | null): number {
  const marks = games
    .flatMap((game) => game.marks)
    .filter(({ rule, answered }) => conceptOfRule(protocols, rule, answered) === concept);
  return new Set(marks.flatMap(({ student }) => student ?? [])).size;
}
