/** Turns a player's command into acts. Letters get addresses and ids, and changes are merged into the notebook. */
import { isBlocked } from '#shared/engine/game/header.ts';
import { isDelivered, letterOf } from '#shared/engine/game/message-log.ts';
import type { Refusal } from '#shared/engine/game/refusal.ts';
import { armyOf, isAcceptor, isProposer, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { nextLetterChance } from '#shared/engine/game/state.ts';
import { replyFits, toReply } from '../answer.ts';
import type { SentLetter } from '../events.ts';
import { samePair } from '../letters.ts';
import { findingsOnAct, generalIn } from '../referee.ts';
import { ruleCauseOf } from '../rules.ts';
import { applyNotebookChange, type PlayerCommand } from './commands.ts';
import type { Act } from './events.ts';
import type { GameHeader } from './header.ts';
import { exceededNumberLimit } from './known-numbers.ts';
import { RECORD } from './record.ts';
import type { GameState } from './state.ts';

export function mayMove({ letters }: GameHeader, seat: Seat, type: string): boolean {
  // A game with only announcements allows no proposals or claims.
  if (['prepare', 'accept', 'claim'].includes(type)) return isProposer(seat) && letters !== 'announcements';
  return type === 'answer' || type === 'write' ? isAcceptor(seat) : type === 'announce' || type === 'order';
}

/** A move that is possible but breaks a rule is allowed, except at the guided level. */
export function decideMove(state: GameState, command: PlayerCommand, seat: Seat): readonly Act[] | Refusal {
  const acts = actOf(state, command, seat);
  if ('code' in acts) return acts;
  for (const act of acts) {
    const reason = reasonAgainst(state, act);
    if (reason !== null) return reason;
  }
  return acts;
}

/** The same checks as for a record that comes from outside. */
function reasonAgainst(state: GameState, act: Act): Refusal | null {
  const { referee, header } = state;
  const most = exceededNumberLimit(state, act);
  const tooHigh: Refusal | null = most === null ? null : { code: 'number-too-high', params: { most } };
  const reason = RECORD.faultInEvent(referee.messages, act) ?? tooHigh;
  if (reason !== null || header.level !== 'guided') return reason;
  // Don't block an act that follows a notebook erased by rain. Do block one that follows a promise the general raised unasked.
  const wrong = findingsOnAct(referee, act).find(
    ({ rule, severity, root }) =>
      isBlocked(header.level, { severity, certain: ruleCauseOf(rule) !== 'hidden' }) && (root || hasRaised(state, act)),
  );
  return wrong ? { code: 'blocked', params: { rule: wrong.rule } } : null;
}

/** The general's notebook has lost nothing, and differs from its duty only by a higher promise (D1). */
function hasRaised({ referee }: GameState, act: Act): boolean {
  if (act.type !== 'answered' && act.type !== 'wrote') return false;
  const { notebook, acceptor } = generalIn(referee, act.by);
  return notebook.promised > acceptor.promised && samePair(notebook.accepted, acceptor.accepted);
}

/** The role and seat have been checked: an officer's commands come with an officer's seat. */
function actOf(state: GameState, command: PlayerCommand, seat: Seat): readonly Act[] | Refusal {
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
    const { id } = nextLetterChance(state, { from, to: addressee });
    return { type: 'sent', letter: letterFor(command, id, from, addressee) };
  });
}

/** One literal for each kind takes less memory than spreading. A game keeps all of its letters. */
function letterFor(command: SendCommand, id: string, from: Seat, to: Seat): SentLetter {
  const officer = from as Proposer;
  const general = to as Acceptor;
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
  if (state.referee.messages.burnt.has(re)) return { code: 'letter-unknown', params: { id: re } };
  const letter = letterOf(state.referee.messages, re);
  const notebook = applyNotebookChange(generalIn(state.referee, by).notebook, entry);
  if (reply === null) return [{ type: 'answered', by, re, notebook, reply: null }];
  if (letter === null) return { code: 'letter-unknown', params: { id: re } };
  if (letter.to !== by) return { code: 'not-addressee', params: { id: re, to: letter.to, by } };
  // Check delivery before `replyFits`. Otherwise the refusal would reveal that such a letter is under way.
  if (!isDelivered(state.referee.messages, re)) return { code: 'not-delivered', params: { id: re } };
  if (!replyFits(reply, letter)) {
    return { code: 'reply-unfit', params: { kind: reply.kind, answers: letter.kind } };
  }
  const { id } = nextLetterChance(state, { from: by, to: letter.from });
  return [{ type: 'answered', by, re, notebook, reply: toReply(reply, letter, id) }];
}

function write(
  { referee }: GameState,
  { entry }: Extract<PlayerCommand, { type: 'write' }>,
  by: Acceptor,
): readonly Act[] {
  return [{ type: 'wrote', by, notebook: applyNotebookChange(generalIn(referee, by).notebook, entry) }];
}

function claim(
  { referee }: GameState,
  { n, value, evidence }: Extract<PlayerCommand, { type: 'claim' }>,
  by: Proposer,
): readonly Act[] | Refusal {
  const missing = evidence.find((id) => {
    return (
      referee.messages.burnt.has(id) || !isDelivered(referee.messages, id) || letterOf(referee.messages, id)?.to !== by
    );
  });
  if (missing !== undefined) return { code: 'evidence-not-held', params: { id: missing } };
  return [{ type: 'claimed', by, n, value, evidence: [...evidence] }];
}
