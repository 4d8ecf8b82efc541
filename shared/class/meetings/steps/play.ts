/** Everyone plays one game: a lesson, or a free game with the given settings. */
import * as v from 'valibot';
import { selectableProtocols, type Outline } from '#shared/engine/game/outline.ts';
import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { lessonId } from '#shared/learning/lessons/schema.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { anySettingsSchema } from '#shared/engine/room/settings-schema.ts';
import { defaultSettings, type RoomSettings } from '#shared/engine/room/settings.ts';
import { botSeatFor, move, nextRoundIfPlayed } from '../rooms/seats.ts';
import { eventsOf } from '../../base/decision.ts';
import type { PlayStep } from '../agenda/agenda.ts';
import type { ClassProtocol } from '../../base/protocol.ts';
import { commanderToReseat } from './nights.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import type { MeetingsState, MeetingsEvent } from '../types.ts';

export const play: StepRules<PlayStep> = {
  schema: (protocols) =>
    stepSchema('play', {
      lesson: v.exactOptional(v.nullable(lessonId)),
      settings: v.exactOptional(anySettingsSchema(selectableProtocols(protocols))),
    }),
  plays: (step) => step,
  games: {
    prepare: (state, step, { protocol, inTurn }) =>
      inTurn(
        state,
        (now) => reseatCommanders(protocol.outline, now),
        (now) => nextRoundIfPlayed(protocol.outline, now, true),
        (now) => applyStepSettings(protocol, now, step),
      ),
    seats: () => true,
    latecomer: botSeatFor,
  },
  activity: null,
};

/** Reseats the students who still command the red army because the campaign ended on the night for which they were drafted. */
export function reseatCommanders(outline: Outline, state: MeetingsState): readonly MeetingsEvent[] {
  return state.rooms.flatMap((room) => {
    const back = commanderToReseat(outline, state, room);
    return back === null ? [] : eventsOf(move(outline, state, back.student, back.place));
  });
}

/** Gives the rooms the step's settings, unless they have them already or those belong to another protocol. */
export function applyStepSettings(
  protocol: ClassProtocol,
  state: MeetingsState,
  step: PlayStep,
): readonly MeetingsEvent[] {
  const room = step.settings ?? lessonSettings(protocol, state, step.lesson);
  const fits = room !== null && protocolIdOf(room) === protocolIdOf(state.settings.room);
  return fits ? [{ type: 'settled', settings: { ...state.settings, room } }] : [];
}

function lessonSettings(
  protocol: ClassProtocol,
  { lessons, settings: { room } }: MeetingsState,
  id: PlayStep['lesson'],
): RoomSettings | null {
  if (id === null) {
    const isGuided = room.lesson === undefined && room.level === 'guided';
    return isGuided ? null : { ...defaultSettings(protocol.outline), armies: room.armies, level: 'guided' };
  }
  if (id === undefined || room.lesson?.id === id) return null;
  const own = lessons.get(id);
  const lesson = own ?? findBuiltInLesson([protocol], id);
  const fits = lesson !== null && protocolIdOf(lesson) === protocol.outline.id;
  return fits ? lessonRoomSettings(protocol, lesson, own !== undefined) : null;
}
