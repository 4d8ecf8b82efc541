/** Decides the changes to a class's sections. */
import { sameName } from '../../engine/room/names.ts';
import { done, refuse, type ClassDecision, type DecisionContext } from '../model/decision.ts';
import {
  MOST_SECTIONS,
  type Section,
  type SectionCommand,
  type SectionEvent,
  type SectionLookup,
} from '../model/sections.ts';
import type { ClassState } from '../model/state.ts';
import { assignmentIn } from '../state/assignments.ts';
import { isGuest, sittingOf } from '../state/sittings.ts';

const NO_SECTIONS: SectionLookup = { all: [], find: () => null };

export function isUnknown(section: Section | null, { sections = NO_SECTIONS }: DecisionContext): boolean {
  return section !== null && !sections.all.includes(section);
}

/** Records that the whole class was chosen, if there were sections to choose from. */
export function confirmation(
  section: Section | null,
  { sections = NO_SECTIONS }: DecisionContext,
): readonly SectionEvent[] {
  return section === null && sections.all.length > 1 ? [{ type: 'sitting-labelled', section, confirmed: true }] : [];
}

export function decideSections(state: ClassState, command: SectionCommand, context: DecisionContext): ClassDecision {
  const { all, find } = context.sections ?? NO_SECTIONS;
  if (command.type !== 'add-section' && isUnknown(command.section, context)) return refuse('unknown-section');
  switch (command.type) {
    case 'add-section':
      if (all.some((one) => sameName(one, command.section))) return done();
      return all.length >= MOST_SECTIONS ? refuse('too-many-sections') : done({ ...command, type: 'section-added' });
    case 'rename-section':
      return command.to === command.section ? done() : done({ ...command, type: 'section-renamed' });
    case 'move-to-section': {
      const { section } = command;
      const students = command.records.flatMap((record) => find(record) ?? []);
      if (students.length < command.records.length) return refuse('unknown-student');
      const moving = students.filter((one) => one.section !== section);
      const records = moving.flatMap((one) => (one.listed === section ? [] : one.records.slice(0, 1)));
      const released = moving.flatMap((one) => (one.listed === section ? one.records : []));
      return moving.length === 0 ? done() : done({ type: 'moved-to-section', records, released, section });
    }
    case 'label-sitting': {
      if (command.ended && command.sitting < state.meeting) {
        const { sitting, section } = command;
        return section === sittingOf(state, sitting).section
          ? done()
          : done({ type: 'sitting-corrected', sitting, section });
      }
      if (command.sitting !== state.meeting) return refuse('changed-meanwhile');
      const confirmed = confirmation(command.section, context);
      if (confirmed.length > 0 && state.confirmedSitting !== state.meeting) return done(...confirmed);
      if (command.section === sittingOf(state).section) return done();
      const labelled = { type: 'sitting-labelled', section: command.section } as const;
      // Students of other sections may have had the class open at home. They are asked whether they are sitting in.
      const students = [...state.students].flatMap(([student, { place }]) =>
        state.plan.since === null && place === null && isGuest(command, find(student)?.section ?? null) ? student : [],
      );
      return students.length === 0 ? done(labelled) : done(labelled, { type: 'went-home', students });
    }
    case 'set-section-deadline': {
      const { assignment, section, until, seen } = command;
      const terms = assignmentIn(state, assignment);
      if (terms === null) return refuse('unknown-assignment');
      const current = terms.deadlines?.find((one) => one.section === section)?.until ?? null;
      if (current === until) return done();
      if (seen !== undefined && seen !== current) return refuse('changed-meanwhile');
      return done({ type: 'section-deadline-set', assignment, section, until });
    }
  }
}
