/**
 * Turns the groups in a roster into sections. Nothing in a file says whether "Tue, 10:00" is one group or two, or which of a
 * student's groups meets. So every reading is offered, and the instructor ticks the sections.
 */
import { grouped } from '#shared/class/base/collections.ts';
import { LONGEST_SECTION, type Section } from '#shared/class/base/sections.ts';
import {
  GROUP_SEPARATOR,
  withMeetsWith,
  sectionIn,
  fingerprint,
  recognise,
  type RosterEntry,
} from '#shared/class/people/roster/roster.ts';
import { nameKey, tidyText } from '#shared/engine/room/names.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import { byName } from '../../base/by-name.ts';
import type { Cells } from './roster-columns.ts';
import { LONGEST_CELL } from './roster-table.ts';

export interface GroupChoices {
  readonly ticks: ReadonlyMap<string, boolean>;
  /** The sections of students who are in several ticked groups, by the member's `key`. */
  readonly picks: ReadonlyMap<string, Section | null>;
}

export const NO_GROUP_CHOICES: GroupChoices = { ticks: new Map(), picks: new Map() };

export interface RosterGroup {
  readonly name: string;
  readonly students: number;
  readonly isTicked: boolean;
  /** The name could also be read as a list of several groups. */
  readonly isCompound: boolean;
}

export interface GroupMember {
  readonly key: string;
  readonly entry: RosterEntry;
  readonly cells: Cells;
  /** The ticked groups that they are in. */
  readonly options: readonly Section[];
  /** Undefined until the instructor has picked one. */
  readonly section: Section | null | undefined;
}

export interface Grouping {
  readonly groups: readonly RosterGroup[];
  readonly members: readonly GroupMember[];
  /** Nothing is ticked, and the instructor has yet to say that no group meets. */
  readonly needsTicks: boolean;
  /** The entries to upload. Null while a choice is missing. */
  readonly students: readonly RosterEntry[] | null;
}

/** A candidate group name, made of a cell's parts from `first` to `last`. */
interface Reading {
  readonly name: string;
  readonly first: number;
  readonly last: number;
}

const MAX_PARTS = 40;
/** A name of more parts is offered only if it is the whole cell. */
const MAX_PARTS_IN_NAME = 6;

/** Where each part begins and ends. What is in brackets belongs to the name before it. */
function partsIn(cell: string): readonly (readonly [start: number, end: number])[] {
  const masked = cell.replaceAll(/[(（][^()（）]*[)）]/g, ({ length }) => '_'.repeat(length));
  const gaps = [...masked.matchAll(GROUP_SEPARATOR)];
  const starts = [0, ...gaps.map((gap) => gap.index + gap[0].length)];
  return starts.map((start, i) => [start, gaps[i]?.index ?? cell.length]);
}

/** False if some of the cell's groups can't be offered. */
export function areGroupsReadable(cell: string): boolean {
  const parts = partsIn(cell);
  return (
    !isCut(cell) &&
    parts.length <= MAX_PARTS &&
    parts.every((part) => [...cell.slice(...part)].length <= LONGEST_SECTION)
  );
}

/** Whether the cell may have been truncated. Cells are trimmed after truncation, so it can be one character short. */
const isCut = (cell: string): boolean => cell.length >= LONGEST_CELL - 1;

function readingsOf(cell: string): readonly Reading[] {
  const parts = partsIn(cell)
    .slice(0, isCut(cell) ? -1 : undefined)
    .slice(0, MAX_PARTS);
  return parts.flatMap(([start], first) =>
    parts.flatMap(([, end], last) => {
      const isOffered = last >= first && (last - first < MAX_PARTS_IN_NAME || end - start === cell.length);
      const name = isOffered ? tidyText(cell.slice(start, end), LONGEST_SECTION) : null;
      return name === null ? [] : [{ name, first, last }];
    }),
  );
}

/** Reads "Thu" and "thu" as one group, spelt as the class spells it, or else as it first appears. Existing sections stay apart. */
function readerFor(existing: ReadonlySet<Section>): typeof readingsOf {
  const spellings = new Map([...existing].toReversed().map((name) => [nameKey(name), name]));
  return (cell) =>
    readingsOf(cell).map((reading) => {
      if (existing.has(reading.name)) return reading;
      const key = nameKey(reading.name);
      const name = spellings.get(key) ?? reading.name;
      spellings.set(key, name);
      return { ...reading, name };
    });
}

/** The candidate names, except those inside a known name: if "Tue, 10:00" is a group, its students are not in "Tue". */
function namesIn(readings: readonly Reading[], isName: (name: string) => boolean): readonly string[] {
  const known = readings.filter(({ name }) => isName(name));
  return readings
    .filter((one) => !known.some((other) => other !== one && other.first <= one.first && one.last <= other.last))
    .map(({ name }) => name);
}

const inOrder = (names: readonly string[]): readonly string[] =>
  [...new Set(names)].sort((a, b) => byName({ name: a }, { name: b }));

/** Existing sections are ticked by default. So are new groups, if no student is in more than one. */
export function groupingOf(
  { students, groupCells }: { readonly students: readonly RosterEntry[]; readonly groupCells: readonly Cells[] },
  { roster, sections = [] }: Pick<DashboardView, 'roster' | 'sections'>,
  { ticks, picks }: GroupChoices,
): Grouping {
  const existing = new Set([...sections, ...roster.flatMap((entry) => sectionIn(entry) ?? [])]);
  const read = readerFor(existing);
  const readings = new Map([...new Set(groupCells.flat())].map((cell) => [cell, read(cell)]));
  const namesOf = (cells: Cells, isName: (name: string) => boolean) =>
    cells.flatMap((cell) => namesIn(readings.get(cell) ?? [], isName));

  const isSection = (name: string): boolean => existing.has(name);
  const offeredBefore = new Set(roster.flatMap(({ section = '' }) => namesIn(read(section), isSection)));
  const isPlain = groupCells.every((cells) => namesOf(cells, isSection).length <= 1);
  const fresh = new Set(
    isPlain ? namesOf([...readings.keys()], isSection).filter((name) => !offeredBefore.has(name)) : [],
  );
  const isTicked = (name: string): boolean => ticks.get(name) ?? (isSection(name) || fresh.has(name));

  const stored = new Map([...recognise(roster, students, 'add')].map(([old, entry]) => [entry, old]));
  /** The section that the instructor gave a student before, or null if they were offered the same ones and chose none. */
  const earlierPick = (old: RosterEntry | undefined, options: readonly Section[]): GroupMember['section'] => {
    if (old?.meetsWith !== null) return options.find((one) => old && one === sectionIn(old));
    const offered = namesIn(read(old.section ?? ''), isSection).filter(isSection);
    return options.every((one) => offered.includes(one)) ? null : undefined;
  };
  const members = students.map((entry, i): GroupMember => {
    const cells = groupCells[i] ?? [];
    const options = inOrder(namesOf(cells, isTicked).filter(isTicked));
    const key = fingerprint(entry) + JSON.stringify(options);
    const picked = picks.has(key) ? picks.get(key) : earlierPick(stored.get(entry), options);
    return { key, entry, cells, options, section: options.length > 1 ? picked : (options[0] ?? null) };
  });
  const byGroup = grouped(groupCells, (cells) => namesOf(cells, isTicked));
  const groups = inOrder([...byGroup.keys()]).map((name) => ({
    name,
    students: byGroup.get(name)?.length ?? 0,
    isTicked: isTicked(name),
    isCompound: partsIn(name).length > 1,
  }));
  const needsTicks = groups.length > 0 && groups.every((one) => !one.isTicked && !ticks.has(one.name));
  const isOpen = needsTicks || members.some(({ section }) => section === undefined);
  return { groups, members, needsTicks, students: isOpen ? null : members.map(entryOf) };
}

function entryOf({ entry, cells, section = null }: GroupMember): RosterEntry {
  if (cells.length === 0) return entry;
  // If the list of groups was too long to store, the chosen section is stored in its place.
  return section === null ? { ...entry, meetsWith: null } : withMeetsWith({ section, ...entry }, section);
}
