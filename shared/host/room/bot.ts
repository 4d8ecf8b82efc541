/**
 * A bot in a seat. It sees only the seat's own log. It sends commands at a human pace, through the same checks as
 * people. All its times are game time.
 */
import type { OfficerTemper } from '../../paxos/play/bots/officer-bot.ts';
import { honestBot, stageBot } from '../../paxos/play/bots/script-bot.ts';
import type { PlayerCommand } from '../../paxos/play/commands.ts';
import type { Part } from '../../paxos/play/script-progress.ts';
import { LEAST_PATIENCE } from '../../paxos/play/script.ts';
import type { PlayerHeader } from '../../paxos/play/header.ts';
import { patienceOf } from '../../paxos/play/patience.ts';
import type { PlayerEvent } from '../../paxos/play/redact.ts';
import { newView, viewEvent, type PlayerView } from '../../paxos/play/view.ts';
import { isRequest } from '../../paxos/letters.ts';
import { armyOf, isAcceptor, type Seat } from '../../game/seats.ts';
import type { RoomSettings } from '../../room/settings.ts';

export interface BotOptions {
  readonly seat: Seat;
  readonly header: PlayerHeader;
  readonly settings: Pick<RoomSettings, 'valley' | 'pace'>;
  /** The seat's part in a lesson. It is updated in place, so it is always current. */
  readonly part: Part | null;
  /** Calls `ring` after this much game time. Returns a function that cancels the timer. */
  readonly after: (milliseconds: number, ring: () => void) => () => void;
  /** 0 ≤ x < 1 */
  readonly chance: () => number;
  readonly now: () => number;
  /** Whether several people play in this game. */
  readonly company: () => boolean;
  /** The view of the person who plays alone, if the bots wait for that person's answers. It only affects timing. */
  readonly soloView: () => PlayerView | null;
  /** Whether game time is running. */
  readonly running: () => boolean;
  /** Returns false if the command is refused. */
  readonly act: (seat: Seat, command: PlayerCommand) => boolean;
}

/** The polling interval of a waiting officer. */
const GLANCE_MS = 1000;
/** After this long, a solo player is taken to be ignoring a letter. */
const IGNORED_MS = 120_000;

export class Bot {
  readonly #options: BotOptions;
  readonly #view: PlayerView;
  readonly #temper: OfficerTemper;
  /** Also null after the bot has dropped its part. */
  #part: Part | null;
  /** The game time at which this officer may start. It lets the officers of earlier armies go first. */
  readonly #begins: number;
  #stopTimer: (() => void) | null = null;
  #thinking = false;

  constructor(options: BotOptions) {
    this.#options = options;
    const { seat, header, settings, part } = options;
    this.#view = newView(header, seat);
    this.#part = part;
    const army = armyOf(seat);
    const roundTrip = 2 * settings.valley.walk[1] + 2 * settings.pace[1];
    this.#temper = {
      wish: header.wish ?? '06:00',
      patience: Math.max(LEAST_PATIENCE, part?.plan.patience ?? 4000 + roundTrip * (1 + 0.4 * army)),
      used: part?.plan.used ?? 0,
    };
    const { cues = [], temper } = part?.plan ?? {};
    const isPrompt = cues.length > 0 || temper === 'echo' || header.mission !== undefined;
    this.#begins = isPrompt ? 0 : roundTrip * (army - 1) * 2;
  }

  take(events: readonly PlayerEvent[]): void {
    for (const event of events) viewEvent(this.#view, event);
  }

  /** Plans the next command after a possible change, unless one is already planned. */
  wake(): void {
    if (this.#thinking || !this.#options.running()) return;
    const command = this.#next();
    const [shortest, longest] = this.#options.settings.pace;
    if (command !== null) {
      this.#thinking = true;
      this.#after(shortest + (longest - shortest) * this.#options.chance(), () => {
        this.#thinking = false;
        this.#actNow();
      });
    } else if (!isAcceptor(this.#options.seat)) {
      this.#after(GLANCE_MS, () => {
        this.wake();
      });
    }
  }

  stop(): void {
    this.#stopTimer?.();
    this.#stopTimer = null;
    this.#thinking = true;
  }

  #actNow(): void {
    // The planned command may be out of date by now.
    const command = this.#options.running() ? this.#next() : null;
    if (command === null || this.#options.act(this.#options.seat, command) || this.#part === null) return;
    // The part's command can never succeed. The bot plays on without the part instead of retrying forever.
    this.#part = null;
    this.wake();
  }

  #next(): PlayerCommand | null {
    const { seat, now } = this.#options;
    const view = this.#view;
    const silent = view.proposer.highest === 0 && view.knowledge.told.size === 0;
    if (!isAcceptor(seat) && silent && now() < this.#begins) return null;
    return this.#part === null
      ? honestBot(view, this.#freeTemper(), now())
      : stageBot(view, this.#part, this.#soloTemper(), now());
  }

  /**
   * An officer's timeout doesn't run while a solo general is answering. A short timeout can then recover quickly from
   * lost letters without burying a slow player in new ballots.
   */
  #soloTemper(): OfficerTemper {
    const player = this.#options.soloView();
    if (player === null) return this.#temper;
    const waited = Math.max(0, busyUntil(player) - this.#view.lastSentAt);
    return { ...this.#temper, patience: this.#temper.patience + waited };
  }

  /** A bot without a part waits at least as long as human players are told to wait. */
  #freeTemper(): OfficerTemper {
    if (!this.#options.company()) return this.#soloTemper();
    return { ...this.#temper, patience: Math.max(this.#temper.patience, patienceOf(this.#view)) };
  }

  #after(milliseconds: number, ring: () => void): void {
    this.#stopTimer?.();
    this.#stopTimer = this.#options.after(milliseconds, ring);
  }
}

/** The game time of a general's last reply or, while its latest request is unanswered, the time to stop waiting. */
function busyUntil({ received, lastSentAt }: PlayerView): number {
  const latest = [...received.values()].filter(({ letter }) => isRequest(letter)).at(-1);
  return latest === undefined || latest.answered ? lastSentAt : latest.firstAt + IGNORED_MS;
}
