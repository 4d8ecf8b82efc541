/** Converts a seat's scripted part in a lesson to player commands. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import type { Cue } from '../../../shared/paxos/play/script.ts';
import { matches } from '../../../shared/game/network.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { samePair, type Letter, type Pair } from '../../../shared/paxos/letters.ts';
import type { PartView } from '../../../shared/room/hosting.ts';

/** The next cue of a part; null when all cues are done. */
export function cueOf({ cues, done }: PartView): Cue | null {
  return (cues[done] as Cue | undefined) ?? null;
}

/** The act that the part asks for now; null while it asks for none. */
export function actOf(part: PartView, view: PlayerView): PlayerCommand | null {
  const cue = part.due ? cueOf(part) : null;
  if (cue === null) return null;
  const action = cue.do;
  switch (action.type) {
    case 'claim':
      return { type: 'claim', n: action.n, value: action.value, evidence: proofOf(view, action) };
    case 'answer': {
      const asked = [...view.received.values()].find(
        ({ letter, answered }) => !answered && matches(action.letter, letter),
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
  const says = (letter: Letter): boolean =>
    letter.kind === 'accepted' ? samePair(letter, pair) : letter.kind === 'promise' && samePair(letter.accepted, pair);
  return [...received.values()].flatMap(({ letter }) => (says(letter) ? [letter.id] : []));
}

/** True if an officer may only follow the part: cues remain, or the part says to rest afterwards. */
export function isBound(part: PartView): boolean {
  return cueOf(part) !== null || part.rests;
}
