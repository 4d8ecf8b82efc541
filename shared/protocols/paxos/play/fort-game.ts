/** What sets a fort's game apart from other games of Paxos, for the code that displays or explains it. */
import { isObject, isPositive } from '#shared/engine/game/record-validation.ts';
import type { MoveRef } from '#shared/engine/replay/account.ts';
import type { GameEvent } from './events.ts';
import type { Letter } from '../letters.ts';
import { isVanguards, MAX_FORTS, NIGHTS } from '../forts.ts';

/** In a fort's header, as `fort`. The judge ignores it. */
export interface FortNote {
  readonly number: number;
  readonly of: number;
  readonly night: (typeof NIGHTS)[number];
}

/** Its `seq` counts that fort's events. */
export interface FortMove extends MoveRef {
  readonly fort: number;
}

export const isLongLetterPage = (letter: Letter): boolean => 'envelope' in letter;

export const fortNote = (
  { forts, night }: Pick<FortNote, 'night'> & { readonly forts: number },
  number: number,
): FortNote => ({ number, of: forts, night });

/** The header's fort note, or null for any other game. It is validated here, because the record's reader doesn't check it. */
export function readFortNote(header: object): FortNote | null {
  if (!('fort' in header) || !isObject(header.fort)) return null;
  const { number, of, night: named } = header.fort;
  const night = NIGHTS.find((one) => one === named);
  return night && isPositive(number) && isPositive(of) && number <= of && of <= MAX_FORTS
    ? { number, of, night }
    : null;
}

/** Whether the event is the vanguard's. It goes by the letter's id, as players' logs and forks lack the first `seated`. */
export function isVanguardEvent(event: GameEvent): boolean {
  const letter = event.type === 'answered' ? event.reply : 'letter' in event ? event.letter : null;
  const id: unknown = typeof letter === 'string' ? letter : letter?.id;
  return event.at === 0 && event.type !== 'diverted' && typeof id === 'string' && isVanguards(id);
}

/** Whether this is a reply to the vanguard's late letter. It reaches nobody, but that is no loss to tonight's officers. */
export const isReplyToVanguard = (letter: Letter): boolean => 're' in letter && isVanguards(letter.re);

/** The seq of the vanguard's last event, or 0 if it was never here. */
export const lastVanguardSeq = (events: readonly GameEvent[]): number => events.findLast(isVanguardEvent)?.seq ?? 0;
