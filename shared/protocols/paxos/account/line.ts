/** Continues a record by correct moves, one exchange of letters at a time. */
import { armiesOf, armyOf, proposerOf, type Acceptor, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { textbookAnswer, toReply } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import { review } from '../judge/review.ts';
import { believedTime } from '../knowledge.ts';
import type { Letter, Request } from '../letters.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { advance, generalIn, knowledgeOf, type Referee } from '../referee.ts';

/** A record that is being continued. */
export interface Line {
  readonly events: SessionRecord['events'][number][];
  readonly referee: Referee;
}

export function lineFrom({ header, events }: SessionRecord): Line {
  return { events: [...events], referee: review(header, events.filter(isProtocolEvent)).referee };
}

export function play({ events, referee }: Line, act: ProtocolAct): void {
  const { seq = 0, at = 0 } = events.at(-1) ?? {};
  const event = { seq: seq + 1, at, ...act };
  events.push(event);
  advance(referee, event);
}

export const nextId = ({ events, referee }: Line): string => `side-${events.length}-${referee.messages.letters.size}`;

export function deliver(line: Line, { id }: Letter): void {
  if (line.referee.messages.undelivered.has(id)) play(line, { type: 'delivered', letter: id });
}

export const beliefOf = ({ referee }: Line, seat: Seat): string | null => believedTime(knowledgeOf(referee, seat));

/** The last such letter that has arrived or still can, and has no answer yet. */
function findLetter({ events, referee }: Line, isWanted: (letter: Letter) => boolean): Letter | undefined {
  const { letters, undelivered } = referee.messages;
  const isSpent = (id: string): boolean =>
    events
      .filter(isProtocolEvent)
      .some((one) =>
        one.type === 'captured' ? one.letter === id && undelivered.has(id) : one.type === 'answered' && one.re === id,
      );
  return [...letters.values()].findLast((letter) => isWanted(letter) && !isSpent(letter.id));
}

/** A general's reply to a prepare, or with a `value` to an accept. Only letters that don't exist yet are written. */
export function replyTo(line: Line, from: Proposer, to: Acceptor, n: number, value?: string): Letter | null {
  const fresh: Request = {
    id: nextId(line),
    from,
    to,
    n,
    ...(value === undefined ? { kind: 'prepare' } : { kind: 'accept', value }),
  };
  const find = (kind: Letter['kind'], sender: Seat, addressee: Seat): Letter | undefined =>
    findLetter(line, (one) => {
      const isSame = 'n' in one && one.n === n && (!('value' in one) || one.value === value);
      return isSame && one.kind === kind && one.from === sender && one.to === addressee;
    });
  const given = find(value === undefined ? 'promise' : 'accepted', to, from);
  if (given !== undefined) return given;
  const request = (find(fresh.kind, from, to) as Request | undefined) ?? fresh;
  if (request === fresh) play(line, { type: 'sent', letter: fresh });
  deliver(line, request);
  const answer = textbookAnswer(generalIn(line.referee, to).acceptor, request);
  const reply = answer.reply && toReply(answer.reply, request, nextId(line));
  play(line, { type: 'answered', by: to, re: request.id, notebook: answer.notebook, reply });
  return reply;
}

export function collect(line: Line, officer: Proposer, generals: readonly Acceptor[], n: number, value?: string): void {
  for (const general of generals) {
    const reply = replyTo(line, officer, general, n, value);
    if (reply !== null) deliver(line, reply);
  }
}

export function announce(line: Line, from: Seat, to: Seat, value: string): void {
  const fresh = { id: nextId(line), kind: 'announce', from, to, value } as const;
  const sent = findLetter(line, (one) => one.kind === 'announce' && one.to === to && one.value === value);
  if (sent === undefined) play(line, { type: 'sent', letter: fresh });
  deliver(line, sent ?? fresh);
}

/** `other` announces its time to the remaining armies, and each army then orders the time that it believes. */
export function giveOrders(line: Line, lone: Seat, other: Seat): void {
  const { settings, orders } = line.referee;
  const value = beliefOf(line, other);
  for (const army of armiesOf(settings.armies).filter((one) => !orders.has(one))) {
    const by = [lone, other].find((seat) => armyOf(seat) === army) ?? proposerOf(army);
    if (value !== null && beliefOf(line, by) === null) announce(line, other, by, value);
    play(line, { type: 'ordered', army, by, value: beliefOf(line, by) });
  }
  play(line, { type: 'ended' });
}
