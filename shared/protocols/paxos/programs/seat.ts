/**
 * A student's program in one seat of one live game. This folds the seat's log, and says what to tell the program next and
 * which moves its answer stands for. The caller takes one turn at a time, and finishes its moves before the next.
 */
import { orderForToldTime } from '../play/bots/general-bot.ts';
import { claimOf, highestPromisedRound } from '../play/bots/officer-bot.ts';
import type { ChooseCommand } from '#shared/engine/game/commands.ts';
import { isBattle, isNight } from '#shared/engine/game/mode.ts';
import type { PlayerCommand } from '../play/commands.ts';
import type { PlayerHeader } from '../play/header.ts';
import { isRefused, patienceInBattle, patienceOf } from '../play/patience.ts';
import type { PlayerEvent } from '../play/redact.ts';
import { moveForCue } from '../play/scene/moves.ts';
import type { Cue } from '../play/scene/scene.ts';
import { newView, viewEvent, type PlayerView } from '../play/view.ts';
import { isRequest, samePair, type Pair, type Reply, type Request } from '../letters.ts';
import { EMPTY_NOTEBOOK, type Notebook } from '../notebook.ts';
import { ownNumbers } from '../own-numbers.ts';
import { armyOf, isAcceptor, seatsOf, type Seat } from '#shared/engine/game/seats.ts';
import { initFor, inputFor, type Input, type Output } from './lines.ts';

export type ProgramMove = PlayerCommand | ChooseCommand;

/** A line for the program, or a move that is made on its behalf. */
export type ProgramTurn =
  | { readonly input: Input; readonly movesFor: (output: Output) => readonly ProgramMove[] }
  | { readonly move: ProgramMove }
  /** A lesson insists on an accept for a round that the program didn't begin or has given up. */
  | { readonly isStranded: true };

/** An acceptor's last `store`, and the notebook in it. */
interface Saved {
  readonly stored: unknown;
  readonly notebook: Notebook;
}

/** The timeout among bots and programs, which answer sooner than people. All waits are milliseconds of game time. */
const QUICK_PATIENCE = 20_000;
/** The least time between two timeouts. Each army waits this much longer than the previous one, which ends duels. */
const BACKOFF = 5000;

export class ProgramSeat {
  readonly view: PlayerView;
  /** Every arrival, including duplicates. A request stays until the log shows its answer. */
  #inbox: (Request | Reply)[] = [];
  #needsInit = true;
  #saved: Saved = { stored: null, notebook: EMPTY_NOTEBOOK };
  /** An acceptor's `store` takes effect only if the server accepts the answer that carries it. */
  #saving: Saved | null = null;
  /** The request that the program is answering, and whether the server has refused that answer. */
  #answering: { readonly letter: Request; isRefused: boolean } | null = null;
  /** Null until the program's first timeout since it last started. */
  #timedOutAt: number | null = null;
  #timedOutFor: Cue | null = null;
  #decision: Pair | null = null;
  /** The program's own prepares and accepts, by kind and number. */
  readonly #proposed = new Set<string>();
  /** The highest number that a bot or an earlier player has used in this seat. The program doesn't know of it. */
  #usedByOthers = 0;
  #skipped = 0;
  /** Moves on the program's behalf that the server has refused. They are not tried again. */
  readonly #refused = new Set<string>();

  constructor(header: PlayerHeader, seat: Seat) {
    this.view = newView(header, seat);
  }

  see(event: PlayerEvent): void {
    viewEvent(this.view, event);
    if (event.type === 'delivered' && event.letter.kind !== 'announce') this.#inbox.push(event.letter);
    if (event.type === 'answered') this.#remove(event.re);
    if (
      event.type === 'sent' &&
      isRequest(event.letter) &&
      !this.#proposed.has(`${event.letter.kind} ${event.letter.n}`)
    ) {
      this.#usedByOthers = Math.max(this.#usedByOthers, event.letter.n);
    }
    if (event.type === 'crashed') {
      this.#inbox = [];
      this.#needsInit = true;
      this.#answering = null;
      this.#decision = null;
    }
  }

  /** Null while there is nothing to do. `now` is game time. `company`: people play in other seats. */
  next(now: number, company: boolean): ProgramTurn | null {
    const { cue, down, ended, paused } = this.view;
    if (ended || paused) return null;
    // A lesson's questions are for people. An empty answer lets the lesson continue.
    if (cue?.task === 'ask') return this.#onBehalf({ type: 'choose', step: cue.step, option: '' });
    if (down) return null;
    this.#followNotebook();
    if (this.#needsInit) return this.#init();
    return this.#onBehalf(this.#closingMove()) ?? this.#nextLetter() ?? this.#timeout(now, company);
  }

  /** False if a raid or a bot has made the move obsolete while it waited to be sent. */
  isCurrent(move: ProgramMove): boolean {
    if (this.view.ended) return false;
    if (move.type === 'choose') return true;
    if (move.type === 'answer') return this.#answering?.letter.id === move.re;
    return !this.#needsInit && !(isProposal(move) && move.n <= this.#usedByOthers);
  }

  /** A refused proposal is like a lost letter. A refused answer is replaced by silence, so that a lesson can continue. */
  refuse(move: ProgramMove): void {
    if (move.type === 'answer') {
      if (this.#answering?.isRefused === false) this.#answering.isRefused = true;
      else this.#remove(move.re);
    } else if (move.type === 'claim' || move.type === 'announce') this.#decision = null;
    else if (!isProposal(move)) this.#refused.add(JSON.stringify(move));
  }

  #remove(id: string): void {
    const index = this.#inbox.findIndex((letter) => letter.id === id);
    if (index !== -1) this.#inbox.splice(index, 1);
    if (this.#answering?.letter.id === id) this.#answering = null;
  }

  /** Restarts an acceptor whose notebook isn't what it stored: after a refusal, a lesson's rain, or a bot's answers. */
  #followNotebook(): void {
    const { notebook } = this.view;
    if (this.#saving !== null && sameNotebook(this.#saving.notebook, notebook)) this.#saved = this.#saving;
    else if (this.#saving !== null) this.#needsInit = true;
    this.#saving = null;
    if (sameNotebook(this.#saved.notebook, notebook)) return;
    this.#saved = { stored: sameNotebook(notebook, EMPTY_NOTEBOOK) ? null : notebook, notebook };
    this.#needsInit = true;
  }

  #init(): ProgramTurn {
    const { seat, header } = this.view;
    this.#needsInit = false;
    this.#timedOutAt = null;
    const proposer = isAcceptor(seat) ? undefined : { value: header.wish ?? '06:00', ...ownNumbers(seat, header) };
    const input = initFor(seat, header.armies, this.#saved.stored, proposer);
    return { input, movesFor: (output) => (isAcceptor(seat) ? this.#write(output) : this.#propose(output)) };
  }

  #nextLetter(): ProgramTurn | null {
    if (this.#answering?.isRefused === true) {
      return { move: { type: 'answer', re: this.#answering.letter.id, entry: {}, reply: null } };
    }
    this.#inbox = this.#inbox.filter((letter) => isRequest(letter) || letter.n > this.#usedByOthers);
    const [letter] = this.#inbox;
    if (letter === undefined) return null;
    if (!isRequest(letter)) {
      this.#inbox.shift();
      return { input: inputFor(letter), movesFor: (output) => this.#propose(output) };
    }
    this.#answering = { letter, isRefused: false };
    return {
      input: inputFor(letter),
      movesFor: (output) => [{ type: 'answer', re: letter.id, entry: this.#save(output), reply: output.reply }],
    };
  }

  #save({ store, notebook }: Output): Partial<Notebook> {
    if (notebook !== null) this.#saving = { stored: store, notebook };
    return notebook ?? {};
  }

  /** Handles a `store` in answer to `init`. A refused write isn't retried, because a restart would only repeat it. */
  #write({ store, notebook }: Output): readonly ProgramMove[] {
    if (notebook === null) return [];
    if (sameNotebook(notebook, this.view.notebook)) {
      this.#saved = { stored: store, notebook };
      return [];
    }
    const move: ProgramMove = { type: 'write', entry: notebook };
    if (this.#refused.has(JSON.stringify(move))) return [];
    this.#saving = { stored: store, notebook };
    return [move];
  }

  #propose({ store, send, decide }: Output): readonly ProgramMove[] {
    if (store !== undefined) this.#saved = { ...this.#saved, stored: store };
    if (!this.#needsInit) this.#decision = decide ?? this.#decision;
    const moves: Proposal[] = [];
    for (const { to, ...content } of send) {
      if (content.n <= this.#usedByOthers) continue;
      this.#proposed.add(`${content.type} ${content.n}`);
      const last = moves.at(-1);
      if (last !== undefined && !last.to.includes(to) && sameContent(last, content)) {
        moves[moves.length - 1] = { ...last, to: [...last.to, to] };
      } else moves.push({ ...content, to: [to] });
    }
    // The program's number was taken, so it is asked for its next one right away.
    if (send.length > 0 && moves.length === 0 && this.#skipped < this.#usedByOthers) {
      this.#skipped = this.#skipped + 1;
      this.#timedOutAt = null;
      this.#timedOutFor = null;
    }
    return moves;
  }

  /** After `decide`: the claim, the announcement and the order. Otherwise, the order that the seat was told of. */
  #closingMove(): ProgramMove | null {
    const { view } = this;
    if (this.#decision === null)
      return view.cue?.task === 'obey' ? moveForCue(view, view.cue, '') : orderForToldTime(view);
    const { n, value } = this.#decision;
    if (!view.claims.some((claim) => samePair(claim, { n, value }))) return claimOf(view, n, value);
    if (!view.sent.some((letter) => letter.kind === 'announce' && letter.value === value)) {
      return { type: 'announce', to: seatsOf(view.header.armies).filter((seat) => seat !== view.seat), value };
    }
    return view.order === undefined ? { type: 'order', value } : null;
  }

  #onBehalf(move: ProgramMove | null): ProgramTurn | null {
    return move === null || this.#refused.has(JSON.stringify(move)) ? null : { move };
  }

  #timeout(now: number, company: boolean): ProgramTurn | null {
    if (isAcceptor(this.view.seat) || !this.#isTimeoutDue(now, company)) return null;
    const { cue } = this.view;
    // The lesson holds back every new prepare, so more timeouts wouldn't help.
    const insists = cue?.task === 'accept' && cue.step === this.#timedOutFor?.step;
    if (insists && highestPromisedRound(this.view) !== null) return { isStranded: true };
    this.#timedOutAt = now;
    this.#timedOutFor = cue;
    return { input: { type: 'timeout' }, movesFor: (output) => this.#propose(output) };
  }

  #isTimeoutDue(now: number, company: boolean): boolean {
    const { view } = this;
    const { cue, header, knowledge, lastSentAt, seat } = view;
    if (header.officers !== undefined && cue?.task !== 'play') {
      // A lesson says when it is an officer's turn, and says so again when the round has stalled.
      if (cue === null || cue.task === 'obey') return false;
      if (cue !== this.#timedOutFor) return true;
    } else if (this.#decision !== null || knowledge.told.size > 0) return false;
    if (this.#timedOutAt === null) return true;
    const backoff = BACKOFF * armyOf(seat);
    const quick = backoff + (isRefused(view) ? 0 : QUICK_PATIENCE);
    const patient = isBattle(header) ? patienceInBattle(view, true) : patienceOf(view);
    const patience = company || isNight(header) ? patient : quick;
    return now - lastSentAt >= patience && now - this.#timedOutAt >= backoff;
  }
}

type Proposal = Extract<ProgramMove, { type: 'prepare' | 'accept' }>;

function isProposal(move: ProgramMove): move is Proposal {
  return move.type === 'prepare' || move.type === 'accept';
}

function sameContent(a: { type: string; n: number; value?: string }, b: typeof a): boolean {
  return a.type === b.type && a.n === b.n && a.value === b.value;
}

function sameNotebook(a: Notebook, b: Notebook): boolean {
  return a.promised === b.promised && samePair(a.accepted, b.accepted);
}
