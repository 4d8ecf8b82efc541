/** Stores a learner's progress in this browser. Each change rereads it first, in case another tab wrote it. */
import { untrack } from 'svelte';
import {
  dueIdOf,
  FIRST_TRACK,
  FOLLOW_UPS,
  FORMER_IDS,
  findItem,
  lessonItem,
  trackProgressOf,
  trackOf,
  trackWith,
  type Item,
  type Track,
} from '#shared/learning/course/course.ts';
import { nextTrack } from '#shared/learning/course/paths.ts';
import type { RuleId } from '#shared/engine/game/verdict.ts';
import type { Concept } from '#shared/learning/questions/concepts.ts';
import { saveText } from '../../platform/browser/save-file.ts';
import { askToPersist, forget, onStorageChange, recall, remember } from '../../platform/browser/storage.ts';
import { failedSaves } from '../../platform/browser/unsaved.svelte.ts';
import { forgetSolutions } from './solutions.ts';
import {
  bestOf,
  betterScore,
  fewestOf,
  mergeProgress,
  NO_PROGRESS,
  parseProgress,
  MAX_RECENT_ANSWERS,
  MAX_COUNTED_GAMES,
  type LessonProgress,
  type ItemResult,
  type PractisedMove,
  type StoredProgress,
} from './stored-progress.ts';

const KEY = 'progress';
const TRACK_KEY = 'track';
/** After this many correct commands in a row, a player needs no more help with that kind. */
export const MASTERY_STREAK = 2;

export interface LessonGameResult {
  readonly lesson: string;
  readonly session: string;
  readonly reached: number;
  readonly goals: number;
  /** Rules that the player broke, each as often as it was broken. */
  readonly broken: readonly RuleId[];
  /** How many messengers the red army had to stop; null if they are not counted. */
  readonly stopped: number | null;
}

function rememberTrack(item: Item | null): void {
  if (item !== null) remember(TRACK_KEY, trackOf(item).id);
}

export class LearnerProgress {
  /** The stored text that this page last saw. If the storage still matches it, the page's own copy is the newest. */
  #seen = recall(KEY);
  #kept = $state.raw<StoredProgress>(parseProgress(this.#seen ?? '') ?? NO_PROGRESS);

  get kept(): StoredProgress {
    return this.#kept;
  }

  /** The track to continue: the one on which the learner last finished something, until nothing is left of it. */
  get track(): Track {
    const isDone = (id: string): boolean => this.isDone(id);
    const last = trackWith(recall(TRACK_KEY)) ?? FIRST_TRACK;
    return trackProgressOf(last, isDone).next === null ? (nextTrack(isDone)?.track ?? last) : last;
  }

  /** False while the latest change exists only in this page. */
  get isSaved(): boolean {
    return !failedSaves.has(KEY);
  }

  climbed(lesson: string): LessonProgress | null {
    return this.#kept.lessons[lesson] ?? null;
  }

  /** The best result of a puzzle or course page, or null if the learner hasn't finished it. */
  finished(id: string): ItemResult | null {
    return this.#kept.items?.[id] ?? this.#kept.items?.[FORMER_IDS.get(id) ?? id] ?? null;
  }

  /** True if the learner has finished this course item. A lesson needs only half its goals, so one slip doesn't force a replay. */
  isDone(id: string): boolean {
    const isLesson = (findItem(id)?.kind ?? 'lesson') === 'lesson' && !FOLLOW_UPS.map(dueIdOf).includes(id);
    if (!isLesson) return this.finished(id) !== null;
    const climbed = this.climbed(id);
    return climbed !== null && 2 * climbed.best >= climbed.goals;
  }

  /** Marks a puzzle or course page as done, keeping its best result. An effect may call this without depending on it. */
  finish(id: string, result: ItemResult = {}): void {
    if (findItem(id)?.kind === 'puzzle') askToPersist();
    untrack(() => rememberTrack(findItem(id)));
    untrack(() => {
      const due = this.finished(id) === null ? FOLLOW_UPS.filter(({ formerEnd }) => formerEnd === id) : [];
      const marks = Object.fromEntries(due.map((item) => [dueIdOf(item), {}]));
      this.#change((kept) => ({
        ...kept,
        items: { ...kept.items, ...marks, [id]: bestOf(result, kept.items?.[id] ?? {}) },
      }));
    });
  }

  /**
   * Records a result. Each game counts once, but a decision corrected later may add a reached goal. The mistake count
   * drops by one for each rule that was not broken in this game.
   */
  note({ lesson, session, reached, goals, broken, stopped }: LessonGameResult): void {
    askToPersist();
    rememberTrack(lessonItem(lesson));
    this.#change((kept) => {
      const before = kept.lessons[lesson];
      const played = { best: reached, goals };
      const score = betterScore(played, before ?? played);
      if (kept.sessions.includes(session)) {
        return before === undefined
          ? kept
          : { ...kept, lessons: { ...kept.lessons, [lesson]: { ...before, ...score } } };
      }
      const mistakes = Object.keys({
        ...kept.mistakes,
        ...Object.fromEntries(broken.map((rule) => [rule, 0])),
      }).flatMap((rule) => {
        const again = broken.filter((one) => one === rule).length;
        const count = (kept.mistakes[rule] ?? 0) + (again === 0 ? -1 : again);
        return count > 0 ? [[rule, count] as const] : [];
      });
      return {
        ...kept,
        lessons: {
          ...kept.lessons,
          [lesson]: {
            ...before,
            times: (before?.times ?? 0) + 1,
            ...score,
            ...fewestOf(before?.fewest, stopped),
          },
        },
        mistakes: Object.fromEntries(mistakes),
        sessions: [...kept.sessions, session].slice(-MAX_COUNTED_GAMES),
      };
    });
  }

  hasShown(rule: RuleId): boolean {
    return this.#kept.rules.includes(rule);
  }

  showed(rules: readonly RuleId[]): void {
    if (rules.every((rule) => this.hasShown(rule))) return;
    this.#change((kept) => ({
      ...kept,
      rules: [...kept.rules, ...rules.filter((rule) => !kept.rules.includes(rule))],
    }));
  }

  /** True if the player has mastered this kind of move, and needs no more prompting for it. */
  can(act: PractisedMove): boolean {
    return (this.#kept.streaks[act] ?? 0) >= MASTERY_STREAK;
  }

  practised(act: PractisedMove, right: boolean): void {
    this.#change((kept) => {
      const streak = right ? Math.min(MASTERY_STREAK, (kept.streaks[act] ?? 0) + 1) : 0;
      return { ...kept, streaks: { ...kept.streaks, [act]: streak } };
    });
  }

  answered(concept: Concept, right: boolean): void {
    this.#change((kept) => {
      const { asked = 0, recent = [] } = kept.concepts?.[concept] ?? {};
      const answers = { asked: asked + 1, recent: [...recent, right].slice(-MAX_RECENT_ANSWERS) };
      return { ...kept, concepts: { ...kept.concepts, [concept]: answers } };
    });
  }

  /** Merges progress from a file's text. Returns false if the text is not a progress file. */
  add(text: string): boolean {
    const brought = parseProgress(text);
    if (brought !== null) this.#change((kept) => mergeProgress(kept, brought));
    return brought !== null;
  }

  text(): string {
    return JSON.stringify(this.#kept);
  }

  download(): void {
    saveText('three-armies-progress.json', this.text());
  }

  /** Takes over what another tab has stored, without losing what this page could not store. */
  refresh(): void {
    const text = recall(KEY);
    if (text === this.#seen) return;
    const stored = parseProgress(text ?? '') ?? NO_PROGRESS;
    this.#kept = this.isSaved ? stored : mergeProgress(stored, this.#kept);
    this.#seen = text;
  }

  clear(): void {
    this.#kept = NO_PROGRESS;
    forget(KEY);
    forget(TRACK_KEY);
    forgetSolutions();
    this.#seen = recall(KEY);
  }

  #change(change: (kept: StoredProgress) => StoredProgress): void {
    this.refresh();
    this.#kept = change(this.#kept);
    remember(KEY, this.text(), { kind: 'progress', download: () => this.download() });
    this.#seen = recall(KEY);
  }
}

export const progress = new LearnerProgress();
onStorageChange(KEY, () => progress.refresh());
