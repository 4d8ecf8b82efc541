import { lessonItem, type Item } from '#shared/learning/course/course.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { Lessons } from '#shared/learning/lessons/part.ts';
import type { LessonView, CampaignView, RoomView } from '#shared/wire/room-view.ts';
import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import { isSoloCode } from '../../platform/net/solo-room-code.ts';

/** A built-in lesson, or the host's own. Null if the room plays none, or one that isn't among `lessons`. */
export function lessonFromView(lessons: Lessons | undefined, view: LessonView | null): LessonForPlayers | null {
  return view && (view.own ?? lessons?.builtIn.find(({ id }) => id === view.id) ?? null);
}

/** The lesson of the last game. Null if the room has since switched lessons, so that the game isn't credited to the new one. */
export function lastPlayedLesson(lessons: Lessons | undefined, { lesson }: RoomView): LessonForPlayers | null {
  return lesson?.played === lesson?.id ? lessonFromView(lessons, lesson) : null;
}

/** The item of the course that a student plays here. Null in a class, a shared room, a fork or an author's own lesson. */
export function courseItemIn({ code, lesson, fork }: RoomView): Item | null {
  return isSoloCode(code) && lesson?.own === null && fork === null ? lessonItem(lesson.id) : null;
}

/** True if nobody waits for this player: the room is theirs, and no other person has a seat. */
export function isOnlyPlayer({ class: ofClass, attempt, you, seats }: RoomView): boolean {
  if (attempt !== null) return !you.host;
  return (
    ofClass === null && you.host && seats.every(({ seat, member, bot }) => bot || member === null || seat === you.seat)
  );
}

export function hostName({ seats, red, watchers, host }: RoomView): string | null {
  return [...seats, red, ...watchers].find((one) => one?.member === host)?.name ?? null;
}

/** Other people play in this room too, in seats that pass the test. */
export function hasOtherPlayers({ you, seats }: RoomView, counts: (seat: Seat) => boolean = () => true): boolean {
  return seats.some(({ seat, member, bot }) => counts(seat) && seat !== you.seat && member !== null && !bot);
}

/** The user's role in the lesson; null for a spectator. A lone host without a seat plays the red army. */
export function lessonRoleIn({ you, class: ofClass }: RoomView): LessonRole | null {
  if (you.role === 'player') return you.seat;
  if (you.role === 'red') return 'red';
  return you.role === 'instructor' && ofClass === null ? 'red' : null;
}

export const firstNightOf = ({ nights, night }: CampaignView): number => nights[0]?.number ?? night;

/** The room is set up for a campaign's night that doesn't follow on from its last game. */
export const awaitsFirstNight = ({
  campaign,
  phase,
  mission,
}: Pick<RoomView, 'campaign' | 'phase' | 'mission'>): boolean =>
  campaign !== null && phase !== 'playing' && mission?.finished === false;

/** Whether everyone moves to the next seat when the coming night starts. Nobody does for a first night or a replayed one. */
export const willSeatsRotate = ({ campaign, mission }: RoomView): boolean =>
  campaign !== null && mission?.finished === true && campaign.again !== 'chosen';
