/** The pages' real models and the server's real sessions, joined by poor lines, in simulated time. It needs fake timers. */
import { expect, vi } from 'vitest';
import { InProcessServer } from '../../../tools/bench/support/in-process-server.ts';
import { ClassModel } from '#client/class/base/class-model.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { leanSocket } from '#client/class/base/lean-socket.ts';
import { Outlet } from '#server/socket/outlet.ts';
import { playedIn } from '#shared/class/base/protocol.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { ClassPresence } from '#shared/host/class/base/presence.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { PIN } from '../../support/by-name.ts';
import { PoorLine } from './poor-line.ts';
import { OFFERED_PROTOCOLS } from './render.ts';

export const TICK_MS = 250;
export const FAKED = { toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance', 'Date'] };

/** The correct move by this player's own screen, if there is one. */
export function moveOnScreen({ view, play, now }) {
  if (play === null || play.view.ended || play.view.down || view.you.role !== 'player' || !view.game.running)
    return null;
  return playedIn(PROTOCOLS, play.header).teaching.playing.nextMove(play.view, now());
}

export class LectureHall {
  pages = [];

  constructor(seed) {
    this.server = new InProcessServer(`hall ${seed}`);
    this.dice = new Dice(`hall ${seed}`);
  }

  /** `kind`: `room`, `student`, or `desk` for a dashboard or a projector. */
  open(kind, { code, token }) {
    const line = new PoorLine(this.server);
    const connection = new Connection(kind === 'desk' ? leanSocket(line) : line);
    const model = new (kind === 'room' ? RoomModel : ClassModel)(OFFERED_PROTOCOLS, connection, { code, token });
    const page = { kind, code, token, line, model };
    this.pages.push(page);
    return page;
  }

  /** The host's page, and one for each seat. The game has begun, with bots in the other seats. */
  async room(settings, seats) {
    const host = this.open('room', await this.#ask('open', { name: 'Host', settings }));
    const players = [];
    for (const [i, seat] of seats.entries()) {
      players.push(this.open('room', await this.#ask('join', { code: host.code, name: `Player ${i}` })));
      expect(await this.answerTo(players[i].model.arrange({ type: 'sit', seat }))).toBeNull();
    }
    for (const type of ['fill', 'start']) expect(await this.answerTo(host.model.arrange({ type }))).toBeNull();
    await this.pass(1000);
    return [host, ...players];
  }

  /** A dashboard, a projector and the students' phones. */
  async class(plan, students) {
    const place = await this.#ask('openClass', { token: this.#token(), plan });
    const pages = [this.open('desk', place), this.open('desk', place)];
    for (let i = 0; i < students; i += 1) {
      const request = { code: place.code, name: `Student ${i}`, token: this.#token(), newPin: PIN };
      pages.push(this.open('student', await this.#ask('attend', request)));
    }
    await this.pass(1000);
    return pages;
  }

  async pass(milliseconds) {
    for (let passed = 0; passed < milliseconds; passed += TICK_MS) {
      this.server.clock.advance(TICK_MS);
      vi.advanceTimersByTime(TICK_MS);
      await this.carry();
    }
  }

  /** One packet each way, while the clocks stand still. */
  async carry() {
    for (const { line } of this.pages) line.tick();
    await this.server.settle();
  }

  /** A class sends its views, and a dashboard's bundles, a moment after a change. A game may end in that moment, which is another change. */
  async flush() {
    const changed = vi.spyOn(ClassPresence.prototype, 'changed');
    const gather = vi.spyOn(Outlet.prototype, 'gather');
    do {
      changed.mockClear();
      gather.mockClear();
      this.server.clock.advance(100);
      for (let packets = 0; packets < 4; packets += 1) await this.carry();
    } while (changed.mock.calls.length + gather.mock.calls.length > 0);
    gather.mockRestore();
    changed.mockRestore();
  }

  async until(holds) {
    for (let passed = 0; !holds(); passed += TICK_MS) {
      if (passed > 600_000) throw new Error(`After ten minutes, this still isn't so: ${holds}`);
      await this.pass(TICK_MS);
    }
  }

  async answerTo(asked) {
    const answers = [];
    void asked.then((answer) => answers.push(answer));
    await this.until(() => answers.length > 0);
    return answers[0];
  }

  async close() {
    for (const { model } of this.pages) model.close();
    await this.server.host.stop();
  }

  /** A class's link decides its road, so a seed's run repeats only if its tokens do. */
  #token() {
    return Array.from({ length: 32 }, () => this.dice.below(36).toString(36)).join('');
  }

  async #ask(name, request) {
    const line = this.server.connect();
    const answer = await this.answerTo(line.ask(name, request));
    line.close();
    expect(answer).toMatchObject({ ok: true });
    return answer;
  }
}
