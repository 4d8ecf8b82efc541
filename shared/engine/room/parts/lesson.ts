/** What a player's marks depend on, although it leaves no trace in the game's record. */
import type { HelpReceived, LessonAnswer } from '../events.ts';
import type { BaseRoom, RoomPart } from './base.ts';

export interface RoomWithLesson extends BaseRoom {
  /** The answers given in an attempt, in order. */
  readonly replies: readonly LessonAnswer[];
  /** The moves that the referee stopped and the requests for help, in the current or last game, in order. */
  readonly aids: readonly HelpReceived[];
}

export const lessonPart: RoomPart<RoomWithLesson> = {
  begun: () => ({ aids: [] }),
  aided: ({ aids }, { member, aid, seq }) => ({ aids: [...aids, { member, aid, seq }] }),
  replied: ({ replies }, { question, answer, seq }) => ({ replies: [...replies, { question, answer, seq }] }),
};
