import * as v from 'valibot';
import { isTooBig } from '../lessons/files/check.ts';
import { sceneFaults } from '../lessons/files/scene-faults.ts';
import { ROOM_LESSON_SCHEMAS, SCENE_SCHEMA } from '../lessons/files/schema.ts';
import { outline } from '../outline.ts';
import { valley } from '../play/command-schemas.ts';
import type { RoomSettings } from '../play/room-settings.ts';
import { wrongBattleField } from '#shared/engine/room/battle.ts';
import { settingSchemas, withFirstNight } from '#shared/engine/room/settings-schema.ts';
import { checkFields, type FieldPath } from '#shared/engine/game/schemas.ts';
import { armyOf, type Seat } from '#shared/engine/game/seats.ts';
import type { SeatInstructions } from '../play/stage.ts';
import { isRuleForSeat, isValidScript } from '../lessons/scripts/faults.ts';
import { LESSON_SCRIPT_SCHEMA, ROOM_LESSON_V1_SCHEMA } from '../lessons/scripts/schema.ts';
import type { LessonScript } from '../lessons/scripts/script.ts';

/** A campaign or a battle generates its own plot, so it can't be combined with a lesson, scene, stage or `letters`. */
function secondPlot({ campaign, battle, lesson, scene, stage, letters }: RoomSettings): FieldPath | null {
  if ((campaign ?? battle) === undefined || (lesson ?? scene ?? stage ?? letters) === undefined) return null;
  return [campaign === undefined ? 'battle' : 'campaign'];
}

/** The parts of a lesson that a room uses must pass the same checks as a lesson file. Their shape is valid already. */
export function wrongLessonPart({ armies, letters, lesson, scene, stage = {} }: RoomSettings): FieldPath | null {
  if (isTooBig({ lesson, scene, stage })) return ['lesson'];
  const valid = (): boolean => true;
  const [fault] = scene === undefined ? [] : sceneFaults(scene, { armies, letters: letters ?? 'paxos' }, valid, valid);
  if (fault !== undefined) return fault.path.split('.');
  const fits = ([one, { breaks }]: [string, SeatInstructions]): boolean =>
    armyOf(one as Seat) <= armies && (breaks === undefined || isRuleForSeat(one as Seat, breaks));
  const [seat] = Object.entries<SeatInstructions>(stage).find((entry) => !fits(entry)) ?? [];
  return seat === undefined ? null : ['stage', seat];
}

const [BUILT_IN_LESSON, OWN_LESSON] = ROOM_LESSON_SCHEMAS;

// Unlike a union, this reports which field is wrong.
const roomLesson = v.lazy((input) => {
  const fields = Object.keys(Object(input) as object);
  if (fields.includes('questions')) return ROOM_LESSON_V1_SCHEMA;
  return fields.length > 1 ? OWN_LESSON : BUILT_IN_LESSON;
});

const plot = { lesson: roomLesson, scene: SCENE_SCHEMA };

export const settingsSchema = v.pipe(
  v.strictObject({
    ...settingSchemas<RoomSettings>(outline, valley, plot),
    stage: v.exactOptional(LESSON_SCRIPT_SCHEMA),
    protocol: v.exactOptional(v.literal(outline.id)),
  }),
  // A client may name Paxos, but logs never do.
  v.transform(({ protocol: _, ...settings }): RoomSettings => withFirstNight(settings)),
  checkFields(secondPlot),
  checkFields((settings) => wrongBattleField(outline, settings)),
  checkFields(wrongLessonPart),
  checkFields(({ stage = {}, armies }) => (isValidScript(stage as LessonScript, armies) ? null : ['stage'])),
);
