/** Finds the lesson that a room plays: a built-in lesson, or the host's custom lesson. */
import type { LessonForPlayers } from '../../shared/lessons/for-players.ts';
import type { LessonView, RoomView } from '../../shared/wire/room-view.ts';
import type { Role } from '../../shared/lessons/goals.ts';
import { builtInLesson } from '../lessons/load.ts';

/** Null for a lesson that this page does not know, or has not loaded yet. */
export function lessonAt(view: LessonView): LessonForPlayers | null {
  return view.own ?? builtInLesson(view.id) ?? null;
}

/** Also null if the room has since switched lessons, so that this game is not credited to the new lesson. */
export function lessonPlayed({ lesson }: RoomView): LessonForPlayers | null {
  return lesson === null || lesson.played !== lesson.id ? null : lessonAt(lesson);
}

/** True if nobody waits for this player: the room is theirs, and no other person has a seat. */
export function isAlone({ class: ofClass, attempt, you, seats }: RoomView): boolean {
  if (attempt !== null) return !you.host;
  return (
    ofClass === null && you.host && seats.every(({ seat, member, bot }) => bot || member === null || seat === you.seat)
  );
}

/** Other people play in this room, too. */
export function hasCompany({ you, seats }: RoomView): boolean {
  return seats.some(({ seat, member, bot }) => seat !== you.seat && member !== null && !bot);
}

/** The user's role in the lesson; null for a spectator. A lone host without a seat plays the red army. */
export function roleIn({ you, class: ofClass }: RoomView): Role | null {
  if (you.role === 'player') return you.seat;
  if (you.role === 'red') return 'red';
  return you.role === 'instructor' && ofClass === null ? 'red' : null;
}
