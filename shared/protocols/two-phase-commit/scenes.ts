/** Two-phase commit's part in directing a scene: it plays the bots, cues people, and holds back letters that are out of turn. */
import type { DirectorAction, LetterFate } from '../../engine/game/protocol.ts';
import { cue, playAs } from '../../engine/game/scene/director.ts';
import type * as Engine from '../../engine/game/scene/scene.ts';
import { isTurn } from '../../engine/game/scene/scene.ts';
import { acceptorsOf, type Seat } from '../../engine/game/seats.ts';
import { viewAt, type SceneState as EngineSceneState } from '../../engine/game/state.ts';
import type { PlayerCommand } from './events.ts';
import { advisedAnswer, decisionDue, unansweredLetters } from './help.ts';
import { isDecision, STATE_OF, type Letter, type LetterKind } from './letters.ts';
import { outline } from './outline.ts';
import { isInDoubt } from './rules.ts';
import type { PlayerView } from './view.ts';

/**
 * What a seat has to achieve in its turn. A turn is skipped if earlier play has left nothing to do.
 *
 *  prepare   the officer asks every general to vote
 *  decide    the officer decides, with whatever votes it holds
 *  tell      the officer sends every general a decision
 *  time-out  a general in doubt has heard nothing, and either asks the others or decides alone
 *  wait      nobody could tell that general, which now waits (it writes `prepared` again, or asks again) or decides alone
 */
export interface Turn {
  readonly do: 'prepare' | 'decide' | 'tell' | 'time-out' | 'wait';
  readonly by: Seat;
  /** The generals that a decision reaches in a `tell`. The other messengers are captured. Default: all. */
  readonly reach?: readonly Seat[];
  /** This is the lesson's decision, so the table gives neither advice nor a warning. */
  readonly open?: boolean;
}

export type SceneStep = Engine.SceneStep<Turn>;
export type Scene = Engine.Scene<Turn>;

/** Letters are answered without a cue. `moveForCue` gives the correct move for any cue. */
export interface Cue extends Engine.Cue {
  /** `obey`: write down the decision that a letter has brought. */
  readonly task: Turn['do'] | 'obey' | 'ask' | 'play';
}

export interface SceneState extends EngineSceneState {
  readonly views: ReadonlyMap<Seat, PlayerView>;
}

export const owesAnswer = (view: PlayerView): boolean => unansweredLetters(view).length > 0;

export function directNow(_state: unknown, { people, views }: SceneState): DirectorAction | null {
  for (const view of views.values()) {
    const [letter] = people.has(view.seat) ? [] : unansweredLetters(view);
    if (letter === undefined) continue;
    const answer: PlayerCommand = { type: 'answer', re: letter.id, ...advisedAnswer(view, letter.id) };
    return playAs(view, answer);
  }
  return null;
}

export function takeTurn(_state: unknown, scene: SceneState, turn: Turn): DirectorAction {
  // A person may have put a decision aside without writing it down.
  const told = [...scene.people].find((seat) => hasToObey(viewAt(scene, seat)));
  if (told !== undefined) return cue(scene, told, { task: 'obey' });
  const view = viewAt(scene, turn.by);
  if (view.down || isAchieved(scene, view, turn)) return 'done';
  if (scene.people.has(turn.by)) {
    return cue(scene, turn.by, { task: turn.do, ...(turn.open && { open: true }), ...(scene.cued && { again: true }) });
  }
  const move = turn.do === 'wait' ? null : moveForCue(view, turn.do);
  return move === null ? 'done' : playAs(view, move);
}

const hasToObey = ({ duty, held, down }: PlayerView): boolean =>
  !down && duty.decision === null && held.decisions.size > 0;

function isAchieved(scene: SceneState, view: PlayerView, turn: Turn): boolean {
  switch (turn.do) {
    case 'prepare':
      return view.duty.decision !== null || notSent(view, isPrepare).length === 0;
    case 'decide':
      return view.duty.decision !== null;
    case 'tell':
      return notSent(view, isDecision).length === 0;
    case 'time-out':
      return !isInDoubt(view.duty) || others(view).every((seat) => hasAsked(view, seat));
    case 'wait':
      // Any move uses up the cue.
      return !isInDoubt(view.duty) || (scene.cued && view.cue === null);
  }
}

const isPrepare = (kind: LetterKind): boolean => kind === 'prepare';

/** The generals that the officer hasn't sent such a letter since it was last raided. */
function notSent({ header, sent, sentBeforeRaid }: PlayerView, isKind: (kind: LetterKind) => boolean): readonly Seat[] {
  const remembered = sent.slice(sentBeforeRaid ?? 0);
  return acceptorsOf(header.armies).filter((seat) => !remembered.some(({ kind, to }) => to === seat && isKind(kind)));
}

const others = ({ header, seat }: PlayerView): readonly Seat[] =>
  outline.seats(header.armies).filter((other) => other !== seat);

const hasAsked = ({ sent }: PlayerView, seat: Seat): boolean =>
  sent.some(({ kind, to }) => kind === 'ask' && to === seat);

/** The correct move for a task. Null if the task asks for none. */
export function moveForCue(view: PlayerView, task: Cue['task']): PlayerCommand | null {
  const decision = decisionDue(view) ?? 'abort';
  const write: PlayerCommand = { type: 'write', entry: { state: STATE_OF[decision] } };
  switch (task) {
    case 'prepare':
      return { type: 'send', kind: 'prepare', to: notSent(view, isPrepare) };
    case 'decide':
    case 'obey':
      return write;
    case 'tell':
      return view.duty.decision === null ? write : { type: 'send', kind: decision, to: notSent(view, isDecision) };
    case 'time-out':
      return { type: 'send', kind: 'ask', to: others(view).filter((seat) => !hasAsked(view, seat)) };
    case 'wait':
      return { type: 'write', entry: { state: 'prepared' } };
    case 'ask':
    case 'play':
      return null;
  }
}

/** A letter that is sent out of turn waits in the valley until its turn comes, so a fast player can't overtake the scene. */
export function fateOf(_scene: SceneState, step: SceneStep, letter: Letter, waiting: boolean): LetterFate {
  if ('re' in letter) return !waiting || step.do === 'release' ? 'pass' : 'hold';
  if (!isTurn(step) || step.by !== letter.from) return 'hold';
  if (!isDecision(letter.kind)) return 'pass';
  if (step.do !== 'tell') return 'hold';
  return step.reach === undefined || step.reach.includes(letter.to) ? 'pass' : 'capture';
}
