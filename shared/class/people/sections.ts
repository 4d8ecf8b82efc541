/** Which section each student is in: the one that an instructor moved them to, or else the roster's. */
import { memo } from '../base/collections.ts';
import { NO_SECTION_EDITS, type Section, type SectionLookup } from '../base/sections.ts';
import { recordOf, recordsIn, type RecordView, type Register } from './records/records.ts';
import { sectionIn } from './roster/roster.ts';
import type { PeopleState } from './types.ts';
import type { DecisionContext } from '../base/decision.ts';

type Edited = Pick<PeopleState, 'sections'>;

/** `handle`: a pseudonym or a record's id. */
export function sectionOf(state: Edited, register: Register, handle: string): Section | null {
  const record = recordOf(register, handle);
  const moves = record?.parts.map(({ id }) => state.sections?.moved.get(id)) ?? [];
  const moved = moves.find((section) => section !== undefined);
  return moved === undefined ? listedSection(state, register, record?.id ?? handle) : moved;
}

export function listedSection({ sections }: Edited, register: Register, handle: string): Section | null {
  const entry = recordOf(register, handle)?.parts[0].entry;
  const name = entry === undefined ? null : sectionIn(entry);
  const { renamed } = sections ?? NO_SECTION_EDITS;
  return name !== null && renamed.has(name) ? (renamed.get(name) ?? null) : name;
}

/** A natural sort key, which puts Lab 2 before Lab 10. */
const sortKey = (name: Section): string => name.toLowerCase().replaceAll(/\d+/g, (digits) => digits.padStart(9, '0'));

const SECTIONS = memo<readonly Section[]>();

/** The sections that have students, are on the roster or were added by hand, sorted by name. */
export function sectionsIn(state: Edited, register: Register): readonly Section[] {
  return SECTIONS([register, state.sections], () => {
    const used = recordsIn(register)
      .flatMap(({ id, listed }) => [sectionOf(state, register, id), listed && listedSection(state, register, id)])
      .filter((section) => section !== null);
    const all = new Set([...used, ...(state.sections?.added ?? [])]);
    return [...all].sort((a, b) => (`${sortKey(a)}\n${a}` < `${sortKey(b)}\n${b}` ? -1 : 1));
  });
}

export function sectionLookup(state: Edited, register: Register): SectionLookup {
  return {
    all: sectionsIn(state, register),
    find: (handle) => {
      const records = recordOf(register, handle)?.parts.map(({ id }) => id);
      const section = sectionOf(state, register, handle);
      const listed = listedSection(state, register, handle);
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

export const NO_SECTIONS: SectionLookup = { all: [], find: () => null };

export function isUnknownSection(section: Section | null, { sections = NO_SECTIONS }: DecisionContext): boolean {
  return section !== null && !sections.all.includes(section);
}

/** Renames a section in a list of deadlines or dates. In a merge, the section that remains keeps its own. */
export function withSectionRenamed<One extends { readonly section: Section | null }>(
  all: readonly One[],
  { section: from, to }: { readonly section: Section; readonly to: Section | null },
): readonly One[] {
  return to === null || all.some(({ section }) => section === to)
    ? all.filter(({ section }) => section !== from)
    : all.map((one) => (one.section === from ? { ...one, section: to } : one));
}
