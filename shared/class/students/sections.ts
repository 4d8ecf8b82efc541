/** Which section each student is in: the one that an instructor moved them to, or else the roster's. */
import { memo } from '../collections.ts';
import { NO_SECTION_EDITS, type Section, type SectionLookup } from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';
import { recordOf, recordsIn, rosterOf, type RecordView, type Register } from './records.ts';

type Edited = Pick<ClassState, 'sections'>;

/** `handle`: a pseudonym or a record's id. */
export function sectionOf(state: Edited, register: Register, handle: string): Section | null {
  const moves = recordOf(register, handle)?.parts.map(({ id }) => state.sections?.moved.get(id)) ?? [];
  const moved = moves.find((section) => section !== undefined);
  return moved === undefined ? listedSection(state, register, handle) : moved;
}

/** The section in which the roster puts a student, under its current name. */
function listedSection({ sections }: Edited, register: Register, handle: string): Section | null {
  const cell = recordOf(register, handle)?.parts[0].entry?.section;
  if (cell === undefined) return null;
  const { renamed } = sections ?? NO_SECTION_EDITS;
  const name = renamed.has(cell) ? cell : (firstSections(register).get(cell) ?? cell);
  return renamed.has(name) ? (renamed.get(name) ?? null) : name;
}

const SEPARATOR = /,? and |\s*[,;，；、和]\s*/g;
const FIRSTS = memo<ReadonlyMap<string, string>>();

/**
 * Canvas writes "A and B" for a student in two sections, and Moodle "A, B". The first one counts. A name such as "Tue, 10:00"
 * looks the same, so a cell is a list only if it begins and ends with what other students have on its own.
 */
function firstSections(register: Register): ReadonlyMap<string, string> {
  return FIRSTS([register], () => {
    const cells = new Set(rosterOf(register).flatMap(({ section }) => section ?? []));
    const firstIn = (cell: string): string => {
      const gaps = [...cell.matchAll(SEPARATOR)];
      const first = gaps.map(({ index }) => cell.slice(0, index)).find((head) => cells.has(head));
      return gaps.some((gap) => cells.has(cell.slice(gap.index + gap[0].length))) ? (first ?? cell) : cell;
    };
    return new Map([...cells].map((cell) => [cell, firstIn(cell)]));
  });
}

/** Puts Lab 2 before Lab 10. */
const sortKey = (name: Section): string => name.toLowerCase().replaceAll(/\d+/g, (digits) => digits.padStart(9, '0'));

const SECTIONS = memo<readonly Section[]>();

/** The sections that have students, are on the roster or were added by hand, sorted by name. */
export function sectionsIn(state: Edited, register: Register): readonly Section[] {
  return SECTIONS([register, state.sections], () => {
    const used = recordsIn(register)
      .flatMap(({ id, listed }) => [sectionOf(state, register, id), listed && listedSection(state, register, id)])
      .filter((section) => section !== null);
    const all = new Set([...used, ...(state.sections?.added ?? [])]);
    return [...all].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
  });
}

export function sectionLookup(state: Edited, register: Register): SectionLookup {
  return {
    all: sectionsIn(state, register),
    find: (handle) => {
      const records = recordOf(register, handle)?.parts.map(({ id }) => id);
      const [section, listed] = [sectionOf(state, register, handle), listedSection(state, register, handle)];
      return records === undefined ? null : { records, section, listed };
    },
  };
}

/** The view with the student's section in place of the roster's text. */
export function withSection(state: Edited, register: Register, { section: cell, ...view }: RecordView): RecordView {
  const section = sectionOf(state, register, view.record);
  return {
    ...view,
    ...(section !== null && { section }),
    ...(cell !== undefined && cell !== section && { rosterSection: cell }),
  };
}
