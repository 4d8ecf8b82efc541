/** A short random game that sets up a question. The referee checks every move, and any finding is a bug. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { acceptorsOf, type Seat } from '#shared/engine/game/seats.ts';
import type { ProtocolAct } from '../events.ts';
import {
  decisionIn,
  STATE_OF,
  type Decision,
  type Letter,
  type NotebookState,
  type Reply,
  type ReplyKind,
  type SentKind,
  type SentLetter,
} from '../letters.ts';
import { OFFICER } from '../outline.ts';
import { RECORD } from '../record.ts';
import { advance, newReferee, seatIn, type Referee } from '../referee.ts';
import { findingOn, type Effect } from '../rules.ts';
import type { HistoryEntry, TwoPhaseSeatPosition } from './question.ts';

export class QuestionGame {
  readonly referee: Referee;
  readonly armies: number;
  readonly seat: Seat;
  /** All generals, in random order. */
  readonly generals: readonly Seat[];
  /** `generals` without `seat`. */
  readonly others: readonly [Seat, Seat, ...Seat[]];
  readonly #history: HistoryEntry[] = [];
  /** The officer's latest letter to each general. */
  readonly #orders = new Map<Seat, SentLetter>();
  #seq = 0;

  /** The officer has sent `prepare` to every general, and nothing has arrived yet. */
  constructor(dice: Dice, role: 'general' | 'officer', armies: number = dice.pick([3, 3, 4])) {
    this.referee = newReferee({ armies });
    this.armies = armies;
    this.generals = dice.shuffled(acceptorsOf(armies));
    this.seat = role === 'general' ? dice.pick(this.generals) : OFFICER;
    this.others = this.generals.filter((general) => general !== this.seat) as [Seat, Seat];
    this.broadcast('prepare');
  }

  broadcast(kind: SentKind): void {
    for (const general of acceptorsOf(this.armies)) this.#orders.set(general, this.#send(OFFICER, general, kind));
  }

  deliver(letter: Letter): void {
    this.#play({ type: 'delivered', letter: letter.id });
    if (letter.to === this.seat) this.#history.push({ type: 'received', kind: letter.kind, from: letter.from });
  }

  /** The officer's latest letter reaches a general, who does nothing yet. */
  arrive(general: Seat): SentLetter {
    const letter = this.#orders.get(general) as SentLetter;
    this.deliver(letter);
    return letter;
  }

  /** A general votes. The vote is not delivered yet. */
  vote(general: Seat, kind: 'yes' | 'no' = 'yes'): Reply {
    return this.#answer(this.arrive(general), kind === 'yes' ? 'prepared' : 'aborted', kind);
  }

  /** These generals vote yes, and the officer gets their votes. */
  collect(generals: readonly Seat[]): readonly Reply[] {
    const votes = generals.map((general) => this.vote(general));
    for (const vote of votes) this.deliver(vote);
    return votes;
  }

  write(by: Seat, decision: Decision): void {
    this.#play({ type: 'wrote', by, notebook: { state: STATE_OF[decision] } });
  }

  /** The officer decides and tells everyone. These generals get the letter, and write the decision down. */
  decide(decision: Decision, told: readonly Seat[] = []): void {
    this.write(OFFICER, decision);
    this.broadcast(decision);
    for (const general of told) {
      this.arrive(general);
      this.write(general, decision);
    }
  }

  askedBy(general: Seat): void {
    this.deliver(this.#send(general, this.seat, 'ask'));
  }

  /** The seat asks everyone else, and only these generals' answers come back. */
  askAround(answering: readonly Seat[]): void {
    const asked = [OFFICER, ...acceptorsOf(this.armies)] as const;
    const letters = asked.filter((to) => to !== this.seat).map((to) => this.#send(this.seat, to, 'ask'));
    for (const letter of letters.filter(({ to }) => answering.includes(to))) {
      const { state } = seatIn(this.referee, letter.to).notebook;
      const after = state === 'working' ? 'aborted' : state;
      this.deliver(letter);
      this.deliver(this.#answer(letter, after, decisionIn(after) ?? 'unsure'));
    }
  }

  raid(): void {
    this.#play({ type: 'crashed', seat: this.seat });
    this.#play({ type: 'recovered', seat: this.seat });
    this.#history.push({ type: 'raid' });
  }

  /** These camps fall for good. */
  fall(seats: readonly Seat[]): void {
    for (const seat of seats) this.#play({ type: 'crashed', seat });
  }

  allows(effect: Effect): boolean {
    return findingOn(seatIn(this.referee, this.seat), effect, this.armies) === null;
  }

  position(): TwoPhaseSeatPosition {
    const { armies, seat, referee } = this;
    const down = [...referee.seats.keys()].filter((one) => referee.messages.down.has(one));
    return { armies, seat, history: [...this.#history], notebook: seatIn(referee, seat).notebook.state, down };
  }

  #send(from: Seat, to: Seat, kind: SentKind): SentLetter {
    const letter = { id: `L${this.#seq}`, from, to, kind };
    this.#play({ type: 'sent', letter });
    this.#noteSent(letter);
    return letter;
  }

  #answer({ id: re, from, to: by }: Letter, state: NotebookState, kind: ReplyKind): Reply {
    const reply = { id: `L${this.#seq}`, from: by, to: from, kind, re };
    this.#play({ type: 'answered', by, re, notebook: { state }, reply });
    this.#noteSent(reply);
    return reply;
  }

  /** The same letter sent to several seats is one entry. */
  #noteSent({ from, to, kind }: Letter): void {
    if (from !== this.seat) return;
    const last = this.#history.at(-1);
    const earlier = last?.type === 'sent' && last.kind === kind ? last.to : [];
    if (earlier.length > 0) this.#history.pop();
    this.#history.push({ type: 'sent', kind, to: [...earlier, to] });
  }

  #play(act: ProtocolAct): void {
    this.#seq += 1;
    const fault =
      RECORD.faultInEvent(this.referee.messages, act)?.code ??
      advance(this.referee, { ...act, seq: this.#seq, at: 0 })?.rule;
    if (fault !== undefined) throw new Error(`a question's game is not rule-abiding: ${fault}`);
  }
}
