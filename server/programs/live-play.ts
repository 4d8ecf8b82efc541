/** Plays a student's program in a live room, game after game, until it is stopped or loses its seat. */
import type { Verdict } from '#shared/protocols/paxos/judge/verdict.ts';
import type { PlayerHeader } from '#shared/protocols/paxos/play/header.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { explainIgnored } from '#shared/learning/lab/ignored-fields.ts';
import { OUTPUT_FIELDS, type Input, type Output } from '#shared/protocols/paxos/programs/lines.ts';
import { ProgramSeat, type ProgramMove, type ProgramTurn } from '#shared/protocols/paxos/programs/seat.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { LogFrame, VerdictFrame } from '#shared/wire/wire.ts';
import { eventCommentary, inputWords, refusedMoveWords, verdictWords } from './commentary.ts';
import type { Program } from './program.ts';
import { OTHER_PROTOCOL_ERROR, RoomConnection, SeatError, type SeatAddress } from './room-connection.ts';
import type { SeatInstructions } from '#shared/protocols/paxos/play/stage.ts';

/** How often an idle proposer checks whether its round has stalled. */
const POLL_MS = 250;
const ADVICE = 'Ask the host for another lesson or a free game.';

export class LivePlay {
  readonly #to: SeatAddress;
  readonly #program: Program<Input, Output>;
  readonly #say: (text: string) => void;
  readonly #connection: RoomConnection;
  readonly #ignored = new Set<string>();
  #room: RoomView | null = null;
  #roomSeenAt = 0;
  #game: { readonly session: string; readonly seat: ProgramSeat; isJudged: boolean } | null = null;
  #wake = (): void => undefined;
  #fail: (error: unknown) => void = () => undefined;
  #isStopped = false;

  constructor(to: SeatAddress, program: Program<Input, Output>, say: (text: string) => void) {
    this.#to = to;
    this.#program = program;
    this.#say = say;
    this.#connection = new RoomConnection(to, {
      room: (room) => this.#seeRoom(room),
      log: (frame) => this.#seeLog(frame),
      verdict: (frame) => this.#seeVerdict(frame),
      say,
      fail: (error) => this.#fail(error),
    });
  }

  /** Resolves once `stop` has fired, and rejects if the program or the seat fails. Either way, it leaves the room. */
  async run(stop: AbortSignal): Promise<void> {
    try {
      await new Promise<void>((resolve, reject) => {
        this.#fail = reject;
        stop.addEventListener('abort', () => resolve());
        this.#play().catch(reject);
      });
    } finally {
      this.#isStopped = true;
      await this.#connection.close();
    }
  }

  async #play(): Promise<void> {
    await this.#connection.open();
    while (!this.#isStopped) {
      this.#program.confirmRunning();
      const seat = this.#game?.seat;
      const turn = seat === undefined ? null : this.#nextTurn(seat);
      if (seat !== undefined && turn !== null) await this.#take(seat, turn);
      else await this.#idle();
    }
  }

  #nextTurn(seat: ProgramSeat): ProgramTurn | null {
    const room = this.#room;
    if (!this.#connection.isLive || room?.game?.running !== true || !this.#isPlaying(seat)) return null;
    const now = room.game.now + (performance.now() - this.#roomSeenAt) * room.game.speed;
    const company = room.seats.some(({ member, bot, program }) => member !== null && !bot && program !== true);
    return seat.next(Math.max(now, seat.view.at), company);
  }

  #isPlaying(seat: ProgramSeat): boolean {
    const room = this.#room;
    const isSameGame = this.#game?.seat === seat && room?.game?.session === this.#game.session;
    return isSameGame && room.phase === 'playing' && !isCovered(room);
  }

  async #take(seat: ProgramSeat, turn: ProgramTurn): Promise<void> {
    if ('isStranded' in turn) {
      throw new SeatError(
        `This lesson has ${this.#to.seat} continue an old round, which a program can't do. ${ADVICE}`,
      );
    }
    let moves: readonly ProgramMove[];
    if ('move' in turn) moves = [turn.move];
    else {
      this.#say(inputWords(turn.input));
      const output = await this.#program.ask(turn.input);
      const ignored = output.ignored?.filter((field) => !this.#ignored.has(field)) ?? [];
      for (const field of ignored) this.#ignored.add(field);
      for (const line of explainIgnored(ignored, OUTPUT_FIELDS)) this.#say(line);
      moves = turn.movesFor(output);
    }
    for (const move of moves) {
      const refusal = await this.#connection.act(move, () => this.#isPlaying(seat) && seat.isCurrent(move));
      if (refusal === null || !seat.isCurrent(move)) continue;
      // These are not the program's fault, and the next frame will report their cause.
      if (['bot-plays', 'no-game', 'after-end', 'seat-down'].includes(refusal.code)) return this.#idle();
      seat.refuse(move);
      this.#say(refusedMoveWords(move, refusal));
    }
  }

  #idle(): Promise<void> {
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, POLL_MS);
      this.#wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }

  #seeRoom(room: RoomView): void {
    const before = this.#room;
    this.#room = room;
    this.#roomSeenAt = performance.now();
    const obstacle = obstacleIn(room, this.#to);
    if (obstacle !== null) {
      this.#isStopped = true;
      return this.#fail(new SeatError(obstacle));
    }
    if (before === null && room.phase !== 'playing') this.#say('Waiting for the host to start the game.');
    if (before !== null && isCovered(room) !== isCovered(before)) {
      this.#say(isCovered(room) ? 'A bot has taken over the seat.' : 'The program has its seat back.');
    }
    this.#wake();
  }

  #seeLog({ session, from, events }: LogFrame): void {
    const room = this.#room;
    if (this.#isStopped) return;
    // A connection that has received no events yet gets the same game from 0 again.
    const isKnown = this.#game?.session === session && (from > 0 || this.#game.seat.view.count === 0);
    if (!isKnown) {
      if (room?.phase !== 'playing' || room.game?.session !== session) return;
      this.#game = { session, seat: new ProgramSeat(room.game.header as PlayerHeader, this.#to.seat), isJudged: false };
      this.#say(
        `\nThe game begins. The program is ${isAcceptor(this.#to.seat) ? 'acceptor' : 'proposer'} ${this.#to.seat}.`,
      );
    }
    for (const event of events as readonly PlayerEvent[]) {
      this.#game?.seat.see(event);
      const words = eventCommentary(event);
      if (words !== null) this.#say(words);
    }
    this.#wake();
  }

  #seeVerdict({ session, verdict }: VerdictFrame): void {
    const game = this.#game;
    if (game?.session !== session || game.isJudged) return;
    game.isJudged = true;
    this.#say(`${verdictWords(verdict as Verdict, this.#to.seat)}\nWaiting for the next game. Press Ctrl+C to leave.`);
  }
}

function isCovered({ seats, you }: RoomView): boolean {
  return seats.some(({ seat, bot }) => seat === you.seat && bot);
}

/** Why the program can't play in this room, or null if it can. */
function obstacleIn(room: RoomView, { seat }: SeatAddress): string | null {
  const { phase, game, you } = room;
  if (protocolIdOf(room) !== outline.id) return OTHER_PROTOCOL_ERROR;
  if (you.seat !== seat) return `The room no longer has seat ${seat}. Run the command again with another seat.`;
  if (phase !== 'playing') return null;
  if ((game?.header as PlayerHeader | undefined)?.letters === 'announcements') {
    return `This game has only announcements, so a Paxos program has nothing to play. ${ADVICE}`;
  }
  const isScripted = ((you.part as SeatInstructions | null)?.cues?.length ?? 0) > 0;
  return isScripted ? `This lesson gives ${seat} a script, which a program can't follow. ${ADVICE}` : null;
}
