/** What a lesson, a night or a class asks of the seat at a desk. */
import { isProposer } from '#shared/engine/game/seats.ts';
import { isBattle, isNight, modeOf } from '#shared/engine/game/mode.ts';
import { lessons } from '#shared/protocols/paxos/lessons/lessons.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { decisionAt } from '#shared/learning/lessons/decisions.ts';
import { actIn, classDecisions, nightDecisions } from '#shared/protocols/paxos/lessons/decisions.ts';
import type { KeyDecision } from '#shared/learning/lessons/lesson.ts';
import { noteChoice } from '#client/learning/lessons/choices.ts';
import { hasOtherPlayers } from '#client/game/model/room-view.ts';
import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
import type { LessonPartView } from '#shared/engine/room/hosting.ts';

export class LessonContext {
  readonly #part: () => LessonPartView | null;
  readonly #decisions: () => readonly KeyDecision[];
  readonly #company: () => boolean;

  constructor(part: () => LessonPartView | null, decisions: () => readonly KeyDecision[], company: () => boolean) {
    this.#part = part;
    this.#decisions = decisions;
    this.#company = company;
  }

  /** True if a scene dictates whose turn it is. */
  isDirected({ header, cue }: PlayerView): boolean {
    return header.officers !== undefined && cue?.task !== 'play';
  }

  /** True if other people are playing too. In a battle, only officers count. */
  get company(): boolean {
    return this.#company();
  }

  /** The decisions that teach the lesson's main idea. */
  get decisions(): readonly KeyDecision[] {
    return this.#decisions();
  }

  /** True if the player decides this command alone, with no advice. */
  decides(command: PlayerCommand | null, view: PlayerView): boolean {
    return command !== null && decisionAt(this.decisions, view.seat, actIn(command, view)) !== -1;
  }

  get part(): LessonPartView | null {
    return this.#part();
  }

  asked(view: PlayerView): PlayerCommand | null {
    return this.isDirected(view) ? promptedMove(view) : null;
  }
}

export function lessonContextOf(room: RoomModel): LessonContext {
  const decisions = $derived.by(() => {
    const { view } = room;
    if (view === null) return [];
    if (view.game !== null && isNight(view.game.header)) return nightDecisions(view.armies);
    if (view.lesson !== null) return room.lesson?.decisions ?? [];
    return view.class === null && modeOf(view) !== 'story' ? [] : classDecisions(view.armies);
  });
  $effect(() => {
    const { play } = room;
    if (play !== null) play.tried = (command) => noteChoice(lessons, decisions, play.header.id, play.view, command);
  });
  return new LessonContext(
    () => (room.view !== null && ['lesson', 'story'].includes(modeOf(room.view)) ? room.view.you.part : null),
    () => decisions,
    () => room.view !== null && hasOtherPlayers(room.view, isBattle(room.view) ? isProposer : undefined),
  );
}

/** For a desk outside a room, such as in a replay. */
export const NO_LESSON = new LessonContext(
  () => null,
  () => [],
  () => false,
);
