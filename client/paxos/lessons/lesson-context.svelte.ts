/**
 * Connects a lesson to a table. It tells the table what the seat's part asks for. It also offers the table's actions to
 * the bar above.
 */
import { getContext, setContext } from 'svelte';
import { hasClaimed, paperwork } from '../../../shared/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { moveAsked } from '../../../shared/paxos/play/scene/moves.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { decisionAt } from '../../../shared/lessons/decisions.ts';
import { actIn, classDecisions, missionDecisions } from '../../../shared/paxos/lessons/decisions.ts';
import type { Decision } from '../../../shared/lessons/lesson.ts';
import { noteChoice } from '../../lessons/choices.ts';
import { hasCompany, lessonAt } from '../../lessons/lesson-at.ts';
import type { RoomModel } from '../../play/room-model.svelte.ts';
import type { PartView } from '../../../shared/room/hosting.ts';
import { actOf, isBound } from './part.ts';

/** The table owns the letters and forms. The bar only refers to them. */
export interface TableActions {
  /** The number of unopened letters. */
  readonly unopened: () => number;
  /** The number of unopened letters that the player must open before writing. */
  readonly pressing: () => number;
  /** The id of the open letter. */
  readonly reading: () => string | null;
  /** The correct next command when no part gives one. Null if there is none, or the level gives no advice. */
  readonly advice: () => PlayerCommand | null;
  readonly openNext: () => void;
  /** Closes the open letter, unless it still needs an answer. */
  readonly goOn: () => void;
  readonly write: (command: PlayerCommand) => void;
}

export class LessonContext {
  table = $state.raw<TableActions | null>(null);
  readonly #part: () => PartView | null;
  readonly #decisions: () => readonly Decision[];
  readonly #company: () => boolean;
  readonly #quick: () => boolean;

  constructor(
    part: () => PartView | null,
    decisions: () => readonly Decision[] = () => [],
    company: () => boolean = () => false,
    quick: () => boolean = () => false,
  ) {
    this.#part = part;
    this.#decisions = decisions;
    this.#company = company;
    this.#quick = quick;
  }

  /** The lesson skips routine presses, whatever the player has shown so far. */
  get quick(): boolean {
    return this.#quick();
  }

  /** A scene says whose turn it is. */
  isDirected({ header, cue }: PlayerView): boolean {
    return header.officers !== undefined && cue?.task !== 'play';
  }

  /** Other people play, too. */
  get company(): boolean {
    return this.#company();
  }

  /** The decisions that teach the lesson's main idea. */
  get decisions(): readonly Decision[] {
    return this.#decisions();
  }

  /** True if the player decides this command alone, with no prefilled form or advice. */
  decides(command: PlayerCommand | null, view: PlayerView): boolean {
    return command !== null && decisionAt(this.decisions, view.seat, actIn(command, view)) !== -1;
  }

  get part(): PartView | null {
    return this.#part();
  }

  /** What the scene, the part or the game asks for now. */
  asked(view: PlayerView): PlayerCommand | null {
    if (this.isDirected(view)) return moveAsked(view);
    const { part } = this;
    if (this.bound) return part === null ? null : actOf(part, view);
    // An officer who attacks without telling the others attacks alone, so the announcement comes before the order.
    const [next] = hasClaimed(view) && view.order === undefined ? paperwork(view) : [];
    return next?.type === 'announce' ? next : null;
  }

  /** The player may only follow the part. */
  get bound(): boolean {
    const { part } = this;
    return part !== null && isBound(part);
  }

  /** Registers the table for the lifetime of the calling component. */
  meet(table: TableActions): void {
    $effect(() => {
      this.table = table;
      return () => (this.table = null);
    });
  }
}

/** The lesson, mission or class game that a room plays. */
export function lessonIn(room: RoomModel): LessonContext {
  const lesson = $derived(room.view?.lesson ? lessonAt(room.view.lesson) : null);
  const isMission = $derived(room.view?.game?.header.mission !== undefined);
  const decisions = $derived.by(() => {
    const { view } = room;
    if (view === null) return [];
    if (isMission) return missionDecisions(view.armies);
    if (view.lesson !== null) return lesson?.decisions ?? [];
    return view.class === null ? [] : classDecisions(view.armies);
  });
  $effect(() => {
    const { play } = room;
    if (play !== null) play.tried = (command) => noteChoice(decisions, play.header.id, play.view, command);
  });
  return new LessonContext(
    () => (room.view === null || room.view.lesson === null ? null : room.view.you.part),
    () => decisions,
    () => room.view !== null && hasCompany(room.view),
    () => isMission || lesson?.routine === 'quick',
  );
}

const HERE = Symbol('lesson');

export function provideLesson(here: LessonContext): void {
  setContext(HERE, here);
}

/** Null at a table that cannot have a lesson, such as a replay. */
export function lessonContext(): LessonContext | null {
  return getContext<LessonContext | undefined>(HERE) ?? null;
}
