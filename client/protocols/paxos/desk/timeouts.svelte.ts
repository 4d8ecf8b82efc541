/** Everything on a desk that reads the clock. A tick that changes none of these values recomputes nothing else. */
import { armyOf, isAcceptor, proposerOf } from '#shared/engine/game/seats.ts';
import { retryAt } from '#shared/protocols/paxos/play/help.ts';
import { awaitsReplies, waitForOrder } from '#shared/protocols/paxos/play/patience.ts';
import { useAbsence } from '#client/ui/board/absence.ts';
import { useCast } from '#client/ui/parts/cast.ts';
import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
import type { LessonContext } from '../lessons/lesson-context.svelte.ts';
import type { PlayerGame } from '../player-game.ts';
import { quietSecondsOf, raidSecondsOf } from './general.ts';
import { announcementsTo } from './letters.ts';

interface Source {
  readonly play: PlayerGame;
  readonly here: LessonContext;
  readonly isLive: boolean;
  readonly isContested: boolean;
}

export class DeskTimeouts {
  readonly #source: Source;
  readonly #clock: PolledValue;
  readonly #cast = useCast();
  readonly #absenceOf = useAbsence();
  /** Identifies the request that has timed out, so that a late reply doesn't withdraw the offer to ask again. */
  #overdue = -1;

  /** Create it during component initialisation. `now` gives the game time. */
  constructor(source: Source, now: () => number) {
    this.#source = source;
    this.#clock = new PolledValue(now);
  }

  readonly isTimedOut = $derived.by(() => {
    const { play, here } = this.#source;
    const { view } = play;
    if (isAcceptor(play.seat) || view.proposer.highest === 0) return false;
    const request = view.proposer.prepared.size + view.proposer.accepts.size;
    if (Math.max(this.#clock.now, view.at) >= retryAt(view, here.company)) this.#overdue = request;
    return this.#overdue === request;
  });

  readonly hasJustAsked = $derived.by(() => {
    const { view } = this.#source.play;
    return awaitsReplies(view, Math.max(this.#clock.now, view.at));
  });

  readonly quietSeconds = $derived.by(() =>
    this.#isGeneralInLiveBattle ? quietSecondsOf(this.#source.play.view, this.#clock.now) : null,
  );

  readonly raidSeconds = $derived.by(() =>
    this.#source.isLive ? raidSecondsOf(this.#source.play.view, this.#clock.now) : null,
  );

  readonly defersOrder = $derived.by(() => {
    if (!this.#isGeneralInLiveBattle) return false;
    const { seat, view } = this.#source.play;
    const officer = proposerOf(armyOf(seat));
    const [told] = announcementsTo(view);
    const hasOfficer = this.#cast.player(officer) !== null && this.#absenceOf(officer) === null;
    if (!hasOfficer || told === undefined || view.ends !== null || view.order !== undefined) return false;
    return this.#clock.now < told.firstAt + waitForOrder(view.header);
  });

  get #isGeneralInLiveBattle(): boolean {
    const { play, isLive, isContested } = this.#source;
    return isContested && isLive && isAcceptor(play.seat);
  }
}
