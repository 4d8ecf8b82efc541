/** Semantic checks of a lesson. Each part is checked if its own shape is valid. */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { contradictionFaults } from './contradictions.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import { guidedFaults } from './guided-faults.ts';
import type { Lesson, SceneLesson } from '../lesson.ts';
import { untilFaults, seatFaults, routeFaults } from './letter-faults.ts';
import { castFaults, sceneFaults } from './scene-faults.ts';
import { textFaults } from './text-faults.ts';

/** After these faults, the value is missing or invalid, so it cannot be checked further. */
const BLOCKING: ReadonlySet<string> = new Set(['missing', 'bad-field', 'not-one-of']);

export interface ValidPaths {
  /** Whether the value at this path is valid throughout. */
  readonly sound: (path: string) => boolean;
  /** Whether the value at this path is usable. It may still contain invalid parts. */
  readonly there: (path: string) => boolean;
  /** Null if that field is invalid. */
  readonly armies: number | null;
}

/** `given` is the schema's output, which may be invalid. `shape` lists the faults that the schema found. */
export function semanticFaults(
  given: unknown,
  shape: readonly LessonFault[],
  plotFaults: (lesson: Lesson, shape: ValidPaths) => readonly LessonFault[],
): readonly LessonFault[] {
  const blocked = shape.filter(({ code }) => BLOCKING.has(code)).map(({ path }) => path);
  if (blocked.includes('') || typeof given !== 'object' || given === null) return [];
  const within = (path: string, outer: string) => path === outer || path.startsWith(`${outer}.`);
  const sound = (path: string) => !blocked.some((at) => within(at, path) || within(path, at));
  const there = (path: string) => !blocked.some((at) => within(path, at));

  const lesson = given as Lesson;
  const armies = sound('armies') ? lesson.armies : null;
  const faults: LessonFault[] = [...textFaults(lesson, sound, there)];
  if (sound('wishes') && armies !== null && lesson.wishes.length !== armies) {
    faults.push({ path: 'wishes', code: 'wishes-count', params: { got: lesson.wishes.length, armies } });
  }
  for (const [i, seat] of listAt(there('seats'), lesson.seats)) {
    if (!sound(`seats.${i}`)) continue;
    if (lesson.seats.indexOf(seat) < i) faults.push({ path: `seats.${i}`, code: 'twice', params: { what: seat } });
    if (seat !== 'red') faults.push(...seatFaults(seat, `seats.${i}`, armies));
  }
  for (const [i, line] of listAt(there('valley.script'), there('valley') ? lesson.valley.script : [])) {
    const path = `valley.script.${i}`;
    if (!sound(path)) continue;
    faults.push(...routeFaults(line.match, `${path}.match`, armies));
    if (line.do === 'hold' && line.until !== null) faults.push(...untilFaults(line.until, `${path}.until`, armies));
  }
  for (const [i, decision] of listAt(there('decisions'), lesson.decisions ?? [])) {
    const path = `decisions.${i}`;
    if (!sound(path)) continue;
    const { by, act } = decision;
    faults.push(...seatFaults(by, `${path}.by`, armies));
    if (act.startsWith('answer') !== isAcceptor(by)) {
      faults.push({ path: `${path}.act`, code: 'not-its-part', params: { seat: by, what: act } });
    }
  }
  faults.push(...plotFaults(lesson, { sound, there, armies }));
  if (sound('goals') && sound('expect') && sound('seats')) faults.push(...contradictionFaults(lesson));
  faults.push(...guidedFaults(lesson, sound, there));
  return faults;
}

export function sceneLessonFaults(lesson: Lesson, { sound, there, armies }: ValidPaths): readonly LessonFault[] {
  if (lesson.scene === undefined || !there('scene')) return [];
  const game = { armies, letters: sound('letters') ? (lesson.letters ?? 'paxos') : null } as const;
  return [
    ...sceneFaults(lesson.scene, game, sound, there),
    ...(sound('scene') ? castFaults(lesson as SceneLesson, game, sound) : []),
  ];
}

function listAt<T>(isThere: boolean, list: readonly T[]): IterableIterator<[number, T]> {
  return (isThere ? list : []).entries();
}
