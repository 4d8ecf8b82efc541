/** A room that plays a lesson, on a line that the test holds, as its learner's browser has it. */
import { Connection } from '#client/platform/net/connection.svelte.ts';
import { RoomModel } from '#client/game/model/room-model.svelte.ts';
import type { PlayerEvent } from '#shared/protocols/paxos/play/redact.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import type { Lesson } from '#shared/learning/lessons/lesson.ts';
import type { RoomView } from '#shared/wire/room-view.ts';
import type { VerdictFrame } from '#shared/wire/wire.ts';
import { FakeLine, settled } from './fake-socket.ts';
import { OFFERED_PROTOCOLS } from './render.ts';
import { roomView } from './rooms.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';

export interface LessonRoom {
  readonly line: FakeLine;
  readonly model: RoomModel;
}

export function builtIn(id: string): Lesson {
  const lesson = findBuiltInLesson(PROTOCOLS, id);
  if (lesson === null) throw new Error(`no lesson ${id}`);
  return lesson;
}

/** The learner is the host, alone with bots. */
export function lessonView(shape: Parameters<typeof roomView>[0] = {}, rest: Partial<RoomView> = {}): RoomView {
  const view = roomView(shape);
  return {
    ...view,
    host: view.you.member,
    you: { ...view.you, host: true },
    lesson: { id: 'one-officer', own: null, played: view.game === null ? null : 'one-officer', saboteurs: [] },
    ...rest,
  };
}

export async function lessonRoom(
  room: RoomView,
  events: readonly PlayerEvent[] = [],
  verdict: VerdictFrame | null = null,
): Promise<LessonRoom> {
  const line = new FakeLine();
  const model = new RoomModel(OFFERED_PROTOCOLS, new Connection(line), { code: room.code, token: 't'.repeat(32) });
  line.open();
  await settled();
  const log = room.game === null ? null : { session: room.game.session, from: 0, events };
  line.take('enter').answer({ ok: true, room, log, verdict });
  await line.flush();
  return { line, model };
}
