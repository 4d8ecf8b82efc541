/** Semantic checks of a lesson. Each part is checked if its own shape is valid. */
import type { SeatScript } from '../../play/script.ts';
import { armyOf, isAcceptor, type Seat } from '../../../game/seats.ts';
import { contradictions } from './contradictions.ts';
import type { LessonFault } from './fault.ts';
import { guidedFaults } from './guided-faults.ts';
import type { Lesson } from '../lesson.ts';
import { momentFaults, seatFaults, wayFaults } from './letter-faults.ts';
import { witnessOf } from '../moments.ts';
import { castFaults, sceneFaults } from './scene-faults.ts';
import { scriptFaults } from './script-faults.ts';
import { textFaults } from './text-faults.ts';

/** After these faults, the value is missing or invalid, so it cannot be checked further. */
const BLOCKING: ReadonlySet<string> = new Set(['missing', 'bad-field', 'not-one-of']);

/** `given` is the schema's output, which may be invalid. `shape` lists the faults that the schema found. */
export function senseFaults(given: unknown, shape: readonly LessonFault[]): readonly LessonFault[] {
  const blocked = shape.filter(({ code }) => BLOCKING.has(code)).map(({ path }) => path);
  if (blocked.includes('') || typeof given !== 'object' || given === null) return [];
  const within = (path: string, outer: string) => path === outer || path.startsWith(`${outer}.`);
  const sound = (path: string) => !blocked.some((at) => within(at, path) || within(path, at));
  /** Whether the value at this path is usable. It may still contain invalid parts. */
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
    faults.push(...wayFaults(line.match, `${path}.match`, armies));
    if (line.do === 'hold' && line.until !== null) faults.push(...momentFaults(line.until, `${path}.until`, armies));
  }
  for (const [i, question] of listAt(there('questions'), 'questions' in lesson ? lesson.questions : [])) {
    if (sound(`questions.${i}.at`)) faults.push(...momentFaults(question.at, `questions.${i}.at`, armies));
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
  for (const [seat, script] of there('stage') && 'stage' in lesson
    ? (Object.entries(lesson.stage) as [Seat, SeatScript][])
    : []) {
    if (there(`stage.${seat}`)) faults.push(...scriptFaults(seat, script, armies, sound));
  }
  if ('scene' in lesson && there('scene')) {
    const game = { armies, letters: sound('letters') ? (lesson.letters ?? 'paxos') : null } as const;
    faults.push(...sceneFaults(lesson.scene, game, sound, there));
    if (sound('scene')) faults.push(...castFaults(lesson, game, sound));
  }
  if (sound('goals') && sound('expect') && sound('seats')) faults.push(...contradictions(lesson));
  if (!('scene' in lesson) && sound('goals') && sound('decisions') && sound('seats') && armies !== null) {
    const seats = lesson.seats.filter((seat) => seat === 'red' || armyOf(seat) <= armies);
    const parts = {
      decide: ['decisions', lesson.decisions?.map(({ by }) => by) ?? []],
      answer: [
        'questions',
        sound('questions') && 'questions' in lesson ? lesson.questions.map(({ at }) => witnessOf(at)) : seats,
      ],
    } as const;
    for (const [what, [and, have]] of Object.entries(parts)) {
      const goal = lesson.goals.findIndex(({ kind }) => kind === what);
      // A seat with no decision, or no question, could never reach this goal.
      if (goal !== -1 && seats.some((seat) => !have.some((one) => one === seat))) {
        faults.push({ path: `goals.${goal}`, code: 'contradiction', params: { what, and } });
      }
    }
  }
  faults.push(...guidedFaults(lesson, sound, there));
  return faults;
}

function listAt<T>(isThere: boolean, list: readonly T[]): IterableIterator<[number, T]> {
  return (isThere ? list : []).entries();
}
