/** Finds what can't be played in a version-1 lesson, such as a script in which an officer answers. */
import type { CueAction, SeatScript, LessonScript } from './script.ts';
import { armyOf, isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
import type { LessonFault } from '#shared/learning/lessons/fault.ts';
import { untilFaults, seatFaults, routeFaults } from '../files/letter-faults.ts';
import { guidedConflict, isBlockedWhenGuided } from '../files/guided-faults.ts';
import type { ValidPaths } from '../files/sense.ts';
import type { Lesson } from '../lesson.ts';
import type { ScriptLesson } from './format.ts';
import { witnessOf } from './questions.ts';
import { RULES, type RuleId } from '../../rules.ts';

export function scriptLessonFaults(given: Lesson, shape: ValidPaths): readonly LessonFault[] {
  const lesson = given as ScriptLesson;
  const { sound, there, armies } = shape;
  const questions = there('questions') ? lesson.questions : [];
  const scripts = there('stage') ? scriptsIn(lesson.stage).filter(([seat]) => there(`stage.${seat}`)) : [];
  const isGuided = sound('level') && lesson.level === 'guided';
  return [
    ...questions.flatMap((question, i) => {
      const path = `questions.${i}.at`;
      return sound(path) ? untilFaults(question.at, path, armies) : [];
    }),
    ...scripts.flatMap(([seat, script]) => scriptFaults(seat, script, armies, sound)),
    ...unreachableGoals(lesson, shape),
    ...(isGuided ? scripts.flatMap(([seat, script]) => blockedMistakes(seat, script, sound)) : []),
  ];
}

/** Checks the script in a room's settings, whose shape has been validated already. */
export function isValidScript(stage: LessonScript, armies: number): boolean {
  return scriptsIn(stage).every(([seat, script]) => scriptFaults(seat, script, armies, () => true).length === 0);
}

const scriptsIn = (stage: LessonScript) => Object.entries(stage) as [Seat, SeatScript][];

/** A seat with no decision, or no question, could never reach the goal of getting them right. */
function unreachableGoals(lesson: ScriptLesson, { sound, armies }: ValidPaths): readonly LessonFault[] {
  if (!sound('goals') || !sound('decisions') || !sound('seats') || armies === null) return [];
  const seats = lesson.seats.filter((seat) => seat === 'red' || armyOf(seat) <= armies);
  const needs = {
    decide: ['decisions', lesson.decisions?.map(({ by }) => by) ?? []],
    answer: ['questions', sound('questions') ? lesson.questions.map(({ at }) => witnessOf(at)) : seats],
  } as const;
  return Object.entries(needs).flatMap(([what, [and, have]]): readonly LessonFault[] => {
    const goal = lesson.goals.findIndex(({ kind }) => kind === what);
    const isReachable = goal === -1 || seats.every((seat) => have.some((one) => one === seat));
    return isReachable ? [] : [{ path: `goals.${goal}`, code: 'contradiction', params: { what, and } }];
  });
}

function blockedMistakes(
  seat: Seat,
  { temper, breaks }: SeatScript,
  sound: ValidPaths['sound'],
): readonly LessonFault[] {
  const tempered = `stage.${seat}.temper`;
  const broken = `stage.${seat}.breaks`;
  return [
    ...(temper !== undefined && sound(tempered) ? [guidedConflict(tempered, temper)] : []),
    ...(breaks !== undefined && sound(broken) && isBlockedWhenGuided(breaks) ? [guidedConflict(broken, breaks)] : []),
  ];
}

function scriptFaults(
  seat: Seat,
  script: SeatScript,
  armies: number | null,
  sound: (path: string) => boolean,
): readonly LessonFault[] {
  const path = `stage.${seat}`;
  const faults: LessonFault[] = [...seatFaults(seat, path, armies)];
  const foreign = (field: string, what: string) => {
    faults.push({ path: `${path}.${field}`, code: 'not-its-part', params: { seat, what } });
  };
  const { temper, breaks } = script;
  if (sound(`${path}.temper`) && temper !== undefined && !isTemperOf(seat, temper)) foreign('temper', temper);
  // With more than two armies, each of the others would confirm every confirmation.
  if (sound(`${path}.temper`) && temper === 'echo' && armies !== null && armies !== 2) {
    faults.push({ path: `${path}.temper`, code: 'echo-armies', params: { armies } });
  }
  if (sound(`${path}.breaks`) && breaks !== undefined && !isRuleForSeat(seat, breaks)) foreign('breaks', breaks);
  for (const field of ['patience', 'used'] as const) {
    if (script[field] !== undefined && isAcceptor(seat)) foreign(field, field);
  }
  const cues = sound(`${path}.cues`) ? (script.cues ?? []) : [];
  for (const [i, cue] of cues.entries()) {
    const at = `${path}.cues.${i}`;
    if (cue.when !== null) faults.push(...untilFaults(cue.when, `${at}.when`, armies));
    if (isActionOf(seat, cue.do)) faults.push(...actionFaults(seat, cue.do, `${at}.do`, armies));
    else foreign(`cues.${i}.do`, cue.do.type);
  }
  return faults;
}

function isTemperOf(seat: Seat, temper: NonNullable<SeatScript['temper']>): boolean {
  return (temper === 'notebook') === isAcceptor(seat);
}

function isActionOf(seat: Seat, { type }: CueAction): boolean {
  switch (type) {
    case 'prepare':
    case 'accept':
    case 'claim':
      return !isAcceptor(seat);
    case 'answer':
    case 'write':
      return isAcceptor(seat);
    case 'announce':
    case 'order':
      return true;
  }
}

function actionFaults(seat: Seat, action: CueAction, path: string, armies: number | null): readonly LessonFault[] {
  switch (action.type) {
    case 'prepare':
    case 'accept':
    case 'announce':
      return addresseeFaults(action.to, `${path}.to`, armies);
    case 'answer':
      return answerFaults(seat, action, path, armies);
    case 'claim':
    case 'write':
    case 'order':
      return [];
  }
}

function addresseeFaults(to: readonly Seat[], path: string, armies: number | null): readonly LessonFault[] {
  if (to.length === 0 || new Set(to).size < to.length) return [{ path, code: 'bad-addressees', params: {} }];
  return to.flatMap((addressee, i) => seatFaults(addressee, `${path}.${i}`, armies));
}

function answerFaults(
  seat: Seat,
  { letter, reply }: Extract<CueAction, { type: 'answer' }>,
  path: string,
  armies: number | null,
): readonly LessonFault[] {
  const faults = [...routeFaults(letter, `${path}.letter`, armies)];
  const { kind } = letter;
  if (letter.to !== undefined && letter.to !== seat) {
    faults.push({ path: `${path}.letter.to`, code: 'not-its-part', params: { seat, what: letter.to } });
  }
  if (reply === null || reply.kind === 'reject') return faults;
  // This reply fits only one kind of request, so the script must name that kind.
  if (kind === undefined) return [...faults, { path: `${path}.letter.kind`, code: 'missing', params: {} }];
  if (kind === (reply.kind === 'promise' ? 'prepare' : 'accept')) return faults;
  return [...faults, { path: `${path}.reply`, code: 'reply-unfit', params: { kind: reply.kind, answers: kind } }];
}

export function isRuleForSeat(one: Seat, broken: RuleId): boolean {
  const by = RULES.find(({ id }) => id === broken)?.by;
  return by === 'anyone' || (by === 'general') === isAcceptor(one);
}
