/** Lets a player retry mistakes one at a time. This browser remembers the solved ones for each session. */
import type { PlayerCommand } from '../../../../../shared/protocols/paxos/play/commands.ts';
import { protocol } from '../../../../../shared/protocols/paxos/protocol.ts';
import type { PlayerLog } from '../../../../../shared/protocols/paxos/replay/retry.ts';
import {
  solutionFor,
  tryAgain,
  type Attempt,
  type Mistake,
  type Trial,
} from '../../../../../shared/protocols/paxos/replay/retry.ts';
import { recall, remember } from '../../../../platform/browser/storage.ts';
import type { PlayerGame } from '../../player-game.ts';
import { LivePlayerGame } from '../../../../game/model/live-player-game.svelte.ts';

export interface Task {
  /** The session's id in the library. */
  readonly session: string;
  readonly log: PlayerLog;
  readonly mistake: Mistake;
}

export class RetrySession {
  readonly tasks: readonly Task[];
  index = $state(0);
  /** The result of the last attempt. Null before the first. */
  trial = $state.raw<Trial | null>(null);
  /** Counts attempts. The table is reset after each one. */
  tries = $state(0);
  hinted = $state(false);
  shown = $state(false);
  #solved = $state.raw<readonly string[]>([]);

  constructor(tasks: readonly Task[]) {
    this.tasks = tasks;
    this.#solved = tasks.filter(isSolved).map(keyOf);
    this.go(
      Math.max(
        0,
        tasks.findIndex((task) => !this.isSolved(task)),
      ),
    );
  }

  get task(): Task | null {
    return this.tasks[this.index] ?? null;
  }

  get solved(): number {
    return this.#solved.length;
  }

  isSolved(task: Task): boolean {
    return this.#solved.includes(keyOf(task));
  }

  go(index: number): void {
    this.index = Math.min(Math.max(0, index), Math.max(0, this.tasks.length - 1));
    this.trial = null;
    this.hinted = false;
    this.shown = false;
  }

  /** A right attempt does not count once the solution was shown. The mistake stays unsolved. */
  attempt(attempt: Attempt): void {
    const { task } = this;
    if (task === null) return;
    this.tries += 1;
    this.trial = tryAgain(task.log, task.mistake, attempt);
    if (!this.trial.right || this.shown || this.isSolved(task)) return;
    this.#solved = [...this.#solved, keyOf(task)];
    remember(shelfOf(task.session), JSON.stringify([...solvedIn(task.session), task.mistake.count]));
  }

  solution(): PlayerCommand | null {
    return this.task === null ? null : solutionFor(this.task.log, this.task.mistake);
  }
}

/** The player's table right before the mistake. It shows no help, regardless of the original level. */
export function playBefore({ log, mistake }: Task): PlayerGame {
  const play = new LivePlayerGame({ ...log.header, level: 'exam' }, log.seat, protocol);
  play.take(log.events.slice(0, mistake.count));
  return play as unknown as PlayerGame;
}

const keyOf = ({ session, mistake }: Task): string => `${session} ${mistake.count}`;
const shelfOf = (session: string): string => `retry/${session}`;

function isSolved({ session, mistake }: Task): boolean {
  return solvedIn(session).includes(mistake.count);
}

function solvedIn(session: string): readonly number[] {
  try {
    const kept: unknown = JSON.parse(recall(shelfOf(session)) ?? '[]');
    return Array.isArray(kept) ? kept.filter((count): count is number => typeof count === 'number') : [];
  } catch {
    return [];
  }
}
