/** The homework that a class has prepared, but not assigned. */
import type { Draft, DraftEvent } from '../model/homework.ts';
import type { ClassState } from '../model/state.ts';

export function draftIn({ drafts = [] }: ClassState, id: number | undefined): Draft | undefined {
  return drafts.find((one) => one.id === id)?.homework;
}

/** What counts against `MOST_ASSIGNMENTS`. */
export function homeworkCount({ assignments, drafts = [] }: ClassState): number {
  return assignments.filter(({ gone }) => !gone).length + drafts.length;
}

export function evolveDrafts(state: ClassState, event: DraftEvent): ClassState {
  const { drafts = [] } = state;
  if (event.type === 'draft-dropped') return { ...state, drafts: drafts.filter(({ id }) => id !== event.draft) };
  const saved = { id: event.id, homework: event.homework };
  const at = drafts.findIndex(({ id }) => id === event.replaces);
  const lastDraft = Math.max(saved.id, state.lastDraft ?? 0);
  return { ...state, drafts: at === -1 ? [...drafts, saved] : drafts.with(at, saved), lastDraft };
}

/** Deletes one of the class's lessons. The drafts that play it keep a copy, as assignments do. */
export function withoutLesson(state: ClassState, lesson: string): ClassState {
  const copy = state.lessons.get(lesson);
  const drafts = state.drafts?.map(({ id, homework }) => {
    const playsIt = 'lesson' in homework && homework.own && homework.lesson === lesson;
    return { id, homework: playsIt && copy ? { ...homework, copy } : homework };
  });
  return { ...state, lessons: new Map([...state.lessons].filter(([id]) => id !== lesson)), ...(drafts && { drafts }) };
}
