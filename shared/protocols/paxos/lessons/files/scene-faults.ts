/** Finds what can't be played in a version-2 lesson, without playing it. dry-run.ts finds the rest by playing. */
import { isTurn } from '#shared/engine/game/scene/scene.ts';
import type { Scene, SceneStep, Turn } from '../../play/scene/scene.ts';
import { acceptorsOf, isAcceptor, quorumOf, type Seat } from '#shared/engine/game/seats.ts';
import type { LessonFault, LessonFaultCode } from '#shared/learning/lessons/fault.ts';
import type { Goal, SceneLesson } from '../lesson.ts';
import { seatFaults, routeFaults } from './letter-faults.ts';
import { MAX_QUESTIONS } from '#shared/learning/lessons/schema.ts';

/** Tests the shape of the value at a path. See sense.ts. */
type Shape = (path: string) => boolean;

/** A setting is null if its value is invalid. */
interface Game {
  readonly armies: number | null;
  readonly letters: 'paxos' | 'announcements' | null;
}

type Located = readonly [path: string, step: SceneStep];

const fault = (path: string, code: LessonFaultCode, params: LessonFault['params'] = {}): LessonFault => ({
  path,
  code,
  params,
});

/** The steps with their paths, in the order of play. */
export function stepsIn(scene: Scene, there: Shape = () => true): readonly Located[] {
  return (['prologue', 'steps'] as const).flatMap((part) =>
    there(`scene.${part}`) ? (scene[part] ?? []).map((step, i): Located => [`scene.${part}.${i}`, step]) : [],
  );
}

/** The faults of a scene by itself. A room refuses a scene that has any. */
export function sceneFaults(scene: Scene, game: Game, sound: Shape, there: Shape): readonly LessonFault[] {
  const officers = sound('scene.officers') ? scene.officers : null;
  const steps = stepsIn(scene, there);
  const sounds = steps.filter(([path]) => sound(path));
  const questions = sounds.filter(([, step]) => step.do === 'ask');
  // What has happened by the time of a step is known only up to the first invalid step.
  const invalid = there('scene.prologue') ? steps.findIndex(([path]) => !sound(path)) : 0;
  const together = game.letters === 'announcements' && sound('scene.together') && scene.together === true;
  return [
    ...listFaults(officers ?? [], 'scene.officers', game.armies),
    ...(together ? [fault('scene.together', 'paxos-only', { what: 'together' })] : []),
    ...sounds.flatMap(([path, step]) => stepFaults(step, path, officers, game)),
    ...questions.slice(MAX_QUESTIONS).map(([path]) => fault(path, 'too-many-questions', { most: MAX_QUESTIONS })),
    ...plotFaults(invalid === -1 ? steps : steps.slice(0, invalid), game),
  ];
}

function listFaults(seats: readonly Seat[], path: string, armies: number | null): readonly LessonFault[] {
  return seats.flatMap((seat, i) =>
    seats.indexOf(seat) < i
      ? [fault(`${path}.${i}`, 'twice', { what: seat })]
      : seatFaults(seat, `${path}.${i}`, armies),
  );
}

/** The steps that make sense in a game that has only announcements. */
const WITHOUT_PAXOS: ReadonlySet<SceneStep['do']> = new Set(['confirm', 'order', 'ask', 'raid', 'recover', 'release']);

function stepFaults(
  step: SceneStep,
  path: string,
  officers: readonly Seat[] | null,
  { armies, letters }: Game,
): readonly LessonFault[] {
  const faults: LessonFault[] = [];
  const what = step.do;
  if (path.startsWith('scene.prologue') && (what === 'ask' || what === 'play')) {
    faults.push(fault(`${path}.do`, 'not-in-prologue', { what }));
  }
  if (letters === 'paxos' && what === 'confirm') faults.push(fault(`${path}.do`, 'announcements-only', { what }));
  if (letters === 'announcements' && !WITHOUT_PAXOS.has(what)) faults.push(fault(`${path}.do`, 'paxos-only', { what }));
  if (letters === 'announcements' && step.do === 'ask' && step.topic !== 'two-generals') {
    faults.push(fault(`${path}.topic`, 'paxos-only', { what: step.topic }));
  }
  if (isTurn(step)) {
    faults.push(...seatFaults(step.by, `${path}.by`, armies));
    if (officers?.includes(step.by) === false) faults.push(fault(`${path}.by`, 'not-an-officer', { seat: step.by }));
    if (step.reach?.length === 0) faults.push(fault(`${path}.reach`, 'empty-reach'));
    faults.push(...listFaults(step.reach ?? [], `${path}.reach`, armies));
  }
  if ('on' in step) faults.push(...seatFaults(step.on, `${path}.on`, armies));
  for (const [i, { match }] of (step.letters ?? []).entries()) {
    faults.push(...routeFaults(match, `${path}.letters.${i}.match`, armies));
  }
  for (const seat of Object.keys(step.say ?? {}) as Seat[]) {
    faults.push(...seatFaults(seat, `${path}.say.${seat}`, armies));
  }
  return faults;
}

/** A step, and the seats that are down when it begins. */
interface Moment {
  readonly path: string;
  readonly step: SceneStep;
  readonly down: readonly Seat[];
}

function momentsOf(steps: readonly Located[]): readonly Moment[] {
  const down = new Set<Seat>();
  return steps.map(([path, step]) => {
    const moment = { path, step, down: [...down] };
    if (step.do === 'raid') down.add(step.on);
    if (step.do === 'recover') down.delete(step.on);
    return moment;
  });
}

const PROOFS: ReadonlySet<SceneStep['do']> = new Set(['claim', 'order', 'announce']);

const proposes = (step: SceneStep): step is SceneStep & Turn => step.do === 'accept' || PROOFS.has(step.do);

/** Faults that depend on the steps before. */
function plotFaults(steps: readonly Located[], { armies, letters }: Game): readonly LessonFault[] {
  const moments = momentsOf(steps);
  return moments.flatMap(({ path, step, down }, i) => {
    if (step.do === 'raid' && down.includes(step.on)) return [fault(`${path}.on`, 'raided', { seat: step.on })];
    if (step.do === 'recover' && !down.includes(step.on)) return [fault(`${path}.on`, 'not-raided', { seat: step.on })];
    if (!isTurn(step)) return [];
    if (down.includes(step.by)) return [fault(`${path}.by`, 'raided', { seat: step.by })];
    if (!PROOFS.has(step.do) || letters !== 'paxos' || armies === null) return [];
    // An earlier turn may have brought the proof already.
    const voters = acceptorsOf(armies).filter((general) =>
      moments.slice(0, i + 1).some((moment) => mayPropose(moment, step.by) && reaches(moment, general)),
    );
    const least = quorumOf(armies);
    return voters.length < least ? [fault(`${path}.reach`, 'reach-too-small', { got: voters.length, least })] : [];
  });
}

function mayPropose({ step }: Moment, officer: Seat): boolean {
  return step.do === 'play' || (proposes(step) && step.by === officer);
}

function reaches({ step, down }: Moment, general: Seat): boolean {
  if (down.includes(general)) return false;
  return step.do === 'play' || (isTurn(step) && (step.reach?.some((one) => one === general) ?? true));
}

/** Finds roles, goals and settings that don't fit the scene. The scene's shape must be valid. */
export function castFaults(lesson: SceneLesson, { armies, letters }: Game, sound: Shape): readonly LessonFault[] {
  const { scene, saboteur, night } = lesson;
  const moments = momentsOf(stepsIn(scene));
  const played = moments.slice(scene.prologue?.length ?? 0);
  const hasWork = (seat: Seat): boolean =>
    played.some((moment) =>
      isAcceptor(seat)
        ? letters !== 'announcements' && reaches(moment, seat)
        : moment.step.do === 'play' || (isTurn(moment.step) && moment.step.by === seat),
    );
  const faults: LessonFault[] = [];
  for (const [i, seat] of sound('seats') ? lesson.seats.entries() : []) {
    if (seat !== 'red' && !hasWork(seat)) faults.push(fault(`seats.${i}`, 'idle-seat', { seat }));
  }
  if (night === null && played.some(({ step }) => step.do === 'play')) faults.push(fault('night', 'needs-night'));
  if (sound('saboteur') && saboteur !== undefined) {
    const { seat } = saboteur;
    faults.push(...seatFaults(seat, 'saboteur.seat', armies));
    if (letters === 'announcements') faults.push(fault('saboteur', 'paxos-only', { what: 'saboteur' }));
    else if (lesson.level === 'guided') faults.push(fault('saboteur', 'saboteur-guided'));
    if (!moments.some((moment) => mayPropose(moment, seat)))
      faults.push(fault('saboteur.seat', 'saboteur-idle', { seat }));
  }
  for (const [i, goal] of sound('goals') && sound('seats') ? lesson.goals.entries() : []) {
    faults.push(...goalFaults(goal, `goals.${i}`, lesson, sound));
  }
  return faults;
}

/** Every playable seat must be able to reach every goal. */
function goalFaults(
  goal: Goal,
  path: string,
  { seats, scene, decisions = [], saboteur }: SceneLesson,
  sound: Shape,
): readonly LessonFault[] {
  const unless = (code: LessonFaultCode, can: (seat: Seat | 'red') => boolean, params = {}) =>
    seats.filter((seat) => !can(seat)).map((seat) => fault(path, code, { seat, ...params }));
  if (goal.kind === 'answer') {
    return unless('goal-needs-question', (seat) => seat !== 'red' && scene.steps.some((step) => step.do === 'ask'));
  }
  if (goal.kind === 'decide' && sound('decisions')) {
    return unless('goal-needs-decision', (seat) => decisions.some(({ by }) => by === seat));
  }
  if (goal.kind === 'break' && sound('saboteur')) {
    const { rule } = goal;
    return unless('goal-needs-saboteur', (seat) => saboteur?.seat === seat && saboteur.rule === rule, { rule });
  }
  return [];
}
