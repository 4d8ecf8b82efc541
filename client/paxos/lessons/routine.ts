/** Routine presses fade once the player has shown them, or when the lesson says that it isn't about them. */
import { paperwork } from '../../../shared/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { moveFor, paperworkFor } from '../../../shared/paxos/play/scene/moves.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import type { LessonContext } from './lesson-context.svelte.ts';
import { progress } from '../../lessons/progress.svelte.ts';

/** Whether letters open by themselves. A game of announcements alone is about opening and answering them. */
export function opensLetters(here: LessonContext | null, { header }: PlayerView): boolean {
  return here !== null && header.letters !== 'announcements' && (here.quick || progress.hasPractised('open'));
}

/** The closing moves that the player can make with one press. Empty if there are none, or if they are made by hand. */
export function closingMoves(here: LessonContext, view: PlayerView): readonly PlayerCommand[] {
  const moves = view.header.letters === 'announcements' || view.down ? [] : movesLeft(here, view);
  const isRoutine = (move: PlayerCommand): boolean =>
    !here.decides(move, view) && (here.quick || (isClosing(move) && progress.hasPractised(move.type)));
  return moves.every(isRoutine) ? moves : [];
}

export function isClosing(
  move: PlayerCommand,
): move is Extract<PlayerCommand, { type: 'claim' | 'announce' | 'order' }> {
  return move.type === 'claim' || move.type === 'announce' || move.type === 'order';
}

function movesLeft(here: LessonContext, view: PlayerView): readonly PlayerCommand[] {
  const { cue, header, claims, knowledge } = view;
  const obey = (): readonly PlayerCommand[] => [moveFor(view, { task: 'obey' }, '')].filter((move) => move !== null);
  if (here.isDirected(view)) {
    if (cue?.task === 'obey') return obey();
    return cue?.task === 'claim' || cue?.task === 'order' || cue?.task === 'announce'
      ? paperworkFor(view, cue.task)
      : [];
  }
  if (here.bound) return [];
  if (knowledge.known.size === 0) return knowledge.told.size === 0 ? [] : obey();
  // In an exam, the player has to notice that a time is chosen.
  return header.level === 'exam' && claims.length === 0 ? [] : paperwork(view);
}
