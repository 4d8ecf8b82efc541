/** What is impossible in Paxos, besides what is impossible in any protocol (SPEC.md, "Impossible events"). */
import type { Unstamped } from '../../engine/game/events.ts';
import { letterOf, type MessageLog } from '../../engine/game/message-log.ts';
import {
  impossibilityOf,
  whyUnableToMove,
  unknownSeat,
  type Impossible,
  type Routing,
} from '../../engine/game/possible.ts';
import { acceptorOf, armyOf, isAcceptor, isProposer } from '../../engine/game/seats.ts';
import type { Answered, Ordered, ProtocolAct } from './events.ts';
import { isRequest, type Letter } from './letters.ts';
import { outline } from './outline.ts';

export const ROUTING: Routing = {
  outline,
  maySend: ({ kind, from, to }) => kind === 'announce' || (isProposer(from) && isAcceptor(to)),
  replies: { prepare: ['promise', 'reject'], accept: ['accepted', 'reject'], announce: [] },
};

export function paxosImpossibility(messages: MessageLog<Letter>, event: ProtocolAct): Impossible | null {
  if (event.type === 'claimed' || event.type === 'ordered') {
    if (messages.ended) return { code: 'after-end', params: {} };
    return event.type === 'claimed' ? whyUnableToMove(ROUTING, messages, event.by) : impossibleToOrder(messages, event);
  }
  const reason = impossibilityOf(ROUTING, messages, event);
  return reason ?? (event.type === 'answered' ? misnumbered(messages, event) : null);
}

function impossibleToOrder(messages: MessageLog, { army, by }: Unstamped<Ordered>): Impossible | null {
  const noSeat = unknownSeat(ROUTING, messages, acceptorOf(army)) ?? whyUnableToMove(ROUTING, messages, by);
  return noSeat ?? (armyOf(by) === army ? null : { code: 'not-own-army', params: { army, by } });
}

function misnumbered(messages: MessageLog<Letter>, { re, reply }: Unstamped<Answered>): Impossible | null {
  const request = letterOf(messages, re);
  if (reply === null || request === null || !isRequest(request)) return null;
  const { id } = reply;
  if (reply.n !== request.n) return { code: 'reply-misnumbered', params: { id, want: request.n, got: reply.n } };
  if (reply.kind !== 'accepted' || request.kind !== 'accept' || reply.value === request.value) return null;
  return { code: 'reply-misnumbered', params: { id, want: request.value, got: reply.value } };
}
