/** The march's short texts. Each call reads the current language, so callers redraw. */
import type { Letter } from '../../../shared/game/message-log.ts';
import type { Say, SignalLetter } from '../../../shared/paxos/march/events.ts';
import type { MarchRules } from '../../../shared/paxos/march/header.ts';
import { m } from '../../i18n/generated/messages.js';
import { defineWords } from '../../words/protocol-words.ts';
import paxos from '../words/words.ts';
import { cast } from './cast.ts';
import type { FortNote } from '../../../shared/paxos/march/fort-game.ts';

/** Forts have names, because "fort 4" is easily taken for ballot #4. */
export function fortName({ night, forts }: Pick<MarchRules, 'night' | 'forts'>, fort: number): string {
  return night === 'first' && fort === forts ? m.march_citadel() : (m.march_fort_names().split(',')[fort - 1] ?? '');
}

export const noteName = ({ night, of, number }: FortNote): string => fortName({ night, forts: of }, number);

/** "Crow, fort 3 of 12". */
export const fortPlace = (note: FortNote): string => m.fort_place({ ...note, fort: noteName(note) });

export const sayWords = (say: Say): string =>
  ({ mine: m.march_say_mine, help: m.march_say_help, take: m.march_say_take })[say]();

const signalIn = (letter: Letter): string | null =>
  letter.kind === 'signal' ? sayWords((letter as SignalLetter).say) : null;

export default defineWords({
  ...paxos,
  cast,
  letter: (letter) => signalIn(letter) ?? paxos.letter(letter),
  face: (letter) => (letter.kind === 'signal' ? { title: signalIn(letter) ?? '' } : paxos.face(letter)),
  kind: (letter) => signalIn(letter) ?? paxos.kind(letter),
});
