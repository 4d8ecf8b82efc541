/** The names of forts, and descriptions of a fort's events that happen in the players' seats but aren't their moves. */
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Letter } from '#shared/protocols/paxos/letters.ts';
import { fortOfLetter } from '#shared/protocols/paxos/march/events.ts';
import { isReplyToVanguard, isVanguardEvent, type FortNote } from '#shared/protocols/paxos/play/fort-game.ts';
import type { MarchRules } from '#shared/protocols/paxos/march/header.ts';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { m } from '#messages';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { cast } from './cast.ts';
import { letterLabel } from './letters.ts';
import { isVanguards } from '#shared/protocols/paxos/forts.ts';

export function fortNameInNote({ night, of, number }: FortNote): string {
  return night === 'first' && number === of ? m.march_citadel() : (m.march_fort_names().split(',')[number - 1] ?? '');
}

/** Forts have names, because "fort 4" is easily taken for ballot #4. */
export function fortName({ night, forts }: Pick<MarchRules, 'night' | 'forts'>, fort: number): string {
  return fortNameInNote({ night, of: forts, number: fort });
}

/** "Crow, fort 3 of 12". */
export const fortPositionWords = (note: FortNote): string => m.fort_place({ ...note, fort: fortNameInNote(note) });

type Find = (id: string) => Letter | null;

function letterIn(event: GameEvent, find: Find): Letter | null {
  if (event.type === 'sent') return event.letter;
  if (event.type === 'answered') return find(event.re);
  return 'letter' in event && typeof event.letter === 'string' ? find(event.letter) : null;
}

const vanguards = (seat: Seat): string => m.fort_vanguards({ seat: cast.label(seat) });

/** Null if Paxos's usual description of the event is accurate. */
export function fortEventWords(event: GameEvent, { label }: Cast, find: Find): string | null {
  if (event.type === 'ordered')
    return event.standing && event.value !== null ? m.fort_obeys({ army: event.army, value: event.value }) : null;
  const letter = letterIn(event, find);
  if (letter === null) return null;
  const isOld = isVanguards(letter.id);
  const about = {
    letter: letterLabel(letter),
    from: (isOld ? vanguards : label)(letter.from),
    to: (isVanguardEvent(event) || isReplyToVanguard(letter) ? vanguards : label)(letter.to),
  };
  if (event.type === 'captured' && event.byRed && fortOfLetter(letter.id)) return m.fort_ambushed(about);
  if (!isOld && !isReplyToVanguard(letter)) return null;
  switch (event.type) {
    case 'sent':
      return m.watch_sent({ ...about, who: about.from });
    case 'answered':
      return event.reply && m.watch_answered({ ...about, who: about.to, reply: letterLabel(event.reply) });
    case 'delivered':
      return m.watch_delivered(about);
    case 'captured':
      return (isOld ? m.watch_captured : m.fort_too_late)(about);
    default:
      return m.fort_on_road(about);
  }
}
