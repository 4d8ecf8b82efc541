/** An honest general. It answers every request once and correctly, and attacks when it is told to. */
import { firstKnownAt } from '../../knowledge.ts';
import { isRequest, type Request } from '../../letters.ts';
import type { PlayerCommand } from '../commands.ts';
import { advisedAnswer } from '../help.ts';
import type { PlayerView } from '../view.ts';

/** The next act, or null when there is nothing to do. It sees its redacted log and nothing else. */
export function generalBot(view: PlayerView): PlayerCommand | null {
  const [letter] = unansweredRequests(view);
  return letter === undefined ? orderForToldTime(view) : correctAnswerTo(view, letter);
}

/** In order of first arrival. */
export function unansweredRequests({ received }: PlayerView): readonly Request[] {
  const letters: Request[] = [];
  for (const { letter, answered } of received.values()) if (!answered && isRequest(letter)) letters.push(letter);
  return letters;
}

export function correctAnswerTo(view: PlayerView, letter: Request): PlayerCommand {
  return { type: 'answer', re: letter.id, ...advisedAnswer(view, letter.id) };
}

export function orderForToldTime({ knowledge, order }: PlayerView): PlayerCommand | null {
  const told = firstKnownAt(knowledge.told);
  return told !== null && order === undefined ? { type: 'order', value: told.value } : null;
}
