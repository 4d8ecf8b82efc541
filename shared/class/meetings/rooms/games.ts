/** The games that a class has played, and what each counts towards. */
import { scopeKey } from '../../evidence/evidence.ts';
import type { Scope } from '../../base/activities.ts';
import type { GradebookState } from '../../evidence/mark-pair.ts';
import { campaignOutline, type Outlined, type Outline } from '#shared/engine/game/outline.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { gameKindIn } from '../agenda/step-traits.ts';
import type { MeetingsState } from '../types.ts';
import type { ClassGameEntry, GameTitleFields } from './types.ts';

/** The periods after which an instructor can have games deleted. */
export const DELETING_DAYS = [7, 30] as const;
/** The period that a view gives for what is kept until somebody deletes it, because JSON has no Infinity. */
export const FOR_GOOD = 36_500;
/** The values of `keep`. */
export const KEEP_DAYS = [...DELETING_DAYS, 90, 365] as const;

export function findClassGame({ games }: MeetingsState, session: string): ClassGameEntry | null {
  return games.find((one) => one.session === session && !one.gone) ?? null;
}

export function titleFieldsOf({ roomNumber, battle, night, gameNumber, assignment }: GameTitleFields): GameTitleFields {
  const fields = Object.entries({ roomNumber, battle, night, gameNumber, assignment });
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

/** Whether an earlier release has graded games of this scope. Its rule then continues to give the scope's grade. */
export function hasLegacyGrades({ games, gradebook, term }: MeetingsState, scope: Scope): boolean {
  if ('meeting' in scope && (scope.meeting > 1 || term.legacyGrades !== null)) return scope.meeting === 1;
  const wanted = 'assignment' in scope ? scope.assignment : undefined;
  return games.some(({ session, assignment }) => assignment === wanted && !gradebook.games.has(session));
}

/** Whether an earlier release's grades for the first meeting are not stored yet, and so still depend on its games. */
export function hasUnstoredGrades(state: MeetingsState): boolean {
  return state.term.legacyGrades === null && hasLegacyGrades(state, { meeting: 1 });
}

/** The games of an earlier release belong to the first meeting. */
export function scopeOfGame({ games }: GradebookState, { session, assignment }: ClassGameEntry): Scope {
  return games.get(session)?.scope ?? (assignment === undefined ? { meeting: 1 } : { assignment });
}

export function sessionsIn({ games, gradebook }: MeetingsState, scope: Scope): readonly string[] {
  const key = scopeKey(scope);
  return games.flatMap((game) => (scopeKey(scopeOfGame(gradebook, game)) === key && !game.gone ? [game.session] : []));
}

export function hasSittingBegun(state: MeetingsState): boolean {
  return state.agenda.since !== null || sessionsIn(state, { meeting: state.sitting }).length > 0;
}

/** What the rooms play at the moment: the meeting's protocol or, in a `missions` step, its campaign. */
export function outlineInPlay(protocols: Outlined, state: MeetingsState): Outline {
  const { outline } = protocolIn(protocols, state.settings.room);
  return gameKindIn(state.agenda) === 'nights' && state.agenda.roads !== undefined
    ? campaignOutline(protocols, outline)
    : outline;
}
