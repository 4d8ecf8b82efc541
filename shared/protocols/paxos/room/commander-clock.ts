/**
 * Times a commander's turn in a match (ADR 62). The clock runs until a majority of the armies attacks at the chosen time. It
 * leaves out the delays that the defenders cause themselves, and notes the first rule that one of them breaks. All times
 * are milliseconds of game time.
 */
import { redMoveIn } from '#shared/engine/game/commands.ts';
import { haveArmiesWon } from '../judge/battle.ts';
import { personSeated } from '#shared/engine/game/events.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import { armyOf, isProposer, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import type { TurnResult } from '#shared/engine/room/match.ts';
import { isRequest, type Letter, type Request } from '../letters.ts';
import { letterSentBy, type GameEvent } from '../play/events.ts';
import { FRIEND } from '../play/patience.ts';
import { isProtocolEvent } from '../play/record.ts';
import type { GameState } from '../play/state.ts';
import { advance, findingsOnAct, knowledgeOf, newReferee, officerIn, type Referee } from '../referee.ts';
import { ruleCauseOf } from '../rules.ts';

/** A person may take this long over each move. */
export const FAIR_MS = 8000;
/** Defenders who waste this much of a game that reaches its deadline have run down the clock. */
export const STALL_MS = 25_000;

/** An officer's latest prepare or proposal, with its resends. */
interface Phase extends Pick<Request, 'kind' | 'n'> {
  readonly at: number;
  readonly asked: Set<Seat>;
  /** The generals who have the request, and haven't replied. */
  readonly owing: Set<Seat>;
  readonly replied: Set<Seat>;
  /** The red army has moved since it began, or a general has refused it. */
  isDisturbed: boolean;
}

interface Delay {
  readonly by: Seat;
  readonly from: number;
  readonly to: number;
}

/** The total length of these delays. Time that several share counts once. */
function lengthOf(delays: readonly Delay[]): number {
  let total = 0;
  let reached = 0;
  for (const { from, to } of delays.toSorted((a, b) => a.from - b.from)) {
    total += Math.max(0, to - Math.max(from, reached));
    reached = Math.max(reached, to);
  }
  return total;
}

export class CommanderClock {
  readonly #state: GameState;
  /** The game's referee has already seen an event when the clock gets it, so findings need one that is a step behind. */
  readonly #referee: Referee;
  readonly #people = new Set<Seat>();
  readonly #phases = new Map<Proposer, Phase>();
  /** The armies to which each seat has announced a time. */
  readonly #announced = new Map<Seat, Set<number>>();
  /** What the armies are waiting for each person to do, and when that becomes late. */
  readonly #duties = new Map<Seat, { readonly name: string; readonly lateAt: number }>();
  readonly #delays: Delay[] = [];
  #ruleBreaker: Seat | null = null;
  /** When the armies won or a rule was broken, and how many moves the commander had spent by then. */
  #stop: { readonly at: number; readonly spent: number } | null = null;

  constructor(state: GameState) {
    this.#state = state;
    this.#referee = newReferee(state.referee.settings);
  }

  /** Call it with every event, after the engine. */
  follow(event: GameEvent): void {
    if (this.#stop !== null) return;
    this.#judge(event);
    this.#track(event);
    if (this.#ruleBreaker !== null || haveArmiesWon(this.#state.referee))
      this.#stop = { at: event.at, spent: this.#state.catches };
    this.#noteDuties(event.at, this.#stop !== null || event.type === 'ended');
  }

  /** The result of the finished game. */
  result(): TurnResult<Seat> {
    const { header, referee, catches, at } = this.#state;
    const { moves = 0, ends = 0 } = header.redLimits ?? {};
    const lost = lengthOf(this.#delays);
    const isOutOfTime = this.#stop === null && at >= ends;
    const staller = isOutOfTime && lost >= STALL_MS ? this.#slowest() : undefined;
    // A commander who lasts until the deadline might have lasted longer, so small delays take nothing off.
    const wasted = isOutOfTime && staller === undefined ? 0 : Math.round(lost / 1000);
    const turn = {
      seconds: Math.floor((this.#stop?.at ?? Math.min(at, ends)) / 1000) - wasted,
      wasted,
      movesLeft: moves - (this.#stop?.spent ?? catches),
      ends,
      chosen: referee.chosen[0]?.value ?? null,
    };
    if (this.#ruleBreaker !== null) return { ...turn, foul: { by: this.#ruleBreaker, kind: 'rule' } };
    if (staller !== undefined) return { ...turn, foul: { by: staller, kind: 'stall' } };
    return this.#stop === null && !isOutOfTime ? { ...turn, stopped: true } : turn;
  }

  #slowest(): Seat | undefined {
    const wastedBy = (seat: Seat): number => lengthOf(this.#delays.filter(({ by }) => by === seat));
    return [...new Set(this.#delays.map(({ by }) => by))].sort((a, b) => wastedBy(b) - wastedBy(a))[0];
  }

  /** An order to stay in camp breaks no rule of Paxos, but it gives up the game. */
  #judge(event: GameEvent): void {
    if (!isProtocolEvent(event)) return;
    const findings = findingsOnAct(this.#referee, event);
    advance(this.#referee, event);
    const isWrongOrder =
      event.type === 'ordered' && (event.value === null || this.#referee.orders.get(event.army)?.justified === false);
    const isMistake = findings.some(({ rule, severity }) => severity !== 'odd' && ruleCauseOf(rule) !== 'hidden');
    if (!isWrongOrder && !isMistake) return;
    if (event.type === 'sent') this.#ruleBreaker = event.letter.from;
    else if ('by' in event) this.#ruleBreaker = event.by;
  }

  #track(event: GameEvent): void {
    if (event.type === 'seated') {
      if (personSeated(event) === null) this.#people.delete(event.seat);
      else this.#people.add(event.seat);
    }
    if (redMoveIn(event) !== null) for (const phase of this.#phases.values()) phase.isDisturbed = true;
    // A raid burns the letters that a general was holding.
    if (event.type === 'crashed') for (const phase of this.#phases.values()) phase.owing.delete(event.seat);
    const sent = letterSentBy(event);
    if (sent !== null) this.#noteSent(sent, event.at);
    const arrived = event.type === 'delivered' ? letterOf(this.#state.referee.messages, event.letter) : null;
    if (arrived !== null && isRequest(arrived) && !this.#state.answered.has(arrived.id)) {
      this.#phaseOf(arrived)?.owing.add(arrived.to);
    }
  }

  #noteSent(letter: Letter, at: number): void {
    if (letter.kind === 'announce') {
      this.#announced.set(letter.from, new Set(this.#announced.get(letter.from)).add(armyOf(letter.to)));
    } else if (isRequest(letter)) {
      (this.#phaseOf(letter) ?? this.#beginPhase(letter, at)).asked.add(letter.to);
    } else {
      const request = letterOf(this.#state.referee.messages, letter.re);
      const phase = request !== null && isRequest(request) ? this.#phaseOf(request) : undefined;
      phase?.owing.delete(letter.from);
      phase?.replied.add(letter.from);
      if (phase !== undefined && letter.kind === 'reject') phase.isDisturbed = true;
    }
  }

  #phaseOf({ from, kind, n }: Request): Phase | undefined {
    const phase = this.#phases.get(from);
    return phase?.kind === kind && phase.n === n ? phase : undefined;
  }

  /** An officer who gives up a round that nothing was stopping has wasted the time since its last request. */
  #beginPhase({ from, kind, n }: Request, at: number): Phase {
    const last = this.#phases.get(from);
    if (last !== undefined && kind === 'prepare' && this.#people.has(from) && this.#isLeading(from)) {
      // The desk's wait is shorter than this, because most generals reply sooner than they have to.
      const slowestReply = 2 * this.#state.header.valley.walk[1] + FAIR_MS;
      const wasHasty = !last.isDisturbed && at - last.at < slowestReply;
      const couldPropose = last.kind === 'prepare' && !last.isDisturbed && this.#hasPromises(from, last.n);
      if (wasHasty || couldPropose) this.#delays.push({ by: from, from: last.at, to: at });
    }
    const phase: Phase = { kind, n, at, asked: new Set(), owing: new Set(), replied: new Set(), isDisturbed: false };
    this.#phases.set(from, phase);
    return phase;
  }

  /** Whether no other officer has a higher round. Only the highest round can hold the armies up. */
  #isLeading(officer: Proposer): boolean {
    const own = this.#phases.get(officer)?.n ?? 0;
    return [...this.#phases.values()].every(({ n }) => n <= own);
  }

  #hasPromises(officer: Proposer, n: number): boolean {
    const { referee } = this.#state;
    return (officerIn(referee, officer).proposer.promises.get(n)?.size ?? 0) >= referee.quorum;
  }

  #noteDuties(at: number, isOver: boolean): void {
    // A duty outlasts a bot's takeover, or taking the seat back would renew the time that is allowed for it.
    const seats = [...this.#people, ...this.#duties.keys()];
    const due = new Map(seats.map((seat) => [seat, isOver ? null : this.#dutyOf(seat)]));
    const { messengers, referee } = this.#state;
    const isStill = messengers.size + referee.messages.down.size === 0 && [...due.values()].every((one) => !one);
    // When nothing is under way, only an officer can start things again.
    for (const seat of isStill && !isOver ? seats : []) if (isProposer(seat)) due.set(seat, 'retry');
    for (const [seat, { name, lateAt }] of this.#duties) {
      if (due.get(seat) === name) continue;
      if (at > lateAt) this.#delays.push({ by: seat, from: lateAt, to: at });
      this.#duties.delete(seat);
    }
    for (const [seat, name] of due) {
      if (name === null || this.#duties.has(seat) || !this.#people.has(seat)) continue;
      this.#duties.set(seat, { name, lateAt: at + (name === 'retry' ? FRIEND.silence : FAIR_MS) });
    }
  }

  /** Names the move for which the armies are waiting, or gives null if they can get on without this seat. */
  #dutyOf(seat: Seat): string | null {
    const { referee } = this.#state;
    if (referee.messages.down.has(seat)) return null;
    const { known, told } = knowledgeOf(referee, seat);
    if (known.size > 0 && told.size === 0 && (this.#announced.get(seat)?.size ?? 0) < referee.quorum - 1) {
      return 'announce';
    }
    if (known.size + told.size > 0) return referee.orders.has(armyOf(seat)) ? null : 'order';
    if (isProposer(seat)) return this.#isLeading(seat) ? this.#officersDuty(seat) : null;
    const awaited = [...this.#phases].find(
      ([officer, { owing, replied }]) => owing.has(seat) && replied.size < referee.quorum && this.#isLeading(officer),
    );
    return awaited === undefined ? null : `${awaited[1].kind} ${awaited[1].n}`;
  }

  #officersDuty(officer: Proposer): string | null {
    const phase = this.#phases.get(officer);
    if (phase === undefined || phase.asked.size < this.#state.referee.quorum) return 'ask';
    return phase.kind === 'prepare' && this.#hasPromises(officer, phase.n) ? `propose ${phase.n}` : null;
  }
}
