/** A game of either protocol on the real engine, without a server. One seat has its desk, and the test moves for the rest. */
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { render } from './render.ts';
import PaxosDesk from '#client/protocols/paxos/desk/Desk.svelte';
import { LivePlayerGame } from '#client/game/model/live-player-game.svelte.ts';
import CommitDesk from '#client/protocols/two-phase-commit/desk/Desk.svelte';
import { decide } from '#shared/engine/game/decide.ts';
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { nextMove } from '#shared/protocols/two-phase-commit/help.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { headerFor } from '../../support/play.ts';
import { headerOf } from '../../shared/protocols/two-phase-commit/scene.ts';
import { settled } from './desk.ts';
import InCast from './InCast.svelte';

export const GENERALS = ['A1', 'A2', 'A3'];
/** How long every messenger takes, in milliseconds. */
const WALK = 100;

let games = 0;

export class SeatedGame {
  readonly play: LivePlayerGame;
  readonly record;
  readonly state;
  readonly views;
  /** What the desk has sent, and what it has reported to the page around it. */
  readonly moves = [];
  readonly tried = [];
  readonly aids = [];
  readonly objections = [];
  /** Stands in for the server's answer: a refusal, or one that takes its time. */
  answerWith: Promise<Refused | null> | Refused | null = null;
  now = 0;
  readonly #protocol;
  readonly #seenBy;
  readonly #desk;
  readonly #bot;

  constructor(seat: Seat, settings, desk, bot) {
    games += 1;
    const header = headerFor(
      'desk',
      { walk: [WALK, WALK], ownCampAtOnce: false },
      { id: `desk-${games}`, ...settings },
    );
    const protocol = protocolIn(PROTOCOLS, header);
    this.#protocol = protocol;
    this.#desk = desk;
    this.#bot = bot;
    this.record = { header, events: [] };
    this.state = newGame(protocol, header);
    this.#seenBy = newRedactor(protocol, this.state.referee);
    this.views = Object.fromEntries(
      protocol.outline
        .seats(header.armies)
        .map((one) => [one, protocol.newView(protocol.playerHeader(header, one), one)]),
    );
    this.play = new LivePlayerGame(this.views[seat].header, seat, protocol);
    this.play.tried = (command) => this.tried.push(command);
    this.play.aided = (aid) => this.aids.push(aid);
    this.play.objected = (rule) => this.objections.push(rule);
  }

  /** Shows the desk. `names` are the players' names, by seat. */
  async sit({ names = {}, hint = undefined, ...further } = {}): Promise<this> {
    const act = async (command) => {
      this.moves.push(command);
      return (await this.answerWith) ?? this.#decide(this.play.seat, command);
    };
    const props = { play: this.play, act, now: () => this.now, connected: true, paused: false, ...further };
    const cast = { named: this.play.header, names: new Map(Object.entries(names)) };
    render(InCast, { ...cast, hint, Component: this.#desk, props });
    await settled();
    return this;
  }

  /** Makes a move for a seat or a role, which must be allowed. */
  by(who: string, command): this {
    const refusal = this.#decide(who, command);
    if (refusal !== null) throw new Error(`${JSON.stringify(command)} was refused: ${refusal.code}`);
    return this;
  }

  /** The letters that are under way arrive. */
  wait(milliseconds = WALK): this {
    this.now += milliseconds;
    this.#decide('clock', { type: 'arrive' });
    return this;
  }

  /** The letters arrive, these seats answer them correctly, and the replies arrive. */
  answer(...seats: readonly Seat[]): this {
    return this.wait()
      .reply(...seats)
      .wait();
  }

  /** These seats answer the letters that they hold. The replies are still under way. */
  reply(...seats: readonly Seat[]): this {
    for (const seat of seats) {
      const next = () => this.#bot(this.views[seat], this.now);
      for (let move = next(); move?.type === 'answer'; move = next()) this.by(seat, move);
    }
    return this;
  }

  /** Copies every letter that is under way. */
  copy(): this {
    for (const { letter, copy } of [...this.state.messengers.values()]) this.by('host', { type: 'copy', letter, copy });
    return this;
  }

  /** Ends the game, and lists the rules that the referee finds broken. */
  broken(): readonly string[] {
    this.by('host', { type: 'end' });
    return [...new Set(this.#protocol.judge(this.record).violations.map(({ rule }) => rule))];
  }

  #decide(who: string, command): Refused | null {
    const actor = who in this.views ? { role: 'player', seat: who } : { role: who };
    const decision = decide(this.#protocol, this.state, command, actor, this.now);
    if (!decision.ok) return refused(decision.refusal.code, decision.refusal.params);
    for (const event of decision.events) {
      for (const [seat, view] of Object.entries(this.views)) {
        const seen = this.#seenBy(event, { role: 'player', seat });
        if (seen === null) continue;
        this.#protocol.viewEvent(view, seen);
        if (seat === this.play.seat) this.play.take([seen]);
      }
      evolve(this.#protocol, this.state, event);
      this.record.events.push(event);
    }
    return null;
  }
}

export const paxos = (seat: Seat, settings = {}): SeatedGame => new SeatedGame(seat, settings, PaxosDesk, generalBot);

/** The seat is told that the red army is cunning, and whatever else is given, but the test still delivers the letters. */
export function battle(seat: Seat, { level = 'coached', ...told } = {}): SeatedGame {
  const game = paxos(seat, { battle: true, level });
  Object.assign(game.play.header, { cunning: true, ...told });
  return game;
}

export function twoPhaseCommit(seat: Seat, settings = {}): SeatedGame {
  const { format, protocol } = headerOf('');
  return new SeatedGame(seat, { format, protocol, ready: [true, true, true], ...settings }, CommitDesk, nextMove);
}

export const prepare = (n: number, to = GENERALS) => ({ type: 'prepare', to, n });
export const accept = (n: number, value: string, to = GENERALS) => ({ type: 'accept', to, n, value });

/** Officer 1 holds promises for #1 from generals 1 and 2. */
export const promised = (game: SeatedGame): SeatedGame => game.by('P1', prepare(1)).answer('A1', 'A2');
/** They have also accepted 06:00. */
export const chosen = (game: SeatedGame): SeatedGame => promised(game).by('P1', accept(1, '06:00')).answer('A1', 'A2');

/** General 2 has promised #2 when officer 1's proposal under #1 arrives. */
export const lateProposal = (game: SeatedGame): SeatedGame =>
  promised(game).by('P2', prepare(2)).answer('A2').by('P1', accept(1, '06:00')).wait();

/** General 2 gets officer 1's proposal, without having been asked for a promise. */
export function proposedTo(game: SeatedGame): SeatedGame {
  return game
    .by('P1', prepare(1, ['A1', 'A3']))
    .answer('A1', 'A3')
    .by('P1', accept(1, '06:00', ['A2']))
    .wait();
}

/** The crossing scene: officer 1 holds promises for #4 that report #1, 06:00 and #2, 07:00. General 3 is silent. */
export function crossing(game: SeatedGame): SeatedGame {
  game.by('P1', prepare(1, ['A1', 'A2'])).answer('A1', 'A2');
  game.by('P2', prepare(2, ['A2', 'A3'])).answer('A2', 'A3');
  game.by('P1', accept(1, '06:00', ['A1', 'A2'])).answer('A1', 'A2');
  game.by('P2', accept(2, '07:00', ['A2'])).answer('A2');
  return game.by('P1', prepare(4)).answer('A1', 'A2');
}
