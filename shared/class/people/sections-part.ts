/** The instructor's edits of the sections, which apply on top of the roster's. */
import { sameName } from '../../engine/room/names.ts';
import { done, refuse } from '../base/decision.ts';
import { MAX_SECTIONS, NO_SECTION_EDITS, type Section, type SectionEdits } from '../base/sections.ts';
import type { PeoplePart, SectionsDeclaration, PeopleState } from './types.ts';
import { NO_SECTIONS, isUnknownSection } from './sections.ts';

export const sectionsPart: PeoplePart<SectionsDeclaration> = {
  state: {},
  commands: {
    'add-section'(_, command, { sections: { all } = NO_SECTIONS }) {
      if (all.some((one) => sameName(one, command.section))) return done();
      return all.length >= MAX_SECTIONS ? refuse('too-many-sections') : done({ ...command, type: 'section-added' });
    },
    'rename-section'(_, command, context) {
      if (isUnknownSection(command.section, context)) return refuse('unknown-section');
      return command.to === command.section ? done() : done({ ...command, type: 'section-renamed' });
    },
    'move-to-section'(_, command, context) {
      if (isUnknownSection(command.section, context)) return refuse('unknown-section');
      const { find } = context.sections ?? NO_SECTIONS;
      const { section } = command;
      const students = command.records.flatMap((record) => find(record) ?? []);
      if (students.length < command.records.length) return refuse('unknown-student');
      const moving = students.filter((one) => one.section !== section);
      const records = moving.flatMap((one) => (one.listed === section ? [] : one.records.slice(0, 1)));
      const released = moving.flatMap((one) => (one.listed === section ? one.records : []));
      return moving.length === 0 ? done() : done({ type: 'moved-to-section', records, released, section });
    },
  },
  events: {
    'section-added'(state, event) {
      const { added, renamed } = state.sections ?? NO_SECTION_EDITS;
      // Adding a removed section again gives it back its students from the roster.
      const kept = [...renamed].filter(([listed, name]) => listed !== event.section || name !== null);
      return edited(state, { added: [...added, event.section], renamed: new Map(kept) });
    },
    'section-renamed': (state, { section, to }) => withName(state, section, to),
    'moved-to-section'(state, event) {
      const { moved } = state.sections ?? NO_SECTION_EDITS;
      const kept = [...moved].filter(([record]) => !event.released.includes(record));
      return edited(state, { moved: new Map([...kept, ...event.records.map((id) => [id, event.section] as const)]) });
    },
  },
};

function edited(state: PeopleState, change: Partial<SectionEdits>): Partial<PeopleState> {
  const before = state.sections ?? NO_SECTION_EDITS;
  return { sections: { ...before, ...change, changes: before.changes + 1 } };
}

function withName(state: PeopleState, from: Section, to: Section | null): Partial<PeopleState> {
  const { sections: { added, renamed, moved } = NO_SECTION_EDITS, team } = state;
  const rename = (section: Section | null): Section | null => (section === from ? to : section);
  const inList = (all: readonly Section[]) => [...new Set(all.flatMap((one) => rename(one) ?? []))];
  const inMap = (all: SectionEdits['moved']) => [...all].map(([key, section]) => [key, rename(section)] as const);
  return {
    ...edited(state, {
      added: inList(added),
      renamed: new Map([[from, to], ...inMap(renamed)]),
      moved: new Map(inMap(moved)),
    }),
    ...(team && { team: team.map((one) => ({ ...one, sections: one.sections && inList(one.sections) })) }),
  };
}
