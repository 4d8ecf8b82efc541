import type { Letter } from '#shared/engine/game/message-log.ts';
import type { SignalKind, SignalLetter } from '#shared/protocols/paxos/march/events.ts';
import { m } from '#messages';
import { defineWords } from '#client/ui/words/protocol-words.ts';
import paxos from '../words/words.ts';
import { castOfMarch } from './cast.ts';

export const signalWords = (say: SignalKind): string =>
  ({ mine: m.march_say_mine, help: m.march_say_help, take: m.march_say_take, unproven: m.march_say_unproven })[say]();

const signalIn = (letter: Letter): string | null =>
  letter.kind === 'signal' ? signalWords((letter as SignalLetter).say) : null;

export default defineWords({
  ...paxos,
  cast: castOfMarch,
  letter: (letter) => signalIn(letter) ?? paxos.letter(letter),
  face: (letter) => (letter.kind === 'signal' ? { title: signalIn(letter) ?? '' } : paxos.face(letter)),
  kind: (letter) => signalIn(letter) ?? paxos.kind(letter),
});
