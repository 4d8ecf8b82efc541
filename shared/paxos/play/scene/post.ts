/**
 * What a scene does with letters. A letter that is sent out of turn waits in the valley until its turn comes, so a fast
 * player can't overtake the scene.
 */
import { isRequest, type Letter, type Request } from '../../letters.ts';
import { roundInHand } from '../bots/officer-bot.ts';
import { matches, type Messenger } from '../../../game/network.ts';
import { viewAt, type SceneState } from './conditions.ts';
import { isTurn, type LetterRule, type Step } from './scene.ts';

export type Fate = 'pass' | LetterRule['do'];

/** `waiting`: the letter was held back in an earlier step. */
export function fateOf(scene: SceneState, step: Step, letter: Letter, waiting: boolean): Fate {
  const rule = step.letters?.find(({ match }) => matches(match, letter));
  if (rule !== undefined) return rule.do;
  if (step.do === 'play') return 'pass';
  if (isRequest(letter)) return fateOfRequest(scene, step, letter);
  if (letter.kind !== 'announce') return !waiting || step.do === 'release' ? 'pass' : 'hold';
  return step.do === 'announce' || (step.do === 'confirm' && step.by === letter.from) ? 'pass' : 'hold';
}

function fateOfRequest(scene: SceneState, step: Step, { kind, from, to }: Request): Fate {
  if (!isTurn(step) || step.by !== from) return 'hold';
  // An officer that has no majority to propose with must be able to get one.
  if (step.do === 'accept' && kind === 'prepare') return roundInHand(viewAt(scene, from)) === null ? 'pass' : 'hold';
  if (step.do === 'prepare' && kind === 'accept') return 'hold';
  return step.reach === undefined || step.reach.includes(to) ? 'pass' : 'capture';
}

/** Letters between two bots travel this many times as fast, so that nobody sits waiting for what they can't see. */
const OFFSTAGE_SPEED = 5;

/** Gives an ordinary messenger the fate and the speed that it has in this step. */
export function inScene(
  { people }: SceneState,
  step: Step,
  { from, to }: Letter,
  fate: Fate,
  messenger: Messenger,
  at: number,
): Messenger {
  if (fate === 'hold' || messenger.due === null) return { ...messenger, due: null };
  const offstage = step.do !== 'play' && people.size > 0 && !people.has(from) && !people.has(to);
  const due = at + Math.ceil((messenger.due - at) / (offstage ? OFFSTAGE_SPEED : 1));
  return { ...messenger, due, fate: fate === 'capture' ? 'capture' : messenger.fate };
}
