/** What each reader gets of the students' reasons, and how long those are kept. */
import type { Discussion } from './discussion.ts';
import type { ListedReason, ReasonLine, StoredReason } from './reason.ts';
import { currentDiscussion } from './open-discussion.ts';
import type { MeetingsState } from '../types.ts';

/** The open question, if it takes reasons. The instructor's choice for that question overrides the step's. */
export function discussionWithReasons(state: MeetingsState): Discussion | null {
  const discussion = currentDiscussion(state);
  const step = state.plan.steps[state.plan.at];
  return (discussion?.takesReasons ?? (step !== undefined && 'reasons' in step)) ? discussion : null;
}

/** A reason stays with its vote until its student is deleted. */
export function isReasonKept({ discussions, deleted }: MeetingsState, { discussion, student }: StoredReason): boolean {
  return discussion <= discussions.length && !deleted.has(student);
}

/** The option that goes with a reason: its student's latest vote. */
export function optionOf({ discussions }: MeetingsState, { discussion, student, option = '' }: StoredReason): string {
  return discussions[discussion - 1]?.second.get(student) ?? option;
}

export function isSameLine(one: ReasonLine, other: ReasonLine | undefined): boolean {
  return one.option === other?.option && one.text === other.text;
}

/** A reason goes with its student's latest vote. The list is in the order of writing, so a new entry moves no other. */
export function listReasons({ second }: Discussion, reasons: readonly StoredReason[]): readonly ListedReason[] {
  return reasons
    .toSorted((a, b) => a.at - b.at)
    .flatMap(({ student, text, shown }): ListedReason[] => {
      const line = { option: second.get(student) ?? '', text };
      const current = { ...line, student, isShown: isSameLine(line, shown) };
      if (shown === undefined || current.isShown) return [current];
      return [{ ...shown, student, isShown: true, isOutdated: true }, current];
    });
}

/** The projector's lines follow the order of the options, which says nothing about the key. */
export function shownReasons({ question }: Discussion, reasons: readonly StoredReason[]): readonly ReasonLine[] {
  const lines = reasons
    .filter(({ shown }) => shown !== undefined)
    .sort((a, b) => a.at - b.at)
    .flatMap(({ shown }) => shown ?? []);
  return question.options.flatMap(({ id }) => lines.filter(({ option }) => option === id));
}
