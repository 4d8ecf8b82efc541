import type { Seat } from '#shared/engine/game/seats.ts';
import { m } from '#messages';
import type { BoardFlight } from '../../ui/board/layout.ts';
import { fromToWords } from '../../ui/words/named-cast.ts';
import type { Cast, LetterFace } from '../../ui/words/protocol-words.ts';

export interface MessengerInFlight extends BoardFlight {
  readonly letter: string;
  readonly copy: number;
  readonly held: boolean;
  /** The seconds after which its hold ends by itself. */
  readonly heldFor?: number | undefined;
  readonly slowed: boolean;
  /** Without a face, the letter is sealed. */
  readonly face?: LetterFace;
  /** The valley is going to capture it. */
  readonly doomed?: boolean;
}

/** What is going on in the valley. */
export interface Traffic {
  readonly messengers: readonly MessengerInFlight[];
  /** The letters' faces can be read, as they can by a host. */
  readonly isOpen: boolean;
  /** What became of a messenger that has gone. */
  readonly wasCaptured: (key: string) => boolean;
  /** The seats that are down, each with the game time of its raid. */
  readonly raided: ReadonlyMap<Seat, number>;
  /** Game time. */
  readonly now: number;
}

/** "prepare #1, officer 1 to general 2, copy 2". */
export function messengerWords({ face, copy, ...way }: MessengerInFlight, cast: Cast): string {
  const parts = [
    face && `${face.title} ${face.detail ?? ''}`,
    fromToWords(way, cast),
    copy > 1 && m.watch_copy({ copy }),
  ];
  return parts.filter(Boolean).join(m.list_comma());
}
