/**
 * The people whom a class has left off its roster, such as the teachers in a list of participants, so that the next upload
 * shows them unticked. They aren't its students, so it keeps only digests, by which it knows them when they are listed again.
 */
import { MAX_NAMES, nameKey } from '#shared/engine/room/names.ts';
import { digestOf } from '../../base/digest.ts';
import { rosterOf, type Register, type StoredRecord } from '../records/records.ts';
import { identifierKey, platformOf, recognise, type PersonDigests, type RosterEntry } from './roster.ts';

/** Strongest first. An LMS account is stronger still. */
const FIELDS = ['id', 'canvasId', 'email', 'username', 'name'] as const;

/** The earliest are forgotten beyond this many. */
const MAX_LEFT_OUT = 5 * MAX_NAMES;

function accountDigests(lmsId: string): PersonDigests {
  return { platform: digestOf({ platform: platformOf(lmsId) }), lmsId: digestOf({ lmsId }) };
}

/** A preview compares the same entries after every tick. */
const DIGESTS = new WeakMap<RosterEntry, PersonDigests>();

function digestsOf(entry: RosterEntry): PersonDigests {
  const digest = (field: (typeof FIELDS)[number]) => {
    const value = entry[field] ?? null;
    if (value === null) return [];
    // Spreadsheets drop the zeros in front of a number.
    const key = field === 'name' ? nameKey(value) : identifierKey(value).replace(/^0+(?=\d+$)/, '');
    return [[field, digestOf({ [field]: key })] as const];
  };
  const digests = DIGESTS.get(entry) ?? {
    ...Object.fromEntries(FIELDS.flatMap(digest)),
    ...(entry.lmsId !== undefined && accountDigests(entry.lmsId)),
  };
  DIGESTS.set(entry, digests);
  return digests;
}

/** As on the roster, the strongest identifier that both have decides. */
function isSame(a: PersonDigests, b: PersonDigests): boolean {
  if (a.platform !== undefined && a.platform === b.platform) return a.lmsId === b.lmsId;
  const strongest = FIELDS.find((field) => a[field] !== undefined && b[field] !== undefined);
  return strongest !== undefined && a[strongest] === b[strongest];
}

/** Whether this very account was left out or deleted, whomever on the roster it may resemble. */
export function isAccountLeftOut(leftOut: readonly PersonDigests[], entry: RosterEntry): boolean {
  return entry.lmsId !== undefined && leftOut.some(({ lmsId }) => lmsId === digestsOf(entry).lmsId);
}

/** The entries of people who were left out. Nobody on the roster is among them, even if a namesake was left out. */
export function leftOutAmong(
  leftOut: readonly PersonDigests[],
  roster: readonly RosterEntry[],
  entries: readonly RosterEntry[],
): readonly RosterEntry[] {
  if (leftOut.length === 0) return [];
  const listed = new Map([...recognise(roster, entries, 'add')].map(([old, entry]) => [entry, old]));
  return entries.filter((entry) => {
    const old = listed.get(entry);
    if (old === undefined) return leftOut.some((one) => isSame(one, digestsOf(entry)));
    return old.lmsId !== entry.lmsId && isAccountLeftOut(leftOut, entry);
  });
}

/** Whether an instructor has unticked this person in a preview, or has deleted the student who had this LMS account. */
export function isLeftOut(register: Register, entry: RosterEntry): boolean {
  return leftOutAmong(register.leftOut ?? [], rosterOf(register), [entry]).length > 0;
}

/** Forgets those who have been ticked again, and then remembers those who are unticked. */
export function withLeftOut(
  register: Register,
  ticked: readonly RosterEntry[],
  unticked: readonly RosterEntry[],
): Register {
  const known = (register.leftOut ?? []).filter((one) => !ticked.some((entry) => isSame(one, digestsOf(entry))));
  // A deleted student is unticked at every refresh, which must not store anything more about them.
  const added = unticked.filter((entry) => !isAccountLeftOut(known, entry));
  return remembering(register, known, added.map(digestsOf));
}

/** Remembers only the LMS accounts of a student who is being deleted, so that the course's roster doesn't revive them. */
export function withAccountsLeftOut(register: Register, parts: readonly StoredRecord[]): Register {
  const accounts = parts.flatMap(({ entry }) => entry?.lmsId ?? []).map(accountDigests);
  const others = (register.leftOut ?? []).filter((one) => !accounts.some((account) => isSame(one, account)));
  return remembering(register, others, accounts);
}

function remembering(register: Register, known: readonly PersonDigests[], added: readonly PersonDigests[]): Register {
  if (added.length === 0 && known.length === (register.leftOut?.length ?? 0)) return register;
  const all = added.reduce(
    (now, person) => {
      const earlier = now.find((one) => isSame(one, person));
      return [...now.filter((one) => one !== earlier), { ...earlier, ...person }];
    },
    [...known],
  );
  return { ...register, leftOut: all.slice(-MAX_LEFT_OUT) };
}
