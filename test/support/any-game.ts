/** Plays a game of any protocol through the engine, with the bots that a room would seat. */
import { decide } from '#shared/engine/game/decide.ts';
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import { hasEnded } from '#shared/engine/game/state.ts';
import { defaultSettings, gameHeader } from '#shared/engine/room/settings.ts';
import { PROTOCOLS as BUILT_IN, PROTOCOLS as ALL } from '#shared/protocols/registry.ts';
import { protocolIn } from '#shared/engine/game/protocol-id.ts';
import { selectableProtocols } from '#shared/engine/game/outline.ts';

/** Those that play a single game. test/shared/protocols/paxos/march has the same checks for the march. */
export const PROTOCOLS = selectableProtocols(ALL)
  .map(({ outline }) => outline)
  .map(({ id }) => id);

export const player = (seat) => ({ role: 'player', seat });
export const RED = { role: 'red' };
export const HOST = { role: 'host' };
export const CLOCK = { role: 'clock' };

export function headerOf(protocol, seed, valley = {}, further = {}) {
  const defaults = defaultSettings(protocolIn(BUILT_IN, { protocol }).outline);
  const settings = { ...defaults, level: 'exam', valley: { ...defaults.valley, ...valley }, ...further };
  return gameHeader(protocolIn(BUILT_IN, settings).outline, settings, `game-${seed}`, seed);
}

/** The move that a room's bot would make with this view. */
export function botMove(header, view, now) {
  const table = { settings: header, people: () => [], soloView: () => null };
  const hosted = protocolIn(ALL, header).hosting.forGame(newGame(protocolIn(ALL, header), header));
  return view.down ? null : hosted.newBot(view, table).next(now);
}

export class AnyGame {
  events = [];
  /** Every command that was carried out, as it could be played again. */
  commands = [];

  constructor(header) {
    const protocol = protocolIn(ALL, header);
    Object.assign(this, { header, protocol, seats: protocol.outline.seats(header.armies) });
    this.state = newGame(protocol, header);
    this.redact = newRedactor(protocol, this.state.referee);
    this.views = new Map(this.seats.map((seat) => [seat, protocol.newView(protocol.playerHeader(header, seat), seat)]));
    this.logs = new Map([...this.seats, 'red', 'spectator', 'instructor'].map((viewer) => [viewer, []]));
  }

  /** Returns the code of the refusal, or null. */
  act(command, actor, at = this.state.at) {
    const decision = decide(this.protocol, this.state, command, actor, at);
    if (!decision.ok) return decision.refusal.code;
    this.commands.push({ command, actor, at });
    for (const event of decision.events) {
      for (const [viewer, log] of this.logs) {
        const view = this.views.get(viewer);
        const seen = this.redact(event, view ? player(viewer) : { role: viewer });
        if (seen === null) continue;
        log.push(seen);
        if (view) this.protocol.viewEvent(view, seen);
      }
      evolve(this.protocol, this.state, event);
      this.events.push(event);
    }
    return null;
  }

  /** Bots play until this game time. `raids` are `{ at, type, seat }`, and are skipped if they can't be carried out. */
  play(until, raids = []) {
    const table = { settings: this.header, people: () => [], soloView: () => null };
    const hosted = protocolIn(ALL, this.header).hosting.forGame(this.state);
    const bots = [...this.views].map(([seat, view]) => ({ seat, view, policy: hosted.newBot(view, table) }));
    const left = raids.toSorted((a, b) => a.at - b.at);
    const moves = ({ seat, view, policy }, now) => {
      const move = view.down ? null : policy.next(now);
      const refusal = move && this.act(move, player(seat), now);
      if (refusal !== null) throw new Error(`${seat} was refused ${JSON.stringify(move)}: ${refusal}`);
      return move !== null;
    };
    for (let now = this.state.at; now < until && !hasEnded(this.state);) {
      if (bots.some((bot) => moves(bot, now))) continue;
      now = Math.max(now + 1, Math.min(nextDeadline(this.state) ?? Infinity, now + 1000));
      this.act({ type: 'arrive' }, CLOCK, now);
      while (left[0]?.at <= now) {
        const { type, seat } = left.shift();
        this.act({ type, seat }, RED, now);
      }
    }
    return this;
  }

  get verdict() {
    return this.protocol.judge({ header: this.header, events: this.events });
  }
}

/** A few raids on random seats in the first minute, some of them called off early. */
export function randomRaids(prng, seats) {
  return Array.from({ length: 3 }).flatMap(() => {
    const raid = { at: prng.between(0, 60_000), type: 'raid', seat: prng.pickFrom(seats) };
    return prng.between(0, 1) === 0
      ? [raid]
      : [raid, { ...raid, at: raid.at + prng.between(1, 9000), type: 'recover' }];
  });
}
