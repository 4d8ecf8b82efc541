/** Nothing that was acknowledged is lost, and nothing is done twice. */
import { expect } from 'vitest';
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { StubbornPlayer } from './stubborn-player.ts';

/** What each acknowledged act left behind, by whoever did it: letters for a prepare, an answer for an answer. */
export function expectEachOnce(players: ReadonlyMap<Seat, StubbornPlayer>, events: readonly GameEvent[]): void {
  for (const [seat, { acknowledged }] of players) {
    const prepared = acknowledged.flatMap((command) => (command.type === 'prepare' ? [command] : []));
    const wanted = prepared.flatMap(({ n, to }) => to.map((general) => `${n} to ${general}`));
    const sent = events.flatMap((event) =>
      event.type === 'sent' && event.letter.from === seat && 'n' in event.letter
        ? [`${event.letter.n} to ${event.letter.to}`]
        : [],
    );
    expect(sent, seat).toEqual(wanted);
    const answers = acknowledged.flatMap((command) => (command.type === 'answer' ? [command.re] : []));
    const answered = events.flatMap((event) => (event.type === 'answered' && event.by === seat ? [event.re] : []));
    expect(answered, seat).toEqual(answers);
    expect(answered.length + sent.length, seat).toBeGreaterThan(0);
  }
}
