/** The game at one moment, as the red army's plans see it: the letters, and which players can be expected to move. */
import { acceptorOf, acceptorsOf, armyOf, isAcceptor, proposerOf } from '#shared/engine/game/seats.ts';
import type { Acceptor, Proposer, Seat } from '#shared/engine/game/seats.ts';
import { firstKnownAt } from '../knowledge.ts';
import type { Letter } from '../letters.ts';
import { numberAbove } from '../own-numbers.ts';
import { knowledgeOf, officerIn } from '../referee.ts';
import { HASTY_RETRY_MS, slownessOf, type CunningState } from './memory.ts';
import type { Round, LetterSurvey } from './rounds.ts';

/** What the red army wants at one moment: which letters to hold, and which bot should start a round. */
export interface RedArmyIntent {
  readonly holdsBack: (letter: Letter) => boolean;
  readonly cue?: Proposer | undefined;
}

/** How long the plans wait for a person's move. Someone who plays alone keeps nobody waiting. */
const IDLE = { inCompany: 50_000, alone: 180_000 };
/** Hasty officers yield to patient ones this long after the first letter. Any sooner, and they would miss the trap. */
const DUEL = 150_000;
/** How long hasty officers yield to a patient one who neither moves nor gets a letter. */
const TURN = 60_000;
/** How long a person who is a general may go without a letter: at the start, and after their last move. */
const STARVED = { first: 9000, later: 18_000 };

export class Situation {
  readonly state: CunningState;
  readonly survey: LetterSurvey;
  readonly slowness: number;
  /** The earliest future moment that `hasCome` was asked about, which is when the plan must be computed again. */
  alarm = Infinity;
  /** The plan for this situation, once somebody has worked it out. */
  plan: RedArmyIntent | undefined;
  #now: number;
  /** By army. The plans ask for these many times. */
  readonly #stances = new Map<number, string | null | undefined>();

  constructor(state: CunningState, survey: LetterSurvey, now: number) {
    this.state = state;
    this.survey = survey;
    this.slowness = slownessOf(state.memory);
    this.#now = now;
  }

  /** Plans read the clock only through this, so that the red army knows when to look again. */
  hasCome(moment: number): boolean {
    if (moment > this.#now) this.alarm = Math.min(this.alarm, Math.ceil(moment));
    return moment <= this.#now;
  }

  /** The same game at a later time. Until the alarm, the clock's answers stay the same, and so does the plan. */
  at(now: number): Situation {
    if (now >= this.alarm) return new Situation(this.state, this.survey, now);
    this.#now = now;
    return this;
  }

  isPerson(seat: Seat): boolean {
    return this.state.memory.people.has(seat);
  }

  /** The time at which the army is set to attack, null if it holds, or undefined while it has no opinion. */
  stanceOf(army: number): string | null | undefined {
    if (!this.#stances.has(army)) this.#stances.set(army, this.#findStance(army));
    return this.#stances.get(army);
  }

  #findStance(army: number): string | null | undefined {
    const { referee } = this.state;
    const order = referee.orders.get(army);
    if (order !== undefined) return order.value;
    const officer = proposerOf(army);
    const { known, told } = knowledgeOf(referee, officer);
    const heard = firstKnownAt(known) ?? firstKnownAt(told);
    if (this.survey.doubting.has(army)) return heard?.value;
    // A person who has missed the announcement goes on asking, whatever their general was told, and needs answers.
    const isLeftOut =
      this.isPerson(officer) && !this.survey.underWay.some(({ kind, to }) => kind === 'announce' && to === officer);
    const toldGeneral = isLeftOut ? null : firstKnownAt(knowledgeOf(referee, acceptorOf(army)).told);
    return this.survey.announced.get(army) ?? (heard ?? toldGeneral)?.value;
  }

  #lastNewsOf(seat: Seat): number {
    const { movedAt, heardAt } = this.state.memory;
    return Math.max(movedAt.get(seat) ?? 0, heardAt.get(seat) ?? 0);
  }

  /** Whether the officer has abandoned a round too quickly within the last `HASTY_RETRY_MS` milliseconds. */
  isHasty(officer: Proposer): boolean {
    return !this.hasCome((this.state.memory.hastyAt.get(officer) ?? -Infinity) + HASTY_RETRY_MS);
  }

  /** Since when the seat has had a move to make. Null if it has none. */
  dueSince(seat: Seat): number | null {
    const { memory, referee, known } = this.state;
    const { survey } = this;
    const movedAt = memory.movedAt.get(seat) ?? 0;
    const lastNews = this.#lastNewsOf(seat);
    const isDecided = this.stanceOf(armyOf(seat)) !== undefined;
    if (isDecided && !referee.orders.has(armyOf(seat))) return lastNews;
    if (isAcceptor(seat)) {
      // Silence is a correct answer to a late letter.
      const open = survey.open.filter(({ to, n }) => to === seat && n >= survey.promisedBy(seat));
      return open.length === 0
        ? null
        : Math.max(movedAt, Math.min(...open.map(({ id }) => memory.arrivedAt.get(id) ?? 0)));
    }
    const { highest, accepts, promises } = officerIn(referee, seat).proposer;
    const mayPropose = !accepts.has(highest) && (promises.get(highest)?.size ?? 0) >= referee.quorum;
    const isOutbid = (known.get(seat) ?? 0) > highest || memory.raided.get(seat) === highest;
    return !isDecided && (highest === 0 || mayPropose || isOutbid) ? lastNews : null;
  }

  isIdle(seat: Seat): boolean {
    const since = this.isPerson(seat) ? this.dueSince(seat) : null;
    const limit = this.state.memory.people.size > 1 ? IDLE.inCompany * Math.sqrt(this.slowness) : IDLE.alone;
    return since !== null && this.hasCome(since + limit);
  }

  /** Whether the general is a person who has to wait for other people. Bots keep nobody waiting for long. */
  mayStarve(general: Acceptor): boolean {
    return this.isPerson(general) && this.state.memory.people.size > 1;
  }

  /** Whether the general is a person who has had nothing to do for too long, or will have in `lead` milliseconds. */
  isStarved(general: Acceptor, lead = 0): boolean {
    const { memory, referee } = this.state;
    const isBusy = this.survey.open.some(({ to }) => to === general) || knowledgeOf(referee, general).told.size > 0;
    if (!this.mayStarve(general) || isBusy) return false;
    const limit = memory.heardAt.has(general) ? STARVED.later : STARVED.first;
    return this.hasCome(this.#lastNewsOf(general) + limit - lead);
  }

  /** Whether the officer is still trying to find out the time. */
  isActive(officer: Proposer): boolean {
    return this.stanceOf(armyOf(officer)) === undefined && !this.isIdle(officer);
  }

  /** The officers that the plans include. Hasty ones yield to a patient person, who may first have to be refused and ask again. */
  get activeOfficers(): readonly Proposer[] {
    const active = this.state.header.ambush.officers.filter((officer) => this.isActive(officer));
    if (!this.hasCome((this.state.memory.beganAt ?? Infinity) + DUEL)) return active;
    const patient = active.filter((officer) => !this.isHasty(officer));
    const isAwaited = (one: Proposer): boolean => this.isPerson(one) && !this.hasCome(this.#lastNewsOf(one) + TURN);
    return patient.some(isAwaited) ? patient : active;
  }

  /** Whether the round's officer is still working on it. */
  isCurrent({ officer, n }: Round): boolean {
    const { referee, memory } = this.state;
    return (
      officerIn(referee, officer).proposer.highest === n && memory.raided.get(officer) !== n && this.isActive(officer)
    );
  }

  /** Whether the letter's officer overlooked their proof. Plans ignore such a round, but it must get through. */
  isUnplanned(letter: Letter): boolean {
    const { referee, memory } = this.state;
    const round = this.survey.roundOf(letter);
    if (round === undefined || !memory.unaware.has(round.officer)) return false;
    const { officer, n } = round;
    return (
      officerIn(referee, officer).proposer.highest === n &&
      !referee.orders.has(armyOf(officer)) &&
      !this.isHasty(officer)
    );
  }

  /** The generals whom the winner's proposal is to reach. A raid or a comeback leaves it one short of a quorum. */
  get voters(): readonly Acceptor[] {
    const { trick, few, many, comeback } = this.state.header.ambush;
    if (trick === 'raid' || comeback) return many.slice(1);
    return trick === 'capture' ? [...few, ...many.slice(few.length)] : many;
  }

  /** The first round that is chosen, or has all the votes that the plot allows it. */
  get won(): Round | undefined {
    const { survey, voters } = this;
    return survey.rounds.find((round) => survey.isChosen(round) || voters.every((one) => survey.hasVoted(round, one)));
  }

  owesVote(round: Round | undefined, general: Acceptor): boolean {
    return round !== undefined && this.survey.canVote(round, general) && !this.survey.hasVoted(round, general);
  }

  /** Whether the round has a proposal, or can be expected to get one. */
  canPropose(round: Round): boolean {
    const { survey } = this;
    return round.value !== null || (this.isCurrent(round) && survey.isQuorum((one) => survey.canPromise(round, one)));
  }

  /**
   * Picks one of these officers' bots to begin a round above all that the generals have seen. A bot takes its number from its
   * own letters, so one that knows too little has to be refused first.
   */
  botFor(officers: readonly Proposer[]): Proposer | undefined {
    const { header, known, referee } = this.state;
    const { survey } = this;
    const bar = Math.max(...acceptorsOf(header.armies).map((general) => survey.barOf(general)));
    const bots = officers.filter((officer) => !this.isPerson(officer));
    const outbidder = bots.find((bot) => numberAbove(bot, header, known.get(bot) ?? 0) > bar);
    const isAsking = (bot: Proposer): boolean => {
      const { highest } = officerIn(referee, bot).proposer;
      const isItsOwn = (round?: Round): boolean => round?.officer === bot && round.n === highest;
      const pending = [...survey.underWay, ...survey.open].filter(
        ({ kind }) => kind === 'prepare' || kind === 'reject',
      );
      return known.get(bot) === highest && pending.some((letter) => isItsOwn(survey.roundOf(letter)));
    };
    return outbidder ?? (bots.some(isAsking) ? undefined : bots[0]);
  }

  /**
   * Whether to hold a request that no plan needs. It is held until the general must refuse it. Even then it stays held if
   * its officer has abandoned the round, except for the first late proposal.
   */
  holdsUntilLate(letter: Extract<Letter, { kind: 'prepare' | 'accept' }>): boolean {
    const { survey } = this;
    const round = survey.roundOf(letter);
    if (round === undefined || letter.n >= survey.promisedBy(letter.to)) return true;
    return !this.isCurrent(round) && (letter.kind === 'prepare' || survey.refusers.has(letter.to));
  }
}
