/** Everyone plays one game: a lesson, or a free game with the given settings. */
import * as v from 'valibot';
import { protocolIdOf, protocolIn } from '../../game/protocol-id.ts';
import { lessonWith } from '../../lessons/built-in.ts';
import { lessonId } from '../../lessons/schema.ts';
import { settingsOf } from '../../lessons/settings-of.ts';
import { defaultSettings, type RoomSettings } from '../../room/settings.ts';
import { move, newRound } from '../decide/seats.ts';
import { eventsOf } from '../model/decision.ts';
import type { ClassEvent } from '../model/events.ts';
import type { PlayStep } from '../model/plan.ts';
import type { ClassState } from '../model/state.ts';
import { inTurn } from '../state/evolve.ts';
import { returnOfDrafted } from './missions.ts';
import { stepSchema, type StepRules } from './step-rules.ts';
import { outlineOf, LOCATED } from '../../protocols.ts';

export const play: StepRules<PlayStep> = {
  schema: (settings) =>
    stepSchema('play', {
      lesson: v.exactOptional(v.nullable(lessonId)),
      settings: v.exactOptional(settings),
    }),
  plays: (step) => step,
  games: {
    prepare: (state, step) =>
      inTurn(
        state,
        undraft,
        (now) => newRound(now, true),
        (now) => settleFor(now, step),
      ),
    seats: () => true,
  },
};

/** Gives a place back to the students who still command the red army because the missions ended on its night. */
export function undraft(state: ClassState): readonly ClassEvent[] {
  return state.rooms.flatMap((room) => {
    const back = returnOfDrafted(state, room);
    return back === null ? [] : eventsOf(move(state, back.student, back.place));
  });
}

/** Gives the rooms the step's settings, unless they have them already or those belong to another protocol. */
export function settleFor(state: ClassState, step: PlayStep): readonly ClassEvent[] {
  const room = step.settings ?? lessonSettings(state, step.lesson);
  const fits = room !== null && protocolIdOf(room) === protocolIdOf(state.settings.room);
  return fits ? [{ type: 'settled', settings: { ...state.settings, room } }] : [];
}

function lessonSettings({ lessons, settings: { room } }: ClassState, id: PlayStep['lesson']): RoomSettings | null {
  if (id === null) {
    const isGuided = room.lesson === undefined && room.level === 'guided';
    return isGuided ? null : { ...defaultSettings(outlineOf(room)), armies: room.armies, level: 'guided' };
  }
  if (id === undefined || room.lesson?.id === id) return null;
  const own = lessons.get(id);
  const lesson = own ?? lessonWith(LOCATED, id);
  return lesson && settingsOf(protocolIn(LOCATED, lesson), lesson, own !== undefined);
}
