import { sameName } from '../../engine/room/names.ts';
import type { ClassPart } from '../base/part.ts';
import type { ClassEvent, ClassState } from '../base/class.ts';
import { done, refuse, type DecisionContext } from '../base/decision.ts';
import type { RecordId } from '../base/people.ts';
import {
  MAX_SECTIONS,
  NO_SECTION_EDITS,
  type Section,
  type SectionEdits,
  type SectionLookup,
} from '../base/sections.ts';
import { assignmentIn, deadlinesAfter } from '../homework/assignments.ts';
import { isGuest, sittingOf, sittingsIn } from '../meetings/sittings.ts';
import { withTerms } from '../homework/assignments-part.ts';

interface Sections {
  state: {
    readonly sections?: SectionEdits;
    /** The last sitting that was explicitly labelled as being for the whole class, rather than by default. */
    readonly confirmedSitting?: number;
  };
  commands:
    | { readonly type: 'add-section'; readonly section: Section }
    /** Renaming to another section's name merges the two, and null removes the section. */
    | { readonly type: 'rename-section'; readonly section: Section; readonly to: Section | null }
    | { readonly type: 'move-to-section'; readonly records: readonly RecordId[]; readonly section: Section | null }
    /** Corrects who the current sitting is for, or with `ended` who an earlier one was for. */
    | {
        readonly type: 'label-sitting';
        readonly sitting: number;
        readonly section: Section | null;
        readonly ended?: true;
      }
    /** Null restores the class's deadline. `seen`: the section's deadline as the sender saw it. */
    | {
        readonly type: 'set-section-deadline';
        readonly assignment: number;
        readonly section: Section;
        readonly until: number | null;
        readonly seen?: number | null;
      };
  events:
    | { readonly type: 'section-added'; readonly section: Section }
    | { readonly type: 'section-renamed'; readonly section: Section; readonly to: Section | null }
    /** The `released` records follow the roster again. */
    | {
        readonly type: 'moved-to-section';
        readonly records: readonly RecordId[];
        readonly released: readonly RecordId[];
        readonly section: Section | null;
      }
    | { readonly type: 'sitting-corrected'; readonly sitting: number; readonly section: Section | null }
    /** `confirmed`: somebody explicitly chose the whole class, which is also the default. */
    | { readonly type: 'sitting-labelled'; readonly section: Section | null; readonly confirmed?: true }
    | {
        readonly type: 'section-deadline-set';
        readonly assignment: number;
        readonly section: Section;
        readonly until: number | null;
      };
}

declare module '../base/class.ts' {
  interface DeclaredParts {
    sections: Sections;
  }
}

const NO_SECTIONS: SectionLookup = { all: [], find: () => null };

export const sectionsPart: ClassPart<Sections> = {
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
    'label-sitting'(state, command, context) {
      if (isUnknownSection(command.section, context)) return refuse('unknown-section');
      const { find } = context.sections ?? NO_SECTIONS;
      if (command.ended && command.sitting < state.meeting) {
        const { sitting, section } = command;
        return section === sittingOf(state, sitting).section
          ? done()
          : done({ type: 'sitting-corrected', sitting, section });
      }
      if (command.sitting !== state.meeting) return refuse('changed-meanwhile');
      const confirmed = confirmWholeClass(command.section, context);
      if (confirmed.length > 0 && state.confirmedSitting !== state.meeting) return done(...confirmed);
      if (command.section === sittingOf(state).section) return done();
      const labelled = { type: 'sitting-labelled', section: command.section } as const;
      // Students of other sections may have had the class open at home. They are asked whether they are sitting in.
      const students = [...state.students].flatMap(([student, { place }]) =>
        state.plan.since === null && place === null && isGuest(command, find(student)?.section ?? null) ? student : [],
      );
      return students.length === 0 ? done(labelled) : done(labelled, { type: 'went-home', students });
    },
    'set-section-deadline'(state, { assignment, section, until, seen }, context) {
      if (isUnknownSection(section, context)) return refuse('unknown-section');
      const terms = assignmentIn(state, assignment);
      if (terms === null) return refuse('unknown-assignment');
      const current = terms.deadlines?.find((one) => one.section === section)?.until ?? null;
      if (current === until) return done();
      if (seen !== undefined && seen !== current) return refuse('changed-meanwhile');
      return done({ type: 'section-deadline-set', assignment, section, until });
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
    'sitting-labelled'(state, { section, confirmed }) {
      const sittings = sittingsIn(state).with(-1, { ...sittingOf(state), section });
      return {
        ...(section !== sittingOf(state).section && { sittings }),
        ...(confirmed && { confirmedSitting: state.meeting }),
      };
    },
    'sitting-corrected': (state, { sitting, section }) => ({
      sittings: sittingsIn(state).with(sitting - 1, { ...sittingOf(state, sitting), section }),
    }),
    'section-deadline-set': (state, event) =>
      withTerms(state, event.assignment, { deadlines: deadlinesAfter(state, event) }),
  },
};

export function isUnknownSection(section: Section | null, { sections = NO_SECTIONS }: DecisionContext): boolean {
  return section !== null && !sections.all.includes(section);
}

/** Records that the whole class was chosen, if there were sections to choose from. */
export function confirmWholeClass(
  section: Section | null,
  { sections = NO_SECTIONS }: DecisionContext,
): readonly ClassEvent[] {
  return section === null && sections.all.length > 1 ? [{ type: 'sitting-labelled', section, confirmed: true }] : [];
}

function edited(state: ClassState, change: Partial<SectionEdits>): Partial<ClassState> {
  const before = state.sections ?? NO_SECTION_EDITS;
  return { sections: { ...before, ...change, changes: before.changes + 1 } };
}

function withName(state: ClassState, from: Section, to: Section | null): Partial<ClassState> {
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
    one.deadlines
      ? { ...one, deadlines: inTimes(one.deadlines), ...(one.moved && { moved: inTimes(one.moved) }) }
      : one,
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
