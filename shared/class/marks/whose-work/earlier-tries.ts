/** Release 0.12.0 worked out which of a student's tries counted from how well their devices were known. This stores what it found. */
import type { Outlined } from '#shared/engine/game/outline.ts';
import type { Scope } from '../../base/activities.ts';
import { grouped } from '../../base/collections.ts';
import { columnOfScope } from '../../base/columns.ts';
import { inOrderOfTries, settlementOf, startOfTry } from '../../evidence/counted-try.ts';
import type { TryStart } from '../../evidence/tries.ts';
import { homeworkProgress } from '../../homework/counted-homework.ts';
import {
  partIn,
  withRecords,
  type Register,
  type Settlement,
  type StudentRecord,
} from '../../people/records/records.ts';
import { PRECEDENCE, type EarlierRecord } from '../../people/sign-in/earlier-devices.ts';
import { heldSittings } from '../meeting-column.ts';
import type { MarksState } from '../types.ts';
import { hasTry } from './begun-tries.ts';
import { gradebookScopes, hasWorkIn, peopleInScope } from './conflicts.ts';
import { hasWholeTicket, visitsOf, type Visit } from './meeting-work.ts';

/** Each cell keeps the try that counted, and stays flagged if it was. */
export function withEarlierTriesSettled(
  protocols: Outlined,
  state: MarksState,
  register: Register,
  record: StudentRecord,
): Register {
  const doubted = record.parts.flatMap(({ doubt, pseudonyms }: EarlierRecord) => (doubt ? pseudonyms : []));
  const kinds = record.pseudonyms.map((who) => who[0]);
  if (doubted.length === 0 && new Set(kinds).size === kinds.length) return register;
  const settled = gradebookScopes(state).flatMap((scope) => {
    const settlement = settlementIn(protocols, state, scope, record, doubted);
    return settlement === null ? [] : [[columnOfScope(scope), settlement] as const];
  });
  const [own] = record.parts;
  if (settled.length === 0) return register;
  return withRecords(register, [{ ...own, settled: { ...own.settled, ...Object.fromEntries(settled) } }]);
}

function settlementIn(
  protocols: Outlined,
  stored: MarksState,
  scope: Scope,
  record: StudentRecord,
  doubted: readonly string[],
): Settlement | null {
  const { state, people } = peopleInScope(stored, scope, record);
  const tries = people.filter((who) => hasTry(state, scope, who));
  const inDoubt = people.filter((who) => doubted.includes(who) && hasWorkIn(state, scope, who));
  if (tries.length < 2 && inDoubt.length === 0) return null;
  const { seen = [], counts: chosen } = settlementOf(record, scope) ?? {};
  const progress = progressIn(protocols, state, scope, record);
  const counts = tries.find((who) => who === chosen) ?? earlierTry(state, scope, record, tries, progress);
  return { seen, counts, ...(inDoubt.length > 0 && { doubted: inDoubt }) };
}

type Progress = (who: string) => number;

function progressIn(protocols: Outlined, state: MarksState, scope: Scope, record: StudentRecord): Progress {
  if ('assignment' in scope) return (who) => homeworkProgress(protocols, state, scope.assignment, who);
  const sittings = heldSittings(protocols, state).filter(({ meeting }) => meeting === scope.meeting);
  const progress = new Map(visitsOf(sittings, record).map((visit) => [visit.who, ticketProgress(visit)]));
  return (who) => progress.get(who) ?? 0;
}

/** Orders tickets as `visitsOf` orders sittings. Participation is at most 100. */
function ticketProgress(visit: Visit): number {
  const { sitting, marks } = visit;
  if (hasWholeTicket(visit)) return 2e6 - 1000 * sitting.number + marks.participation;
  return (marks.partial ? 1000 * sitting.number : 0) + marks.participation;
}

/** Under each name, the earliest try on the best-known device counted. Between merged names, the one that had got furthest did. */
function earlierTry(
  state: MarksState,
  scope: Scope,
  record: StudentRecord,
  tries: readonly string[],
  progress: Progress,
): string | undefined {
  const startOf = (who: string) => startOfTry(state, scope, who);
  const first = Math.min(...tries.map((who) => precedenceOf(record, who, startOf(who))));
  const rivals = tries.filter((who) => precedenceOf(record, who, startOf(who)) === first);
  const furthest = (all: readonly string[]) => all.toSorted((a, b) => progress(b) - progress(a))[0];
  // Releases before it knew no order of tries, and counted the most complete.
  const unlogged = furthest(rivals.filter((who) => startOf(who) === undefined)) ?? [];
  const inOrder = inOrderOfTries(state, scope, [unlogged, rivals.filter(startOf)].flat());
  const byName = grouped(inOrder, (who) => [startOf(who)?.record ?? record.id]);
  const counted = [...byName.values()].map((own) => own.find((who) => startOf(who)?.trust === 'proof') ?? own[0]);
  return furthest(inOrder.filter((who) => counted.includes(who)));
}

function precedenceOf(record: StudentRecord, who: string, start: TryStart | undefined): number {
  const part: EarlierRecord | null = partIn(record, who);
  const { doubt, precedence } = part ?? {};
  if (doubt === 'disowned') return PRECEDENCE.disowned;
  const wasMoved = start?.record !== record.id && precedence === PRECEDENCE.moved;
  if (precedence !== undefined && (start === undefined || wasMoved)) return precedence;
  return start?.trust === 'unknown' ? PRECEDENCE.unknown : PRECEDENCE.known;
}
