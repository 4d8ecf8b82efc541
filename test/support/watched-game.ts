/** A random game with every player watching: each one's view, folded from what is redacted for it. */
import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
import { RECORD_FORMAT } from '#shared/engine/game/header.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';
import { redactForPlayer, type RedactionContext } from '#shared/protocols/paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { ProtocolEvent } from '#shared/protocols/paxos/events.ts';
import { advance, generalIn, newReferee, type Referee } from '#shared/protocols/paxos/referee.ts';
import { isProposer, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import type { RandomGame } from './random-game.ts';

export class WatchedGame {
  readonly referee: Referee;
  readonly #views: ReadonlyMap<Seat, PlayerView>;
  readonly #around: RedactionContext;

  constructor({ header }: RandomGame) {
    this.referee = newReferee(header);
    const { referee } = this;
    this.#views = new Map(seatsOf(header.armies).map((seat) => [seat, newView(headerOf(header, seat), seat)]));
    this.#around = {
      settings: header,
      find: (id) => letterOf(referee.messages, id),
      notebook: (seat) => generalIn(referee, seat).notebook,
    };
  }

  get views(): Iterable<PlayerView> {
    return this.#views.values();
  }

  viewOf(seat: Seat): PlayerView {
    const view = this.#views.get(seat);
    if (view === undefined) throw new Error(`no view for ${seat}`);
    return view;
  }

  take(event: ProtocolEvent): void {
    const gameEvent: GameEvent =
      event.type === 'delivered' || event.type === 'captured' ? { ...event, copy: 1 } : event;
    for (const [seat, view] of this.#views) {
      const seen = redactForPlayer(gameEvent, seat, this.#around);
      if (seen !== null) viewEvent(view, seen);
    }
    advance(this.referee, event);
  }
}

function headerOf({ id, armies, acceptRule, tent }: RandomGame['header'], seat: Seat): PlayerHeader {
  const wish = isProposer(seat) ? '06:30' : null;
  return { format: RECORD_FORMAT, id, armies, acceptRule, tent, level: 'coached', wish };
}
