/** Works out what to upload from a file's or a course's list, the stored roster, and the instructor's choices in the preview. */
import { isRespelling } from '#shared/class/people/roster/identify.ts';
import { isAccountLeftOut, leftOutAmong } from '#shared/class/people/roster/left-out.ts';
import {
  correctedRoster,
  recognise,
  rosterKeysOf,
  tidyEntry,
  withoutDuplicates,
  type PersonDigests,
  type RosterEntry,
  type StudentKey,
} from '#shared/class/people/roster/roster.ts';
import { MAX_NAMES } from '#shared/engine/room/names.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { Requests } from '#shared/wire/schemas.ts';
import { correctionsTo } from './roster-corrections.ts';
import { groupingOf, NO_GROUP_CHOICES, type GroupChoices, type Grouping } from './roster-groups.ts';
import { leaversOn, withoutLeavers } from './roster-leavers.ts';
import { matchedWith, type IdentityQuestion, type Lookalike, type UploadedList } from './roster-matches.ts';
import type { Roster } from './roster.ts';

export interface PlanSource extends UploadedList, Pick<Roster, 'head' | 'listed' | 'roles' | 'tooMany'> {
  /** It lists a whole course, so whoever it lacks has left. */
  readonly isCourse?: true;
}

export function courseSource(course: readonly RosterEntry[]): PlanSource {
  const students = withoutDuplicates(course.flatMap((entry) => tidyEntry(entry) ?? []));
  const columns = { groupCells: [], head: null, listed: [], roles: [] };
  return {
    students,
    leftOut: [],
    namedByProfile: new Set(),
    ...columns,
    tooMany: students.length > MAX_NAMES,
    isCourse: true,
  };
}

export interface PlanChoices {
  readonly groups: GroupChoices;
  readonly mergesLookalikes: boolean;
  /** Off by default, because a student who has dropped out of this list's section may be in another section. */
  readonly removesLeavers: boolean;
  /** The ticks that the instructor has changed, by the person's `key`. */
  readonly ticks: ReadonlyMap<string, boolean>;
  /** By the question's `key`: the roster key of the same student, or null for a different one. */
  readonly answers: ReadonlyMap<string, StudentKey | null>;
  /** The LMS accounts whose match the instructor has unticked. */
  readonly apart: readonly string[];
}

export const NO_PLAN_CHOICES: PlanChoices = {
  groups: NO_GROUP_CHOICES,
  mergesLookalikes: true,
  removesLeavers: false,
  ticks: new Map(),
  answers: new Map(),
  apart: [],
};

export interface PlannedPerson {
  readonly key: string;
  /** As the list writes them. */
  readonly entry: RosterEntry;
  /** `unlisted`: they are on the roster, but not in this list. */
  readonly is: 'left-out' | 'new' | 'unlisted' | 'known';
  readonly isTicked: boolean;
}

export interface PlannedQuestion extends IdentityQuestion {
  readonly key: string;
  /** The roster key of each of `stored`. */
  readonly keys: readonly StudentKey[];
}

export interface RosterPlan {
  /** Everyone in the list, and everyone else who stays on the roster unless they are unticked. */
  readonly people: readonly PlannedPerson[];
  readonly lookalikes: readonly Lookalike[];
  readonly questions: readonly PlannedQuestion[];
  readonly leavers: readonly RosterEntry[];
  readonly grouping: Grouping;
  /** Null while a choice is missing, or if nobody is ticked. */
  readonly upload: (Omit<Requests['roster'], 'only'> & { readonly students: RosterEntry[] }) | null;
}

interface StoredClass extends Pick<DashboardView, 'roster' | 'sections'> {
  /** Those who were left out before. */
  readonly remembered: readonly PersonDigests[];
}

type Mode = 'add' | 'replace';

export function planOf(source: PlanSource, stored: StoredClass, mode: Mode, choices: PlanChoices): RosterPlan {
  const { ticks, mergesLookalikes } = choices;
  const { matched, roster, storedKeyOf, keyOf, corrections, apart } = compared(source, stored, mode, choices);
  const successors = recognise(roster, matched.students, mode, apart);
  const known = new Set(successors.values());
  const remembered = new Set(leftOutAmong(stored.remembered, roster, matched.students));
  const listed = matched.students.map((sent, i) => {
    const entry = matched.written[i] ?? sent;
    const is = remembered.has(sent) ? 'left-out' : known.has(sent) ? 'known' : 'new';
    const isTicked = ticks.get(keyOf(entry)) ?? is !== 'left-out';
    return { key: keyOf(entry), entry, is, isTicked, sent, cells: matched.groupCells[i] ?? [] } as const;
  });
  const ticked = listed.filter(({ isTicked }) => isTicked);

  const questions = matched.questions
    .filter(({ entry, answer }) => answer !== undefined || ticked.some((one) => one.entry === entry))
    .map((question) => ({ ...question, key: keyOf(question.entry), keys: question.stored.map(storedKeyOf) }));
  const open = questions.filter(({ answer }) => answer === undefined);
  const inDoubt = new Set([...(mergesLookalikes ? matched.lookalikes : []), ...open].flatMap((one) => one.stored));
  const absent = mode === 'add' ? roster.filter((old) => !successors.has(old)) : [];
  const leavers = source.isCourse
    ? absent.filter((old) => !inDoubt.has(old))
    : leaversOn(roster, matched).filter((old) => absent.includes(old));
  const removed = choices.removesLeavers ? leavers : [];
  const others = absent
    .filter((old) => !removed.includes(old))
    .map((entry) => {
      const key = `roster ${entry.lmsId ?? storedKeyOf(entry)}`;
      return { key, entry, is: 'unlisted', isTicked: ticks.get(key) ?? true, sent: entry } as const;
    });

  const people = [...listed, ...others];
  const members = { students: ticked.map(({ sent }) => sent), groupCells: ticked.map(({ cells }) => cells) };
  const grouping = groupingOf(members, { ...stored, roster }, choices.groups);
  const plan = { people, lookalikes: matched.lookalikes, questions, leavers, grouping };
  const leftOut = people.filter(({ isTicked }) => !isTicked).map(({ sent }) => sent);
  if (grouping.students === null || open.length > 0 || leftOut.length === people.length)
    return { ...plan, upload: null };

  // The server would take a column of groups that is blank throughout for a missing one, and keep the sections.
  const clears = mode === 'replace' && source.roles.includes('section') && grouping.groups.length === 0;
  const students = grouping.students.map((entry) => (clears ? { ...entry, meetsWith: null } : entry));
  const upload = {
    ...(removed.length > 0
      ? { students: [...withoutLeavers(roster, students, removed, { leftOut, apart })], mode: 'replace' as const }
      : { students, mode }),
    ...(corrections.length > 0 && { corrections }),
    ...(leftOut.length > 0 && { leftOut }),
    ...(apart.length > 0 && { apart }),
  };
  return { ...plan, upload: upload.students.length + leftOut.length > 0 ? upload : null };
}

/** Matches the list with the roster. The `roster` that it returns has the `corrections` applied. */
function compared(source: PlanSource, stored: StoredClass, mode: Mode, choices: PlanChoices) {
  const listKeys = keysByEntry(source.students);
  const keyOf = (entry: RosterEntry): string => entry.lmsId ?? listKeys.get(entry) ?? '';
  const apart = [...new Set([...choices.apart, ...barredAccounts(source.students, stored, choices.ticks)])];
  const reread = correctionsTo(stored.roster, source);
  const rereadRoster = correctedRoster(stored.roster, reread);
  const matched = matchedWith(rereadRoster, source, {
    mode,
    mergesLookalikes: choices.mergesLookalikes,
    answerFor: (entry) => choices.answers.get(keyOf(entry)),
    apart,
  });
  const corrections = [...reread, ...matched.corrections];
  const roster = correctedRoster(stored.roster, corrections);
  const keys = new Map([...keysByEntry(roster), ...keysByEntry(rereadRoster)]);
  return { matched, roster, storedKeyOf: (old: RosterEntry) => keys.get(old) ?? '', keyOf, corrections, apart };
}

function keysByEntry(entries: readonly RosterEntry[]): ReadonlyMap<RosterEntry | undefined, StudentKey> {
  return new Map(rosterKeysOf(entries).map((key, i) => [entries[i], key]));
}

/**
 * The unticked accounts that must not take a student whom they resemble off the roster: those that were left out before, and those
 * with a name of their own, whose owner may have entered a classmate's address.
 */
function barredAccounts(
  students: readonly RosterEntry[],
  { roster, remembered }: StoredClass,
  ticks: PlanChoices['ticks'],
): readonly string[] {
  return students.flatMap((entry) => {
    const { lmsId, name } = entry;
    if (lmsId === undefined || ticks.get(lmsId) === true) return [];
    const isStranger = ticks.has(lmsId) && !roster.some((old) => isRespelling(old.name, name));
    return isStranger || isAccountLeftOut(remembered, entry) ? [lmsId] : [];
  });
}
