/**
 * A claim is a conflict between two devices under one name: work that waits apart from the record, or that has joined it and
 * repeats some of its own. Each is shown to the instructor until it is settled.
 */
import { grouped, memo } from '../collections.ts';
import type { ClassState } from '../model/class.ts';
import { NO_WORK, workIn } from '../model/evidence.ts';
import type { ColumnId, SittingResult } from '../model/marks.ts';
import type { Student } from '../model/people.ts';
import { hasTried } from '../state/assignments.ts';
import { hasFinalTicket, sittingOf } from '../state/sittings.ts';
import { holderOf, isConfirmed, partsHeldWith, withProof, type Device, type Enrolled } from './devices.ts';
import {
  claimedRecord,
  mergeAsSecond,
  NO_HOLDING,
  recordOf,
  recordsIn,
  withRecords,
  type Register,
  type StoredRecord,
  type StudentRecord,
} from './records.ts';

export interface Claim {
  readonly claim: number;
  /** The student whose name it is. */
  readonly record: StudentRecord;
  /** The record that waits. Null if the second side has joined already, and only its repeated work is in question. */
  readonly waiting: StudentRecord | null;
  /** The second side's stored record, and its pseudonyms. */
  readonly part: StoredRecord;
  readonly pseudonyms: readonly string[];
  /** The homework and the exit tickets that both sides have tried. */
  readonly repeated: readonly ColumnId[];
}

export interface ClaimAnswer {
  readonly claim: number;
  readonly admit: boolean;
  readonly instead?: 'work' | 'device';
}

type Sides = Omit<Claim, 'repeated'>;

const SIDES = memo<readonly Sides[]>();

export function claimsIn(state: ClassState, register: Register): readonly Claim[] {
  return SIDES([register], () => recordsIn(register).flatMap((record) => sidesOf(register, record)))
    .map((sides) => ({ ...sides, repeated: repeatedBy(state, sides) }))
    .filter(({ waiting, repeated }) => waiting !== null || repeated.length > 0);
}

function sidesOf(register: Register, record: StudentRecord): readonly Sides[] {
  const claimed = claimedRecord(register, record);
  const [own] = record.parts;
  if (claimed !== null) {
    const { pseudonyms } = record;
    return [
      {
        claim: numberOf(own.pseudonyms[0] ?? pseudonyms[0], false),
        record: claimed,
        waiting: record,
        part: own,
        pseudonyms,
      },
    ];
  }
  return record.parts
    .filter(({ second }) => second === 'open')
    .map((part) => ({
      claim: numberOf(part.pseudonyms[0], true),
      record,
      waiting: null,
      part,
      pseudonyms: part.pseudonyms,
    }));
}

/**
 * A claim's number follows from its first pseudonym, so that it survives a restart. It changes when the work joins, because an
 * answer then means something else.
 */
function numberOf(who: string | undefined, hasJoined: boolean): number {
  return 4 * Number(who?.slice(1) ?? 0) - (who?.startsWith('s') ? 2 : 0) - (hasJoined ? 0 : 1);
}

function repeatedBy(state: ClassState, { record, waiting, part, pseudonyms }: Sides): readonly ColumnId[] {
  const ahead = waiting ? record.parts : record.parts.filter((one) => precedenceOf(one) < precedenceOf(part));
  const first = ahead.flatMap((one) => one.pseudonyms);
  const isShared = (has: (who: string) => boolean): boolean => pseudonyms.some(has) && first.some(has);
  const homework = state.assignments.flatMap(({ gone }, i) =>
    !gone && isShared((who) => hasTried(state, i + 1, who)) ? `homework_${i + 1}` : [],
  );
  const sittings = Array.from({ length: state.meeting }, (_, i) => i + 1);
  const tickets = [...grouped(sittings, (sitting) => [sittingOf(state, sitting).meeting])]
    .filter(([, own]) => isShared((who) => own.some((sitting) => hasAnsweredTicket(state, sitting, who))))
    .map(([meeting]) => `meeting_${meeting}`);
  return [...tickets, ...homework];
}

function hasAnsweredTicket(state: ClassState, sitting: number, who: string): boolean {
  const ended = state.term.ended[sitting - 1];
  return ended === undefined ? ticketAnswersIn(state, sitting, who) > 0 : hasTicketAnswers(ended.marks[who]);
}

function ticketAnswersIn({ portfolio }: ClassState, sitting: number, who: string): number {
  const { evidence } = workIn(portfolio, { meeting: sitting }).get(who) ?? NO_WORK;
  return evidence.filter(({ ticket }) => ticket).length;
}

export function hasTicketAnswers(marks: SittingResult['marks'][string] | undefined): boolean {
  return marks !== undefined && (hasFinalTicket(marks) || marks.partial === true);
}

/** Where several parts of a record have done the same work, that of the part with the lowest number counts. */
function precedenceOf({ second, rank = 0 }: StoredRecord): number {
  if (second === undefined) return 0;
  return second === 'chosen' ? -1 - rank : 1 + rank;
}

export function precedenceIn({ parts }: Pick<StudentRecord, 'parts'>, who: string): number {
  return precedenceOf(parts.find(({ pseudonyms }) => pseudonyms.includes(who)) ?? parts[0]);
}

/** The record's pseudonyms, apart from those that have repeated a try which takes precedence. */
export function withoutRepeats(
  record: Pick<StudentRecord, 'pseudonyms' | 'parts'>,
  isTry: (who: string) => boolean,
): readonly string[] {
  const { pseudonyms, parts } = record;
  if (parts.length === 1) return pseudonyms;
  const first = Math.min(...pseudonyms.filter(isTry).map((who) => precedenceIn(record, who)));
  return pseudonyms.filter((who) => !isTry(who) || precedenceIn(record, who) === first);
}

/**
 * Whether the student has got further in this meeting's exit ticket under a merged name, which this device can't see. The most
 * complete of merged tickets counts, so answering here would be a second try.
 */
export function hasTicketElsewhere(state: ClassState, { own, record }: Device, student: Student): boolean {
  if (own.pseudonyms.length === record.pseudonyms.length) return false;
  const answered = (who: string): number => ticketAnswersIn(state, state.meeting, who);
  const most = Math.max(...own.pseudonyms.map(answered));
  return record.pseudonyms.some(
    (who) => answered(who) > most && precedenceIn(record, who) === precedenceIn(record, student),
  );
}

/** Whether the pseudonym has answered, solved or played anything, or has been marked for a meeting. */
export function hasWorked({ portfolio, term, attemptRooms }: ClassState, who: string): boolean {
  return (
    [...portfolio.values()].some((scope) => scope.has(who)) ||
    term.ended.some(({ marks }) => who in marks) ||
    [...attemptRooms.values()].some((rooms) => rooms.has(who))
  );
}

/**
 * Joins a waiting record to another. With `sharesWith`, both sides' devices are one person's, and see each other's work.
 * Otherwise each goes on seeing only its own.
 */
export function withJoined(register: Register, from: string, into: string, sharesWith?: StoredRecord): Register {
  const second = recordOf(register, from);
  const first = recordOf(register, into);
  if (second === null || first === null) return register;
  const merged = second === first ? register : mergeAsSecond(register, second, first);
  if (sharesWith === undefined) return merged;
  const own = second.parts.find(({ id }) => id === from) ?? second.parts[0];
  const parts = partsHeldWith(second, own).flatMap(({ id }) => merged.stored.get(id) ?? []);
  return withRecords(
    merged,
    parts.map((part) => ({ ...part, holder: holderOf(sharesWith), lockedOut: undefined })),
  );
}

/**
 * The instructor's answer to a claim. Admitting a device that waits joins its work and gives it proof. `instead`: its repeated
 * `work` counts, or the record's first `device` was somebody else's, whose work leaves.
 */
export function withAnswer(
  enrolled: Enrolled,
  { claim, admit, instead }: ClaimAnswer,
): Register | 'claim-over' | 'changed-meanwhile' {
  const { state, register } = enrolled;
  const found = claimsIn(state, register).find((one) => one.claim === claim);
  if (found === undefined) return 'claim-over';
  const { record, waiting, part } = found;
  if (waiting === null) return withChoice(register, [part], admit ? 'chosen' : 'kept');
  if (!admit) return withoutClaim(register, waiting.id);
  if (instead === 'device' && isConfirmed(enrolled, record)) return 'changed-meanwhile';
  const cleared = instead === 'device' ? withWorkSetAside(register, record.id, false) : register;
  const first = recordOf(cleared, record.id)?.parts.find(({ pseudonyms }) => pseudonyms.length > 0);
  const joined = withJoined(cleared, waiting.id, record.id, first);
  const settled = withChoice(joined, waiting.parts, instead ? 'chosen' : 'kept');
  return withProof({ ...enrolled, register: settled }, partsHeldWith(waiting, part));
}

/** Says whose work counts where these stored records have repeated the record's own. */
function withChoice(register: Register, parts: readonly StoredRecord[], second: 'kept' | 'chosen'): Register {
  const stored = parts.flatMap(({ id }) => register.stored.get(id) ?? []);
  return withRecords(
    register,
    stored.map((part) => ({ ...part, second })),
  );
}

/** Makes a waiting record another student. */
export function withoutClaim(register: Register, id: string): Register {
  const part = register.stored.get(id);
  return part ? withRecords(register, [{ ...part, waitsFor: undefined, apart: true }]) : register;
}

/**
 * Moves all of a record's work and devices to a new record, which `waits` for the old one or is another student. What the
 * instructor has entered stays.
 */
export function withWorkSetAside(register: Register, handle: string, waits: boolean): Register {
  const record = recordOf(register, handle);
  const parts = record?.parts.filter(({ pseudonyms }) => pseudonyms.length > 0) ?? [];
  if (record === null || parts.length === 0) return register;
  const ids = new Map(parts.map(({ id }, i) => [id, `r${register.numbered + 1 + i}`]));
  const root = `r${register.numbered + 1}`;
  const moved = parts.map(({ id, pseudonyms, devices, holder, second, since, lockedOut }, rank): StoredRecord => {
    const own = {
      id: ids.get(id) ?? root,
      pseudonyms,
      devices,
      holder: holder && (ids.get(holder) ?? holder),
      since,
      lockedOut,
    };
    if (rank > 0) return { ...own, second, into: root, rank };
    return waits ? { ...own, waitsFor: record.id } : { ...own, apart: true };
  });
  const emptied = parts.map((part) => ({ ...part, ...NO_HOLDING, pseudonyms: [] }));
  return withRecords({ ...register, numbered: register.numbered + parts.length }, [...emptied, ...moved]);
}
