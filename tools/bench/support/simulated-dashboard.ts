/** Makes the requests of an instructor's dashboard that stays on its Now tab, or of a projector: it enters the class and every room. */
import { unpacked } from '#client/class/base/packed-response.ts';
import { votingRoundOf } from '#shared/class/meetings/discussion/open-discussion.ts';
import type { DashboardView } from '#shared/wire/class-view.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { RequestName, Requests } from '#shared/wire/schemas.ts';
import { LastViews, type PatchFrame } from '#shared/wire/view-patches.ts';
import type { Answer, LogFrame } from '#shared/wire/wire.ts';
import type { Line } from './in-process-server.ts';

/** As in client/class/meetings/steps/discuss/watch-votes.svelte.ts. */
const NOTES_MS = { busy: 2000, quiet: 10_000 };

/** As in client/class/meetings/steps/WallBattles.svelte: with more rooms, a projector shows only their scores. */
const MOST_PROJECTED_GAMES = 24;

interface Options {
  readonly isProjector?: boolean;
  /** False for the server of release 0.11.0, whose pages took patches alone, and followed every game. */
  readonly isLean?: boolean;
}

export class SimulatedDashboard {
  readonly #line: Pick<Line, 'on' | 'emit' | 'ask'>;
  readonly #credential: { readonly code: string; readonly token: string };
  /** The game whose log is followed in each room that was entered. */
  readonly #sessions = new Map<string, string | null>();
  /** How many events of each game have come. */
  readonly #have = new Map<string | null, number>();
  readonly #options: Required<Options>;
  #last: LastViews | null = null;
  readonly #fetched = new Map<string, { readonly text: string; readonly at: number }>();

  constructor(
    line: Pick<Line, 'on' | 'emit' | 'ask'>,
    credential: { readonly code: string; readonly token: string },
    { isProjector = false, isLean = true }: Options = {},
  ) {
    this.#options = { isProjector, isLean };
    this.#line = line;
    this.#credential = credential;
    line.on('log', (frame) => this.#seeLog(frame));
    line.on('room', (room) => {
      this.#last?.keepRoom(room);
      this.#showRoom(room);
    });
    line.on('patch', (frame) => this.#patch(frame));
    line.on('bundle', (frames) => {
      for (const [name, frame] of frames) {
        if (name === 'patch') this.#patch(frame);
        else this.#seeLog(frame);
      }
    });
  }

  get view(): DashboardView {
    if (this.#last === null) throw new Error('The dashboard has not entered its class.');
    return this.#last.desk;
  }

  /** Call it on every connection. After a drop, it never resolves. */
  enter(): Promise<void> {
    return new Promise((resolve, reject) => {
      const form = this.#options.isLean ? { lean: true } : { patches: true };
      this.#line.emit('enterClass', { ...this.#credential, ...form }, (answer) => {
        if (!answer.ok) return reject(new Error(`The dashboard was refused: ${answer.code}`));
        this.#last = new LastViews(answer.class as DashboardView);
        for (const code of this.view.rooms) this.#enterRoom(code, this.#sessions.get(code) ?? null);
        resolve();
      });
    });
  }

  /** The term cannot go on after the instructor has been refused. */
  async ask<Name extends RequestName>(name: Name, request: Requests[Name]) {
    const answer = unpacked(await this.#line.ask(name, request));
    if (!answer.ok) throw new Error(`${name} ${JSON.stringify(request).slice(0, 200)} was refused: ${answer.code}`);
    return answer as Extract<Answer<Name>, { ok: true }>;
  }

  /** Fetches what is in no view: the answers by name during a vote or the exit ticket, and the marks at the last step. */
  async refetch(now: number): Promise<void> {
    const { discussion, agenda, marking, meeting, students } = this.view;
    if (discussion !== null) {
      const { number, stage, voted } = discussion;
      const quiet = votingRoundOf(stage) === null ? 0 : Math.floor(now / NOTES_MS.quiet);
      if (this.#isDue('other votes', number, now, 0)) await this.ask('discussion', { others: true });
      if (this.#isDue('notes', [number, stage, voted, quiet], now, NOTES_MS.busy)) await this.ask('discussion', {});
    }
    const isTicket = agenda.steps[agenda.at]?.kind === 'ticket';
    // The pause is that of client/class/meetings/steps/ticket/ticket-results.svelte.ts.
    if (
      isTicket &&
      this.#isDue('ticket', [marking.changes, students.length], now, Math.max(1000, 15 * students.length))
    )
      await this.ask('ticketAnswers', {});
    // The page pauses for a millisecond for each cell of the gradebook.
    const pause = Math.max(1000, students.length * (2 * meeting - 1));
    if (agenda.steps[agenda.at]?.kind !== 'end' || !this.#isDue('marks', marking, now, pause)) return;
    await this.ask('gradebook', {});
    await this.ask('marks', { scope: { meeting } });
  }

  #isDue(what: string, inputs: unknown, now: number, pause: number): boolean {
    const last = this.#fetched.get(what);
    const text = JSON.stringify(inputs);
    if (last !== undefined && (last.text === text || now < last.at + pause)) return false;
    this.#fetched.set(what, { text, at: now });
    return true;
  }

  get #needsLogs(): boolean {
    const { isProjector, isLean } = this.#options;
    return !isProjector || !isLean || this.view.rooms.length <= MOST_PROJECTED_GAMES;
  }

  #patch(frame: PatchFrame): void {
    const view = this.#last?.take(frame) ?? null;
    if (view === null) throw new Error('The dashboard missed a patch.');
    if ('role' in view) this.#enterRooms();
    else this.#showRoom(view);
  }

  #enterRooms(): void {
    for (const code of this.view.rooms) if (!this.#sessions.has(code)) this.#enterRoom(code, null);
  }

  #showRoom({ code, game }: RoomView): void {
    if (this.#needsLogs && game !== null && game.session !== this.#sessions.get(code))
      this.#enterRoom(code, game.session);
  }

  #enterRoom(code: string, session: string | null): void {
    this.#sessions.set(code, session);
    const have = this.#have.get(session) ?? 0;
    const request = { code, token: this.#credential.token, session, have, beside: true };
    this.#line.emit('enter', this.#needsLogs ? request : { ...request, log: false }, (response) => {
      const answer = unpacked(response);
      if (answer.ok) this.#showRoom(answer.room);
      if (answer.ok && answer.log !== null) this.#seeLog(answer.log);
    });
  }

  #seeLog({ session, from, events }: LogFrame): void {
    this.#have.set(session, from + events.length);
  }
}
