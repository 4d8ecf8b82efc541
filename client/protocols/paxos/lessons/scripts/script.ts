/** What the script of a version-1 lesson asks of the player at a desk. */
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { ScriptView } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { matchesLetter } from '#shared/engine/game/network.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { samePair, voteIn, type Pair, type Request } from '#shared/protocols/paxos/letters.ts';
import type { LessonPartView } from '#shared/engine/room/hosting.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import { m } from '#messages';
import type { LessonContext } from '../lesson-context.svelte.ts';
import { ask, stepForMove, waitFor, waitingWords, type NextStep } from '../next-step.ts';
import { cueActionWords } from './script-words.ts';

/** Null for a part that is only a secret order. */
const scriptIn = (part: LessonPartView | null): ScriptView | null =>
  part && 'cues' in part ? (part as ScriptView) : null;

/** Replaces the desk's usual next step wherever the script has something to say. `letter` is on a general's desk. */
export function scriptedStep(here: LessonContext, view: PlayerView, letter: Request | null, usual: NextStep): NextStep {
  const part = scriptIn(here.part);
  if (part === null || view.down || here.isDirected(view)) return usual;
  const cue = part.cues[part.done];
  const asked = scriptedCommand(part, view);
  if (letter !== null) {
    if (cue === undefined || asked?.type !== 'answer' || asked.re !== letter.id) return usual;
    const isMistake = hintsOn(view, asked).length > 0;
    return isMistake ? { ...ask(cueActionWords(cue.do), asked), scripted: asked } : { ...usual, move: asked };
  }
  if (view.ends !== null && view.order === undefined) return usual;
  if (cue === undefined) {
    if (!part.rests || view.header.letters === 'announcements') return usual;
    return waitFor(part.cues.length === 0 ? m.lesson_watches() : m.lesson_rests(), true);
  }
  if (asked === null) {
    return waitFor(view.sent.length + view.received.size === 0 ? m.lesson_turn_later() : waitingWords(view));
  }
  if (asked.type === 'answer') return ask(m.desk_letter_aside());
  const step = stepForMove(here, view, asked, cueActionWords(cue.do));
  return isAcceptor(view.seat) && asked.type !== 'order' ? { ...step, scripted: asked } : step;
}

/** The act that the part asks for now; null while it asks for none. */
export function scriptedCommand(given: LessonPartView | null, view: PlayerView): PlayerCommand | null {
  const part = scriptIn(given);
  const cue = part?.due === true ? (part.cues[part.done] ?? null) : null;
  if (cue === null) return null;
  const action = cue.do;
  switch (action.type) {
    case 'claim':
      return { type: 'claim', n: action.n, value: action.value, evidence: proofOf(view, action) };
    case 'answer': {
      const asked = [...view.received.values()].find(
        ({ letter, answered }) => !answered && matchesLetter(action.letter, letter),
      );
      return asked === undefined
        ? null
        : { type: 'answer', re: asked.letter.id, entry: action.entry, reply: action.reply };
    }
    default:
      return action;
  }
}

/** Ids of the letters that report exactly this pair. */
function proofOf({ received }: PlayerView, pair: Pair): readonly string[] {
  return [...received.values()].flatMap(({ letter }) => (samePair(voteIn(letter), pair) ? [letter.id] : []));
}

/** True if an officer may only follow their scripted part: cues remain, or the part says to rest afterwards. */
export function isBoundToScript(given: LessonPartView | null): boolean {
  const part = scriptIn(given);
  return part !== null && (part.done < part.cues.length || part.rests);
}
