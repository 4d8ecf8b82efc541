/** Turns a player's command into acts. Letters get addresses and ids, and changes are merged into the notebook. */
import { fits, toReply } from '../answer.ts';
import type { Answered, Claimed, Ordered, Sent, SentLetter, Unstamped, Wrote } from '../events.ts';
import { generalIn } from '../referee.ts';
import { armyOf, type Acceptor, type Proposer, type Seat } from '../../game/seats.ts';
import { isDelivered, letterOf } from '../../game/message-log.ts';
import type { PlayerCommand } from './commands.ts';
import { enter } from './apply-entry.ts';
import type { Refusal } from '../../game/refusal.ts';
import { chanceOfNext, type GameState } from './state.ts';

export type Act = Unstamped<Sent | Answered | Wrote | Claimed | Ordered>;

/** The role and seat have been checked: an officer's commands come with an officer's seat. */
export function actOf(state: GameState, command: PlayerCommand, seat: Seat): readonly Act[] | Refusal {
  switch (command.type) {
    case 'prepare':
    case 'accept':
    case 'announce':
      return send(state, command, seat);
    case 'answer':
      return answer(state, command, seat as Acceptor);
    case 'write':
      return write(state, command, seat as Acceptor);
    case 'claim':
      return claim(state, command, seat as Proposer);
    case 'order':
      return [{ type: 'ordered', army: armyOf(seat), by: seat, value: command.value }];
  }
}

type SendCommand = Extract<PlayerCommand, { to: unknown }>;

function send(state: GameState, command: SendCommand, from: Seat): readonly Act[] | Refusal {
  const { to } = command;
  if (to.length === 0 || new Set(to).size < to.length) return { code: 'bad-addressees', params: {} };
  return to.map((addressee): Act => {
    const { id } = chanceOfNext(state, { from, to: addressee });
    return { type: 'sent', letter: letterFor(command, id, from, addressee) };
  });
}

/** One literal for each kind takes less memory than spreading. A game keeps all of its letters. */
function letterFor(command: SendCommand, id: string, from: Seat, to: Seat): SentLetter {
  const [officer, general] = [from as Proposer, to as Acceptor];
  switch (command.type) {
    case 'prepare':
      return { id, from: officer, to: general, kind: 'prepare', n: command.n };
    case 'accept':
      return { id, from: officer, to: general, kind: 'accept', n: command.n, value: command.value };
    case 'announce':
      return { id, from, to, kind: 'announce', value: command.value };
  }
}

function answer(
  state: GameState,
  { re, entry, reply }: Extract<PlayerCommand, { type: 'answer' }>,
  by: Acceptor,
): readonly Act[] | Refusal {
  if (state.burnt.has(re)) return { code: 'letter-unknown', params: { id: re } };
  const letter = letterOf(state.referee.messages, re);
  const notebook = enter(generalIn(state.referee, by).notebook, entry);
  if (reply === null) return [{ type: 'answered', by, re, notebook, reply: null }];
  if (letter === null) return { code: 'letter-unknown', params: { id: re } };
  if (letter.to !== by) return { code: 'not-addressee', params: { id: re, to: letter.to, by } };
  // Check delivery before `fits`. Otherwise the refusal would reveal that such a letter is under way.
  if (!isDelivered(state.referee.messages, re)) return { code: 'not-delivered', params: { id: re } };
  if (!fits(reply, letter)) {
    return { code: 'reply-unfit', params: { kind: reply.kind, answers: letter.kind } };
  }
  const { id } = chanceOfNext(state, { from: by, to: letter.from });
  return [{ type: 'answered', by, re, notebook, reply: toReply(reply, letter, id) }];
}

function write(
  { referee }: GameState,
  { entry }: Extract<PlayerCommand, { type: 'write' }>,
  by: Acceptor,
): readonly Act[] {
  return [{ type: 'wrote', by, notebook: enter(generalIn(referee, by).notebook, entry) }];
}

function claim(
  { referee, burnt }: GameState,
  { n, value, evidence }: Extract<PlayerCommand, { type: 'claim' }>,
  by: Proposer,
): readonly Act[] | Refusal {
  const missing = evidence.find((id) => {
    return burnt.has(id) || !isDelivered(referee.messages, id) || letterOf(referee.messages, id)?.to !== by;
  });
  if (missing !== undefined) return { code: 'evidence-not-held', params: { id: missing } };
  return [{ type: 'claimed', by, n, value, evidence: [...evidence] }];
}
