/** The red army's survey of the letters: how far each round has come with each general, and what it can still achieve. */
import { acceptorsOf, armyOf, proposerOf, type Acceptor, type Proposer } from '#shared/engine/game/seats.ts';
import { hasVoted, hasVotedOther } from '../acceptor-state.ts';
import { isRequest, voteIn, type Letter, type PromiseLetter, type Reply, type Request } from '../letters.ts';
import { generalIn, officerIn } from '../referee.ts';
import { addToTally, type AcceptorTally } from '../tally.ts';
import type { CunningState } from './memory.ts';

/**
 * The status of a request at one general, least advanced first. A request that was sent more than once has the most
 * advanced status of its copies, and one that is lost, or whose reply is, has none. `refused` means rejected for a higher
 * promise, which is final. `declined` means ignored, or rejected without cause.
 */
const PROGRESS = ['declined', 'under-way', 'open', 'refused', 'granted'] as const;
type Progress = (typeof PROGRESS)[number];

export interface Round {
  readonly officer: Proposer;
  readonly n: number;
  /** Null until the officer proposes. A second value under one number makes a second round. */
  value: string | null;
  readonly prepare: Map<Acceptor, Progress>;
  readonly accept: Map<Acceptor, Progress>;
  /** The first promise of each general that has arrived or still may. */
  readonly promises: Map<Acceptor, PromiseLetter>;
}

/** Whether the promise reports a time other than the round's proposal. Delivered now, it would look as if it had been ignored. */
export const contradictsProposal = (round: Round | undefined, { accepted }: PromiseLetter): boolean =>
  accepted !== null && (round?.value ?? accepted.value) !== accepted.value;

export class LetterSurvey {
  /** Lowest number first. */
  readonly rounds: Round[] = [];
  /** The letters in transit, including those that the red army holds. */
  readonly underWay: Letter[] = [];
  /** The requests that have arrived and have no answer yet. */
  readonly open: Request[] = [];
  /** For each army, the first time that one of its players announced. */
  readonly announced = new Map<number, string>();
  /** The armies whose officer has sent a request since their last announcement, and so seems to doubt the announced time. */
  readonly doubting = new Set<number>();
  readonly refusers = new Set<Acceptor>();
  readonly #state: CunningState;
  readonly #roundOf = new Map<string, Round>();

  constructor(state: CunningState) {
    this.#state = state;
    const { letters } = state.memory;
    const { undelivered } = state.referee.messages;
    const carried = new Set<string>();
    state.messengers.forEach(({ letter }) => carried.add(letter));
    const isLost = ({ id }: Letter): boolean => undelivered.has(id) && !carried.has(id);
    const replies = new Map<string, Reply>();
    for (const letter of letters.values()) if ('re' in letter) replies.set(letter.re, letter);

    for (const letter of letters.values()) {
      if (carried.has(letter.id)) this.underWay.push(letter);
      if (letter.kind === 'announce' && !this.announced.has(armyOf(letter.from)))
        this.announced.set(armyOf(letter.from), letter.value);
      if (letter.kind === 'announce') this.doubting.delete(armyOf(letter.from));
      if (!isRequest(letter)) continue;
      if (this.announced.has(armyOf(letter.from))) this.doubting.add(armyOf(letter.from));
      const round = this.#enter(letter);
      const { id, kind, to } = letter;
      const reply = replies.get(id);
      if (isLost(reply ?? letter)) continue;
      const denial = reply !== undefined && letter.n < this.promisedBy(to) ? 'refused' : 'declined';
      const answer = reply === undefined || reply.kind === 'reject' ? denial : 'granted';
      const progress = undelivered.has(id) ? 'under-way' : state.answered.has(id) ? answer : 'open';
      if (PROGRESS.indexOf(progress) >= PROGRESS.indexOf(round[kind].get(to) ?? progress))
        round[kind].set(to, progress);
      if (progress === 'open') this.open.push(letter);
      if (progress === denial && kind === 'accept') this.refusers.add(to);
      if (reply?.kind === 'promise' && !round.promises.has(to)) round.promises.set(to, reply);
    }
    this.rounds.sort((a, b) => a.n - b.n);
  }

  #enter(request: Request): Round {
    const { from: officer, n } = request;
    const value = request.kind === 'accept' ? request.value : null;
    const fits = (one: Round): boolean => value === null || one.value === null || one.value === value;
    let round = this.rounds.find((one) => one.officer === officer && one.n === n && fits(one));
    if (round === undefined) {
      round = { officer, n, value, prepare: new Map(), accept: new Map(), promises: new Map() };
      this.rounds.push(round);
    }
    round.value ??= value;
    this.#roundOf.set(request.id, round);
    return round;
  }

  roundOf(letter: Letter): Round | undefined {
    return this.#roundOf.get('re' in letter ? letter.re : letter.id);
  }

  /** Whether the general has had this request before, and no reply to it was lost. */
  isRepeat(letter: Letter): boolean {
    const progress = isRequest(letter) ? this.roundOf(letter)?.[letter.kind].get(letter.to) : undefined;
    return progress !== undefined && progress !== 'under-way';
  }

  promisedBy(general: Acceptor): number {
    return generalIn(this.#state.referee, general).acceptor.promised;
  }

  /** The number that the general will have promised after answering the requests that have already arrived. */
  barOf(general: Acceptor): number {
    return Math.max(this.promisedBy(general), ...this.open.filter(({ to }) => to === general).map(({ n }) => n));
  }

  canPromise({ n, prepare }: Round, general: Acceptor): boolean {
    return this.#canGrant(prepare.get(general), n, general);
  }

  hasVoted({ n, value }: Round, general: Acceptor): boolean {
    return value !== null && hasVoted(generalIn(this.#state.referee, general).acceptor, n, value);
  }

  /** Whether the general has voted in this round, or still may. */
  canVote(round: Round, general: Acceptor): boolean {
    const { n, value, accept } = round;
    if (value === null) return this.barOf(general) <= n;
    if (this.hasVoted(round, general)) return true;
    const { acceptor } = generalIn(this.#state.referee, general);
    return !hasVotedOther(acceptor, n, value) && this.#canGrant(accept.get(general), n, general);
  }

  #canGrant(progress: Progress | undefined, n: number, general: Acceptor): boolean {
    if (progress === 'under-way') return this.barOf(general) <= n;
    return progress === 'granted' || (progress === 'open' && this.promisedBy(general) <= n);
  }

  isQuorum(counts: (general: Acceptor) => boolean): boolean {
    return acceptorsOf(this.#state.header.armies).filter(counts).length >= this.#state.referee.quorum;
  }

  isChosen(round: Round): boolean {
    return this.isQuorum((general) => this.hasVoted(round, general));
  }

  canBeChosen(round: Round): boolean {
    return this.isQuorum((general) => this.canVote(round, general));
  }

  /** The new times that this army's officer could prove if these letters arrived. Reports count as proof too. */
  provable(army: number, letters: readonly Letter[] = this.underWay): readonly string[] {
    const { referee } = this.#state;
    const officer = proposerOf(army);
    const votes = letters.filter((letter) => letter.to === officer && voteIn(letter) !== null);
    if (votes.length === 0) return [];
    const { evidence, known } = officerIn(referee, officer).knowledge;
    const tally: AcceptorTally = new Map([...evidence].map(([n, values]) => [n, new Map(values)]));
    return votes.flatMap((letter) => {
      const vote = voteIn(letter);
      const isProof = vote !== null && addToTally(tally, vote, armyOf(letter.from), referee.quorum);
      return isProof && !known.has(vote.value) ? [vote.value] : [];
    });
  }

  completesProof(letter: Letter): boolean {
    return this.provable(armyOf(letter.to), [letter]).length > 0;
  }
}
