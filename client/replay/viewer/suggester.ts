/** Answers "What if?" by playing a game out, and finds the questions that are worth asking. */
import type { GameEvent } from '#shared/engine/game/events.ts';
import type { RecordEvent, SessionRecord } from '#shared/engine/game/record.ts';
import { sharedBy, sideLineOf, type Action, type SideLine } from '#shared/engine/replay/side-line.ts';
import type { Lazy } from '../../platform/browser/lazy.svelte.ts';
import type { NamedCast } from '../../ui/words/named-cast.ts';
import type { ReplayedGame } from './game.svelte.ts';
import type { MoveLine } from './moves.ts';
import { sideLineQuestion } from './questions.ts';

/** An action in place of what happened after an event. */
export interface Alternative {
  readonly after: number;
  readonly action: Action;
}

export interface WhatIfEngine {
  /** The game's events after an action at the event `seq`, or why it is impossible. */
  playOn(record: SessionRecord, seq: number, action: Action): readonly RecordEvent[] | (() => string);
  /** What could have gone otherwise in the move that consists of these events. */
  alternatives(record: SessionRecord, move: readonly GameEvent[]): readonly Alternative[];
  /** A key for comparing results. Games with the same result have the same key, wherever each of them stops. */
  gist(record: SessionRecord): string;
}

/** The events of a game in which one action is changed, and correct players play the rest. */
export function playWhatIf(
  analyser: WhatIfEngine,
  record: SessionRecord,
  after: number,
  action: Action | null,
): readonly RecordEvent[] | (() => string) {
  const events = action === null ? record.events.slice(0, after) : analyser.playOn(record, after, action);
  if (typeof events === 'function') return events;
  const like = { events: record.events, from: sharedBy(record.events, events) };
  return analyser.playOn({ ...record, events }, Infinity, { type: 'finish', like });
}

interface Trial {
  readonly line: SideLine;
  /** The change itself, and not only the correct play after it, leads to another result. */
  readonly matters: boolean;
  /** Trials of the same kind teach the same lesson, so different kinds are preferred. */
  readonly kind: string;
}

/** How many questions to offer. */
const OFFERED = 3;
/** How many moves to look through for them. */
const SEARCHED = 24;
/** The most events in a game whose questions are tried. Each is played out, which would block the page in a longer game. */
const LONGEST = 1000;

export class WhatIfSuggester {
  readonly #played: ReplayedGame;
  readonly #record: SessionRecord;
  readonly #analyser: Lazy<WhatIfEngine> | undefined;
  readonly #trials = new Map<MoveLine, readonly Trial[]>();

  constructor(played: ReplayedGame, record: SessionRecord, analyser: Lazy<WhatIfEngine> | undefined) {
    this.#played = played;
    this.#record = record;
    this.#analyser = record.events.length <= LONGEST ? analyser : undefined;
  }

  /** Yields the suggestions found so far after every step, even one that adds none, so that the caller can stop the search. */
  async *suggest(move: number, veiled: boolean, cast: NamedCast): AsyncGenerator<readonly SideLine[]> {
    const found = new Map<string, SideLine>();
    const now = this.#played.lines('all')[move]?.last ?? 0;
    const revealsMore = ({ from, corrects = [] }: SideLine): boolean => veiled && Math.max(from, ...corrects) > now;
    for await (const line of this.#candidates(move, veiled)) {
      const question = line && !revealsMore(line) && sideLineQuestion({ played: this.#played, line }, cast);
      if (line && question && !found.has(question)) found.set(question, line);
      yield [...found.values()];
      if (found.size === OFFERED) return;
    }
  }

  /**
   * Yields a mistake's correction first, then the best question about the move on screen, then the nearest that change
   * the result. With `veiled`, that order would reveal later events, so it yields the latest moves' questions instead.
   */
  async *#candidates(move: number, veiled: boolean): AsyncGenerator<SideLine | null> {
    const lines = this.#played.lines('all');
    const fault = lines[move]?.fault ?? (veiled ? undefined : this.#played.causes[0]);
    yield fault ? this.#played.repairOf(fault.seq) : null;
    const analyser = await this.#analyser?.load().catch(() => undefined);
    if (analyser === undefined) return;
    // Turning points are the likeliest to matter.
    const distance = (i: number): number => Math.abs(i - move) / (!veiled && lines[i]?.stops.length ? 4 : 1);
    const nearest = [...lines.keys()].filter((i) => !veiled || i <= move).sort((a, b) => distance(a) - distance(b));
    const kinds = new Set<string>();
    const spare: Trial[] = [];
    for (const line of nearest.slice(0, SEARCHED).flatMap((i) => lines[i] ?? [])) {
      if (!this.#trials.has(line)) yield await new Promise<null>((resolve) => setTimeout(resolve, 0, null));
      const trials = this.#trials.get(line) ?? this.#try(line, analyser);
      const isOwnOnly = line === lines[move] && !trials.some(({ matters }) => matters);
      for (const [i, trial] of trials.entries()) {
        if (veiled || (trial.matters && !kinds.has(trial.kind)) || (isOwnOnly && i === 0)) yield trial.line;
        else spare.push(trial);
        if (trial.matters) kinds.add(trial.kind);
      }
    }
    yield* spare.sort((a, b) => Number(b.matters) - Number(a.matters)).map(({ line }) => line);
  }

  #try(move: MoveLine, analyser: WhatIfEngine): readonly Trial[] {
    const record = this.#record;
    const play = (after: number, action: Action | null) => {
      const events = playWhatIf(analyser, record, after, action);
      return typeof events === 'function' ? null : { events, gist: analyser.gist({ ...record, events }) };
    };
    let usual: readonly (string | undefined)[] | undefined;
    const trials = analyser.alternatives(record, move.events).flatMap(({ after, action }): Trial[] => {
      const { events, gist } = play(after, action) ?? {};
      if (events === undefined) return [];
      usual ??= [analyser.gist(record), play(move.last, null)?.gist];
      return [{ line: sideLineOf(record, events), kind: `${action.type} ${gist}`, matters: !usual.includes(gist) }];
    });
    this.#trials.set(move, trials);
    return trials;
  }
}
