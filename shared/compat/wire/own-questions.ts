/**
 * Clients before wire version 4 can't show an instructor's own question, so they aren't sent one. They sit out a vote, and
 * are told to upgrade when their ticket reaches such a question. A page of those versions reloads by itself.
 */
import { isOwn, type PosedClassQuestion } from '../../class/model/questions.ts';
import type { ClassView } from '../../wire/class-view.ts';
import type { StudentMarksView } from '../../wire/marks-view.ts';
import { CLASS_BATTLES_SINCE, EXCUSES_SINCE, MARK_DETAILS_SINCE } from '../../wire/wire.ts';
import type { ActivityView } from '../../class/marks/activities.ts';

const OWN_QUESTIONS_SINCE = 4;

function isTooNew(asking: { readonly question: PosedClassQuestion } | null | undefined, version: number): boolean {
  return version < OWN_QUESTIONS_SINCE && asking !== null && asking !== undefined && isOwn(asking.question);
}

/** Whether the student's ticket has reached a question that their client can't show. */
export function isStuckAtOwnQuestion(viewOf: () => ClassView | null, version: number): boolean {
  const view = version < OWN_QUESTIONS_SINCE ? viewOf() : null;
  return view?.role === 'student' && isTooNew(view.quiz?.current, version);
}

export function viewForVersion(view: ClassView, version: number): ClassView {
  if (isTooNew(view.discussion, version)) return { ...view, discussion: null };
  if (view.role !== 'student' || view.quiz === null || !isTooNew(view.quiz.current, version)) return view;
  return { ...view, quiz: { ...view.quiz, current: null } };
}

/** The outcome of each answer stays, so that the marks still add up. */
export function workForVersion({ marks, evidence, activities }: StudentMarksView, version: number): StudentMarksView {
  const known = (one: ActivityView): ActivityView =>
    one.kind === 'play' && version < CLASS_BATTLES_SINCE ? { ...one, kind: 'game', at: null } : one;
  const isCounted = ({ excused }: ActivityView): boolean => !excused || version >= EXCUSES_SINCE;
  return {
    marks,
    ...(version >= MARK_DETAILS_SINCE && activities && { activities: activities.filter(isCounted).map(known) }),
    evidence: evidence.map((one) => {
      const { source } = one;
      const isHidden = source.kind !== 'move' && isTooNew(source.answered, version);
      return isHidden ? { ...one, source: { kind: source.kind, answered: null } } : one;
    }),
  };
}
