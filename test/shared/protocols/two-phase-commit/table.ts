/** A live game of two-phase commit on the real engine, with every player's view. */
import { decide } from '#shared/engine/game/decide.ts';
import { nextDeadline } from '#shared/engine/game/delivery.ts';
import { evolve, newGame, newRedactor } from '#shared/engine/game/evolve.ts';
import { CALM_VALLEY } from '#shared/engine/game/network.ts';
import { protocol } from '#shared/protocols/two-phase-commit/protocol.ts';
import { headerOf } from './scene.ts';

/** `onseen` gets each event that a seat sees. */
export function newTable(settings = {}, onseen = () => {}) {
  const header = { ...headerOf('live'), seed: 'seed', valley: CALM_VALLEY, level: 'exam', ...settings };
  const state = newGame(protocol, header);
  const seats = protocol.outline.seats(header.armies);
  const views = Object.fromEntries(
    seats.map((seat) => [seat, protocol.newView(protocol.playerHeader(header, seat), seat)]),
  );
  const seenBy = newRedactor(protocol, state.referee);
  const events = [];

  const table = {
    state,
    seats,
    views,
    record: { header, events },
    now: 0,
    /** `by` is a seat or a role. Returns the refusal, or null. */
    command(by, command) {
      const actor = seats.includes(by) ? { role: 'player', seat: by } : { role: by };
      const decision = decide(protocol, state, command, actor, table.now);
      if (!decision.ok) return decision.refusal;
      for (const event of decision.events) {
        for (const seat of seats) {
          const seen = seenBy(event, { role: 'player', seat });
          if (seen === null) continue;
          protocol.viewEvent(views[seat], seen);
          onseen(seat, seen);
        }
        evolve(protocol, state, event);
        events.push(event);
      }
      return null;
    },
    wait(milliseconds) {
      const until = table.now + milliseconds;
      for (let due = nextDeadline(state); due !== null && due <= until && !views.P1.ended; due = nextDeadline(state)) {
        table.now = Math.max(table.now, due);
        table.command('clock', { type: 'arrive' });
      }
      table.now = until;
    },
  };
  return table;
}
