/** Caps a player's ballot numbers a little above the highest that it knows, so others can always outbid. */
import { highestNumberIn } from '../letters.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import type { Notebook } from '../notebook.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { Act, GameEvent } from './events.ts';
import type { GameState } from './state.ts';

export const MAX_NUMBER_JUMP = 100;

function highestWritten(act: Act): number {
  switch (act.type) {
    case 'sent':
      return highestNumberIn(act.letter);
    case 'answered':
      return Math.max(highestNoted(act.notebook), act.reply === null ? 0 : highestNumberIn(act.reply));
    case 'wrote':
      return highestNoted(act.notebook);
    case 'claimed':
      return act.n;
    case 'ordered':
      return 0;
  }
}

const highestNoted = ({ promised, accepted }: Notebook): number => Math.max(promised, accepted?.n ?? 0);
const writerOf = (act: Act): Seat => (act.type === 'sent' ? act.letter.from : act.by);

/** Returns the player's limit if the act writes a higher number. Otherwise returns null. */
export function exceededNumberLimit({ known, header }: Pick<GameState, 'known' | 'header'>, act: Act): number | null {
  const by = writerOf(act);
  const most = Math.max(known.get(by) ?? 0, header.stage?.[by]?.used ?? 0) + MAX_NUMBER_JUMP;
  return highestWritten(act) > most ? most : null;
}

/** A player knows the numbers that it writes, and those in the letters that reach it. */
export function noteKnownNumbers({ known, referee }: GameState, event: GameEvent): void {
  switch (event.type) {
    case 'sent':
    case 'answered':
    case 'wrote':
    case 'claimed':
      note(known, writerOf(event), highestWritten(event));
      return;
    case 'delivered': {
      const letter = letterOf(referee.messages, event.letter);
      if (letter !== null) note(known, letter.to, highestNumberIn(letter));
      return;
    }
    default:
  }
}

function note(known: Map<Seat, number>, who: Seat, n: number): void {
  if (n > (known.get(who) ?? 0)) known.set(who, n);
}
