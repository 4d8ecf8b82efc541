import * as v from 'valibot';
import { isTooBig } from '../lessons/files/check.ts';
import { sceneFaults } from '../lessons/files/scene-faults.ts';
import { ROOM_LESSON_SCHEMAS, SCENE_SCHEMA } from '../lessons/files/schema.ts';
import { outline } from '../outline.ts';
import { valley } from '../play/command-schemas.ts';
import type { RoomSettings } from './settings.ts';
import { isValidBattle } from '../../../engine/room/battle.ts';
import { settingSchemas, withFirstNight } from '../../../engine/room/settings-schema.ts';
import { armyOf, type Seat } from '../../../engine/game/seats.ts';
import type { SeatInstructions } from '../play/stage.ts';
import { isRuleForSeat, isValidScript } from '../lessons/scripts/faults.ts';
import { LESSON_SCRIPT_SCHEMA, ROOM_LESSON_V1_SCHEMA } from '../lessons/scripts/schema.ts';
import type { LessonScript } from '../lessons/scripts/script.ts';

/** A campaign or a battle generates its own plot, so it can't be combined with a lesson, scene, stage or `letters`. */
const isOneGame = ({ campaign, battle, lesson, scene, stage, letters }: RoomSettings): boolean =>
  (campaign ?? battle) === undefined || (lesson ?? scene ?? stage ?? letters) === undefined;

/** The parts of a lesson that a room uses must pass the same checks as a lesson file. Their shape is valid already. */
export function hasValidLessonParts({ armies, letters, lesson, scene, stage = {} }: RoomSettings): boolean {
  if (isTooBig({ lesson, scene, stage })) return false;
  const valid = (): boolean => true;
  const faults = scene === undefined ? [] : sceneFaults(scene, { armies, letters: letters ?? 'paxos' }, valid, valid);
  const fits = ([one, { breaks }]: [string, SeatInstructions]): boolean =>
    armyOf(one as Seat) <= armies && (breaks === undefined || isRuleForSeat(one as Seat, breaks));
  return faults.length === 0 && Object.entries<SeatInstructions>(stage).every(fits);
}

const plot = { lesson: v.union([...ROOM_LESSON_SCHEMAS, ROOM_LESSON_V1_SCHEMA]), scene: SCENE_SCHEMA };

export const settingsSchema = v.pipe(
  v.strictObject({
    ...settingSchemas<RoomSettings>(outline, valley, plot),
    stage: v.exactOptional(LESSON_SCRIPT_SCHEMA),
    protocol: v.exactOptional(v.literal(outline.id)),
  }),
  // A client may name Paxos, but logs never do.
  v.transform(({ protocol: _, ...settings }): RoomSettings => withFirstNight(settings)),
  v.check(isOneGame),
  v.check((settings) => isValidBattle(outline, settings)),
  v.check(hasValidLessonParts),
  v.check(({ stage = {}, armies }) => isValidScript(stage as LessonScript, armies)),
);
