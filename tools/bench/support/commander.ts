/** A simulated friend who commands the red army. It sees only where messengers go, and needs a moment for each move. */
import type { Dice } from '#shared/engine/game/dice.ts';
import { RED_MOVE_MS, RED_MOVES, redMoveIn, type RedMove } from '#shared/engine/game/commands.ts';
import type { RedEvent } from '#shared/engine/game/redact.ts';
import { armyOf, isAcceptor, isProposer, quorumOf, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { VERSUS_WALK } from '#shared/engine/room/versus.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import type { WireCommand } from '#shared/wire/schemas.ts';
import type { Friend } from './friend.ts';

/**
 * Each tactic but `random` waits for a reply that would complete a majority, and strikes at that:
 *
 *  captures  captures it               holds   holds it
 *  raids     raids its officer         news    the same for acceptances only, and keeps enough moves to capture an announcement
 *  random    makes any move on about every fourth messenger
 */
export const TACTICS = ['captures', 'holds', 'raids', 'news', 'random'] as const;
export type Tactic = (typeof TACTICS)[number];

type Departure = Extract<RedEvent, { type: 'departed' }>;

/** How long a commander takes to see a messenger and tap it, in milliseconds. */
const REACTION_MS = 1500;
/** The time between two of its taps, in milliseconds. */
const TAP_MS = 800;
/** The captures that keep an announcement from both other armies. */
const TO_SILENCE = 4;

/** Counts majorities from the lanes alone. A letter to every general starts a new count, and a resend continues it. */
class Lookout {
  readonly #armies: number;
  readonly #asked = new Map<Seat, { readonly at: number; count: number }>();
  readonly #replied = new Map<Seat, Set<Seat>>();
  /** The officers whose last letter to every general seems to have been a proposal. */
  readonly proposing = new Set<Seat>();

  constructor(armies: number) {
    this.#armies = armies;
  }

  completesMajority({ from, to, at }: Departure): boolean {
    if (isProposer(from)) {
      const burst = this.#asked.get(from)?.at === at ? this.#asked.get(from) : undefined;
      const count = (burst?.count ?? 0) + Number(isAcceptor(to));
      this.#asked.set(from, { at, count });
      if (count < this.#armies || isProposer(to)) return false;
      if (!this.proposing.delete(from) && this.#replied.has(from)) this.proposing.add(from);
      this.#replied.delete(from);
      return false;
    }
    const replied = this.#replied.getOrInsert(to, new Set());
    if (!replied.has(from) && replied.size === quorumOf(this.#armies) - 1) return true;
    replied.add(from);
    return false;
  }
}

export class Commander {
  readonly #tactic: Tactic;
  readonly #clock: Clock;
  readonly #dice: Dice;
  readonly #lookout: Lookout;
  readonly #armies: number;
  readonly #raidedAt = new Map<Seat, number>();
  /** When each officer last sent a letter to another officer, which can only be an announcement. */
  #announcedAt = -1;
  #spent = 0;
  #freeAt = 0;

  constructor(tactic: Tactic, armies: number, { clock, dice }: { readonly clock: Clock; readonly dice: Dice }) {
    this.#tactic = tactic;
    this.#armies = armies;
    this.#clock = clock;
    this.#dice = dice;
    this.#lookout = new Lookout(armies);
  }

  see(event: RedEvent, friend: Friend): void {
    if (event.type !== 'departed' || redMoveIn(event) !== null) return;
    const left = (friend.view?.game?.header.redLimits?.moves ?? 0) - this.#spent;
    const type = this.#moveFor(event, left);
    if (type === null || RED_MOVES[type] > left) return;
    const { letter, copy, to, at } = event;
    const seat = this.#tactic === 'random' ? this.#dice.pick(seatsOf(this.#armies)) : to;
    const command: WireCommand = type === 'raid' ? { type, seat } : { type, letter, copy };
    if (type === 'raid') this.#raidedAt.set(seat, at);
    this.#spent += RED_MOVES[type];
    this.#freeAt = Math.max(this.#freeAt + TAP_MS, this.#clock.now() + REACTION_MS);
    this.#clock.after(this.#freeAt - this.#clock.now(), () => friend.act(command));
  }

  #moveFor(departure: Departure, left: number): RedMove | null {
    const tactic = this.#tactic;
    const { from, to, at } = departure;
    if (tactic === 'random')
      return this.#dice.below(4) === 0 ? this.#dice.pick(Object.keys(RED_MOVES) as RedMove[]) : null;
    if (isProposer(from) && isProposer(to)) this.#announcedAt = at;
    const completes = this.#lookout.completesMajority(departure);
    if (tactic === 'news' && at === this.#announcedAt) return armyOf(from) === armyOf(to) ? null : 'capture';
    // Replies that walk into a raided camp are lost anyway.
    const reopensAt = (this.#raidedAt.get(to) ?? -Infinity) + REACTION_MS + RED_MOVE_MS.raid;
    if (!completes || at + VERSUS_WALK[0] < reopensAt) return null;
    if (tactic === 'news')
      return this.#lookout.proposing.has(to) && left - RED_MOVES.raid >= TO_SILENCE ? 'raid' : null;
    return ({ captures: 'capture', holds: 'hold', raids: 'raid' } as const)[tactic];
  }
}
