/** Folds the instructors' changes to sections. */
import { NO_SECTION_EDITS, type Section, type SectionEdits, type SectionEvent } from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';
import { sittingOf, sittingsIn } from './sittings.ts';

export function evolveSections(state: ClassState, event: SectionEvent): ClassState {
  const { added, renamed, moved } = state.sections ?? NO_SECTION_EDITS;
  switch (event.type) {
    case 'section-added': {
      // A section that was removed gets the roster's students back.
      const kept = [...renamed].filter(([listed, name]) => listed !== event.section || name !== null);
      return edited(state, { added: [...added, event.section], renamed: new Map(kept) });
    }
    case 'section-renamed':
      return withName(state, event.section, event.to);
    case 'moved-to-section': {
      const kept = [...moved].filter(([record]) => !event.released.includes(record));
      return edited(state, { moved: new Map([...kept, ...event.records.map((id) => [id, event.section] as const)]) });
    }
    case 'sitting-labelled': {
      const { section, confirmed } = event;
      const sittings = sittingsIn(state).with(-1, { ...sittingOf(state), section });
      return {
        ...state,
        ...(section !== sittingOf(state).section && { sittings }),
        ...(confirmed && { confirmedSitting: state.meeting }),
      };
    }
    case 'sitting-corrected': {
      const { sitting, section } = event;
      return { ...state, sittings: sittingsIn(state).with(sitting - 1, { ...sittingOf(state, sitting), section }) };
    }
    case 'section-deadline-set': {
      const { section, until } = event;
      const assignments = state.assignments.map((one, i) => {
        if (i + 1 !== event.assignment) return one;
        const others = one.deadlines?.filter((deadline) => deadline.section !== section) ?? [];
        return { ...one, deadlines: until === null ? others : [...others, { section, until }] };
      });
      return { ...state, assignments };
    }
  }
}

function edited(state: ClassState, change: Partial<SectionEdits>): ClassState {
  const before = state.sections ?? NO_SECTION_EDITS;
  return { ...state, sections: { ...before, ...change, changes: before.changes + 1 } };
}

/** Renames a section wherever the class refers to it. */
function withName(state: ClassState, from: Section, to: Section | null): ClassState {
  const { sections: { added, renamed, moved } = NO_SECTION_EDITS, sittings, team, schedule } = state;
  const rename = (section: Section | null): Section | null => (section === from ? to : section);
  const inList = (all: readonly Section[]) => [...new Set(all.flatMap((one) => rename(one) ?? []))];
  const inMap = (all: SectionEdits['moved']) => [...all].map(([key, section]) => [key, rename(section)] as const);
  /** In a merge, the section that remains keeps its own deadline or date. */
  const inTimes = <One extends { readonly section: Section | null }>(all: readonly One[]): readonly One[] =>
    to === null || all.some(({ section }) => section === to)
      ? all.filter(({ section }) => section !== from)
      : all.map((one) => (one.section === from ? { ...one, section: to } : one));
  const assignments = state.assignments.map((one) =>
    one.deadlines ? { ...one, deadlines: inTimes(one.deadlines) } : one,
  );
  return {
    ...edited(state, {
      added: inList(added),
      renamed: new Map([[from, to], ...inMap(renamed)]),
      moved: new Map(inMap(moved)),
    }),
    assignments,
    ...(schedule && { schedule: schedule.map(inTimes) }),
    // A removed section's sittings keep its name, or they would count as the whole class's.
    ...(sittings && { sittings: sittings.map((one) => ({ ...one, section: rename(one.section) ?? one.section })) }),
    ...(team && { team: team.map((one) => ({ ...one, sections: one.sections && inList(one.sections) })) }),
  };
}
