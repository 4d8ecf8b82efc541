/** Provides an officer's next correct command at the guided level and in missions. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { adviceForOfficer } from '../../../shared/paxos/play/help.ts';
import { isProposer } from '../../../shared/game/seats.ts';
import type { TableActions } from '../lessons/lesson-context.svelte.ts';
import { Ticking } from '../../parts/ticking.svelte.ts';
import type { PlayerGame } from '../player-game.ts';

export class Guidance {
  readonly #play: PlayerGame;
  readonly #mail: Pick<TableActions, 'unopened' | 'pressing'>;
  readonly #company: () => boolean;
  /** The advice from before the latest letters arrived, and the player's command count at that time. */
  #last: { readonly advice: PlayerCommand | null; readonly acts: number } = { advice: null, acts: 0 };
  /** Null in other games, which give no time-dependent advice. */
  readonly #clock: Ticking | null;
  // Serialized, so that the same advice on each clock tick causes no update.
  readonly #advised = $derived.by(() => JSON.stringify(this.#advise()));
  /** Null while the player can only wait, or must open letters first. */
  readonly advice = $derived(JSON.parse(this.#advised) as PlayerCommand | null);

  constructor(
    play: PlayerGame,
    now: () => number,
    mail: Pick<TableActions, 'unopened' | 'pressing'>,
    company: () => boolean,
  ) {
    this.#play = play;
    this.#mail = mail;
    this.#company = company;
    const { level, mission } = play.header;
    this.#clock = (level === 'guided' || mission !== undefined) && isProposer(play.seat) ? new Ticking(now) : null;
  }

  #advise(): PlayerCommand | null {
    if (this.#clock === null || this.#mail.pressing() > 0) return null;
    const { view } = this.#play;
    const acts = view.sent.length + view.claims.length;
    // The advice must not reveal unopened letters, or repeat a command that is already done.
    if (this.#mail.unopened() === 0) {
      this.#last = { advice: adviceForOfficer(view, this.#clock.now, this.#company()), acts };
    }
    return this.#last.acts === acts ? this.#last.advice : null;
  }
}
