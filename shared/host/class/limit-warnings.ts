/** The limits that a class is approaching, for its dashboard. */
import { MAX_ASSIGNMENTS, MAX_ATTEMPTS } from '../../class/homework/homework.ts';
import { MAX_LESSONS } from '../../class/meetings/lessons-part.ts';
import type { ClassState } from '../../class/whole/types.ts';
import { homeworkCount } from '../../class/homework/assignments.ts';
import type { LimitWarning } from '../../wire/class-view.ts';
import { assignmentViews } from './assignment-views.ts';
import type { ClassDeps } from './deps.ts';

const NEAR = 0.8;
/** The student limit warns at a higher share, because a class fills at the start of term and then hardly grows. */
const NEAR_FOR_STUDENTS = 0.9;

/** `size`: the characters that count against `classLog`. */
export function limitWarnings(
  { protocols, limits, diskShare }: Pick<ClassDeps, 'protocols' | 'limits' | 'diskShare'>,
  state: ClassState,
  size: number,
): readonly LimitWarning[] {
  const kept = assignmentViews(protocols, state);
  const percent = (share: number) => ({ used: Math.min(100, Math.floor(100 * share)), most: 100 });
  const all: readonly LimitWarning[] = [
    { limit: 'size', ...percent(size / limits.classLog) },
    { limit: 'disk', ...percent(diskShare?.() ?? 0) },
    { limit: 'students', used: state.students.size + state.absent.size, most: limits.students },
    { limit: 'assignments', used: homeworkCount(state), most: MAX_ASSIGNMENTS },
    { limit: 'lessons', used: state.lessons.size, most: MAX_LESSONS },
    ...kept.flatMap(({ assignment, open, attempts: used }) =>
      open ? [{ limit: 'attempts', assignment, used, most: MAX_ATTEMPTS } as const] : [],
    ),
  ];
  return all.filter(({ limit, used, most }) => used >= most * (limit === 'students' ? NEAR_FOR_STUDENTS : NEAR));
}
