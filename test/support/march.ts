/** A night of the march in the engine alone, with each seat's log as it would be sent. */
import { fakeClock } from '../../tools/bench/support/fake-clock.ts';
import { sha256 } from '#shared/engine/game/chance.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { seatsOf } from '#shared/engine/game/seats.ts';
import { RunningGame } from '#shared/host/room/game.ts';
import { nextMarchMove } from '#shared/protocols/paxos/march/bots.ts';
import { hosted } from '#shared/protocols/paxos/march/hosted.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';

export class Night {
  clock = fakeClock();
  lines = [];

  /** `header` replaces what was dealt. */
  constructor(id, { seed = 'seed', armies = 3, level = 'exam', header = {} } = {}) {
    const settings = { ...campaignSettings(hosted.outline, armies), level };
    this.seats = seatsOf(armies);
    const dealt = hosted.hosting.dealNight(
      { id, armies, people: this.seats, settings, previous: null },
      new Dice(seed),
    );
    this.header = { ...gameHeader(hosted.outline, { ...settings, ...dealt }, 'night', seed), campaign: {}, ...header };
    const chairs = new Map(this.seats.map((seat, i) => [seat, { member: `m${i + 1}`, bot: false }]));
    this.game = RunningGame.begin(
      { protocol: hosted, header: this.header, clock: this.clock, sha256, keep: 1, speed: 1 },
      chairs,
    );
    this.views = Object.fromEntries(this.seats.map((seat) => [seat, this.game.newView(seat)]));
    this.logs = Object.fromEntries(this.seats.map((seat) => [seat, []]));
    this.#publish();
  }

  get text() {
    return `${this.lines.join('\n')}\n`;
  }

  /** Returns the refusal, or null. */
  act(seat, move) {
    const refusal = this.game.act(move, seat === 'host' ? { role: 'host' } : { role: 'player', seat }, null);
    this.#publish();
    return refusal;
  }

  /** A bot takes over from the players of these seats. */
  cover(...seats) {
    for (const seat of seats) {
      const player = `m${this.seats.indexOf(seat) + 1}`;
      this.game.act({ type: 'seat', seat, player, bot: true }, { role: 'room' }, null);
    }
    this.#publish();
  }

  wait(milliseconds) {
    this.clock.advance(milliseconds);
    this.game.arrive();
    this.#publish();
  }

  /** Each of these seats makes the move that a bot would. */
  dutifully(...seats) {
    for (const seat of seats) {
      const move = nextMarchMove(this.views[seat], this.game.now());
      const refusal = move && this.act(seat, move);
      if (refusal) throw new Error(`${seat}: ${JSON.stringify([move, refusal])}`);
    }
  }

  #publish() {
    for (const { lines } of this.game.take()) this.lines.push(...lines);
    this.game.publish();
    for (const seat of this.seats) {
      for (const event of this.game.viewers.get(seat).publish()) {
        this.logs[seat].push(event);
        hosted.viewEvent(this.views[seat], event);
      }
    }
  }
}
