/** Tracks which games still have to be marked, and which mark the instructor has picked as the grade. */
import { scopeKey, type EvidenceEvent, type Scope } from './evidence.ts';
import type { MarkKind } from './marks.ts';
import { withEntry } from './persistent-map.ts';
import type { ColumnId } from './records.ts';
import type { ClassState, Played } from './state.ts';

export interface Marking {
  /** The games that count, by session. Games that an earlier release began are missing, and keep their old grades. */
  readonly games: ReadonlyMap<string, { readonly scope: Scope; readonly marked: boolean }>;
  readonly gradeBy: MarkKind;
  /** The columns that don't count towards the average. */
  readonly leftOut: readonly ColumnId[];
  /** Increases whenever evidence is stored, so that a page can tell when to fetch the marks again. */
  readonly changes: number;
}

export const NO_MARKING: Marking = { games: new Map(), gradeBy: 'understanding', leftOut: [], changes: 0 };

export interface GradeBy {
  readonly type: 'grade-by';
  readonly mark: MarkKind;
}

export interface CountColumn {
  readonly type: 'count-column';
  readonly column: ColumnId;
  readonly on: boolean;
}

/** Stores what a finished game has shown. A game is marked only once. */
export interface MarkGame {
  readonly type: 'mark';
  readonly session: string;
  readonly found: readonly EvidenceEvent[];
}

export type MarkingEvent =
  | { readonly type: 'graded-by'; readonly mark: MarkKind }
  | { readonly type: 'column-counted'; readonly column: ColumnId; readonly on: boolean }
  | { readonly type: 'marked'; readonly session: string };

export function decideMarking(
  marking: Marking,
  command: GradeBy | CountColumn | MarkGame,
): readonly (MarkingEvent | EvidenceEvent)[] {
  if (command.type === 'grade-by')
    return marking.gradeBy === command.mark ? [] : [{ type: 'graded-by', mark: command.mark }];
  if (command.type === 'count-column')
    return marking.leftOut.includes(command.column) === command.on ? [{ ...command, type: 'column-counted' }] : [];
  const { session, found } = command;
  return marking.games.get(session)?.marked === false ? [...found, { type: 'marked', session }] : [];
}

export function evolveMarking(marking: Marking, event: MarkingEvent): Marking {
  if (event.type === 'graded-by') return { ...marking, gradeBy: event.mark };
  if (event.type === 'column-counted') {
    const others = marking.leftOut.filter((column) => column !== event.column);
    return { ...marking, leftOut: event.on ? others : [...others, event.column], changes: marking.changes + 1 };
  }
  const game = marking.games.get(event.session);
  return game ? { ...marking, games: withEntry(marking.games, event.session, { ...game, marked: true }) } : marking;
}

export function withGameToMark(marking: Marking, session: string, scope: Scope | undefined): Marking {
  return scope ? { ...marking, games: withEntry(marking.games, session, { scope, marked: false }) } : marking;
}

/** What a game that begins in this room counts towards. */
export function scopeOfRoom({ attempts, meeting }: ClassState, room: string): Scope {
  const assignment = attempts.get(room)?.assignment;
  return assignment === undefined ? { meeting } : { assignment };
}

/** Whether an earlier release has graded games of this scope. Its rule then continues to give the scope's grade. */
export function hasLegacyGrades({ played, marking, term }: ClassState, scope: Scope): boolean {
  if ('meeting' in scope && (scope.meeting > 1 || term.legacyGrades !== null)) return scope.meeting === 1;
  const wanted = 'assignment' in scope ? scope.assignment : undefined;
  return played.some(({ session, assignment }) => assignment === wanted && !marking.games.has(session));
}

/** The grades that an earlier release gave for the first meeting still depend on its games. */
export function hasUnstoredGrades(state: ClassState): boolean {
  return state.term.legacyGrades === null && hasLegacyGrades(state, { meeting: 1 });
}

/** The games of an earlier release belong to the first meeting. */
export function scopeOfGame({ games }: Marking, { session, assignment }: Played): Scope {
  return games.get(session)?.scope ?? (assignment === undefined ? { meeting: 1 } : { assignment });
}

/** The games of a scope that are still stored. */
export function sessionsIn({ played, marking }: ClassState, scope: Scope): readonly string[] {
  const key = scopeKey(scope);
  return played.flatMap((game) => (scopeKey(scopeOfGame(marking, game)) === key && !game.gone ? [game.session] : []));
}
