/** A short random game that sets up a question. The referee checks every move, and any finding is a bug. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { textbookAnswer, toReply } from '../answer.ts';
import type { ProtocolAct } from '../events.ts';
import type { Letter, Reply, Request } from '../letters.ts';
import { paxosImpossibility } from '../possible.ts';
import { advance, findingsOnAct, generalIn, newReferee, type Referee } from '../referee.ts';
import {
  acceptorOf,
  armiesOf,
  armyOf,
  isAcceptor,
  proposerOf,
  type Proposer,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { TIMES, type PaxosSeatPosition } from './question.ts';

export class QuestionGame {
  readonly referee: Referee;
  readonly armies: number;
  readonly quorum: number;
  readonly seat: Seat;
  /** The seat's army. */
  readonly home: number;
  /** All armies in random order. If the seat is a general, its army comes first. */
  readonly generals: readonly number[];
  readonly times: readonly [string, string, string];
  readonly #dice: Dice;
  /** The least count of unused numbers before each round. A hidden round can then exploit any unsafe answer. */
  readonly #gap: number;
  readonly #seen: Letter[] = [];
  #highest = 0;
  #seq = 0;

  /** `version`: that of the generator, if it matters to the form. */
  constructor(dice: Dice, role: 'general' | 'officer', { armies = dice.pick([3, 3, 5]), version = 1 } = {}) {
    this.#dice = dice;
    this.#gap = version === 1 ? 0 : 1;
    this.referee = newReferee({ armies, acceptRule: 'textbook', tent: 'separate' });
    this.armies = armies;
    this.quorum = this.referee.quorum;
    this.generals = dice.shuffled(armiesOf(armies));
    this.home = role === 'general' ? this.general(0) : dice.pick(this.generals);
    this.seat = role === 'general' ? acceptorOf(this.home) : proposerOf(this.home);
    this.times = dice.shuffled(TIMES).slice(0, 3) as [string, string, string];
  }

  general(index: number): number {
    return this.generals.at(index) ?? 1;
  }

  /** The first quorum of `generals`. It includes the seat, if that is a general. */
  get front(): readonly number[] {
    return this.generals.slice(0, this.quorum);
  }

  /** The last quorum of `generals`. It shares one general with `front`. */
  get back(): readonly number[] {
    return this.generals.slice(-this.quorum);
  }

  /** The next number of this army's officer. By default, the officer is neither the seat nor the previous one. */
  nextNumber(army?: number): number {
    const taken = [this.seat, this.ownerOf(this.#highest)];
    const officer = proposerOf(army ?? this.#dice.pick(this.generals.filter((i) => !taken.includes(proposerOf(i)))));
    this.#highest += this.#gap;
    do this.#highest += 1;
    while (this.ownerOf(this.#highest) !== officer);
    return this.#highest;
  }

  ownerOf(n: number): Proposer {
    return proposerOf(((n - 1) % this.armies) + 1);
  }

  /** A prepare (`value` is null) or an accept from the number's owner. It is not sent. */
  request(n: number, value: string | null, army: number): Request {
    const address = { from: this.ownerOf(n), to: acceptorOf(army), n };
    return value === null
      ? { id: `prepare-${n}-${army}`, kind: 'prepare', ...address }
      : { id: `accept-${n}-${army}`, kind: 'accept', ...address, value };
  }

  broadcast(n: number, value: string | null): void {
    for (const army of armiesOf(this.armies)) {
      const letter = this.request(n, value, army);
      if (this.referee.messages.letters.has(letter.id)) return;
      this.#play({ type: 'sent', letter });
      if (letter.from === this.seat) this.#seen.push(letter);
    }
  }

  deliver(letter: Letter): void {
    this.#play({ type: 'delivered', letter: letter.id });
    if (letter.to === this.seat) this.#seen.push(letter);
  }

  /** A request reaches one general, who has not answered yet. */
  arrive(n: number, value: string | null, army: number): Request {
    const request = this.request(n, value, army);
    this.broadcast(n, value);
    this.deliver(request);
    return request;
  }

  /** A request reaches one general, who answers. The reply is not delivered yet. */
  answer(n: number, value: string | null, army: number): Reply {
    const request = this.arrive(n, value, army);
    const { notebook, reply: draft } = textbookAnswer(generalIn(this.referee, request.to).acceptor, request);
    if (draft === null) throw new Error('a dutiful general always replies');
    const reply = toReply(draft, request, `re-${request.id}`);
    this.#play({ type: 'answered', by: request.to, re: request.id, notebook, reply });
    if (reply.from === this.seat) this.#seen.push(reply);
    return reply;
  }

  /** A request reaches these generals, and their replies reach the officer. */
  exchange(n: number, value: string | null, armies: readonly number[]): void {
    this.broadcast(n, value);
    for (const army of armies) this.deliver(this.answer(n, value, army));
  }

  ballot(n: number, value: string, promisers: readonly number[], voters: readonly number[]): void {
    this.exchange(n, null, promisers);
    this.exchange(n, value, voters);
  }

  position(): PaxosSeatPosition {
    const { armies, seat } = this;
    const votes = isAcceptor(seat)
      ? [...generalIn(this.referee, seat).acceptor.votes].flatMap(([n, values]) =>
          [...values].map((value) => ({ n, value })),
        )
      : null;
    return { armies, seat, letters: [...this.#seen], votes, notebook: null };
  }

  /** A general's notebook, and the request that it has to answer, if any. */
  notebookPosition(request?: Request): PaxosSeatPosition {
    const { notebook } = generalIn(this.referee, acceptorOf(armyOf(this.seat)));
    return { ...this.position(), letters: request === undefined ? [] : [request], notebook };
  }

  #play(act: ProtocolAct): void {
    const fault = paxosImpossibility(this.referee.messages, act)?.code ?? findingsOnAct(this.referee, act)[0]?.rule;
    if (fault !== undefined) throw new Error(`a question's game is not rule-abiding: ${fault}`);
    this.#seq += 1;
    advance(this.referee, { ...act, seq: this.#seq, at: 0 });
  }
}
