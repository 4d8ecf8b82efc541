/** Grades the answers to a lesson's in-game questions. Each grade depends on what the player had read by then. */
import type { SessionRecord as AnyRecord } from '#shared/engine/game/record.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import type { GameEvent } from '../../play/events.ts';
import { playerHeader, type GameHeader } from '../../play/header.ts';
import { isProtocolEvent, type SessionRecord } from '../../play/record.ts';
import { redactForPlayer, redactionContext } from '../../play/redact.ts';
import { newView, viewEvent } from '../../play/view.ts';
import type { LessonRole } from '#shared/learning/lessons/goals.ts';
import type { FixedQuestion } from './format.ts';
import { isRightReply, hasSeenEvent } from './questions.ts';
import type { AnswerMark } from '#shared/learning/lessons/result.ts';
import { advance, newReferee } from '../../referee.ts';
import type { LessonAnswer } from '#shared/engine/room/events.ts';
import type { Evidence } from '#shared/class/evidence/evidence.ts';

/** The fixed questions are all about what the player can know in their own game. Only Paxos's lessons have any. */
export function gradeReplies(
  played: AnyRecord,
  role: LessonRole,
  { questions = [] }: Lesson,
  replies: readonly LessonAnswer[],
): { readonly marks: readonly AnswerMark[]; readonly evidence: readonly Evidence[] } {
  if (questions.length === 0) return { marks: [], evidence: [] };
  const record = played as SessionRecord;
  const marks = gradeAnswers(record, role, questions as readonly FixedQuestion[], replies);
  const evidence = replies.flatMap(({ question, answer }): Evidence[] => {
    const mark = marks[question] ?? null;
    const seed = `${record.header.id} ${question}`;
    const source = { kind: 'question', topic: 'is-chosen', seed, option: String(answer) } as const;
    return mark === null ? [] : [{ concept: 'knowing', right: mark === 'right', helped: false, source }];
  });
  return { marks, evidence };
}

/** One mark for each question. An answer counts if the question's moment had come in this player's view. */
export function gradeAnswers(
  { header, events }: SessionRecord,
  role: LessonRole,
  questions: readonly FixedQuestion[],
  replies: readonly LessonAnswer[],
): readonly AnswerMark[] {
  const marks = questions.map((): AnswerMark => null);
  if (role === 'red') return marks;
  const referee = newReferee(header);
  const around = redactionContext(referee);
  const view = newView(playerHeader(header as GameHeader, role), role);
  const waiting = [...replies];
  const markUntil = (seq: number): void => {
    while (waiting[0] !== undefined && waiting[0].seq <= seq) {
      const { question: index, answer } = waiting.shift() as LessonAnswer;
      const question = questions[index];
      if (question === undefined || !hasSeenEvent(view, question.at)) continue;
      marks[index] = isRightReply(view, question.ask, answer) ? 'right' : 'wrong';
    }
  };
  for (const event of events) {
    markUntil(event.seq - 1);
    const seen = redactForPlayer(event as unknown as GameEvent, role, around);
    if (seen !== null) viewEvent(view, seen);
    if (isProtocolEvent(event)) advance(referee, event);
  }
  markUntil(Infinity);
  return marks;
}
