import * as v from 'valibot';
import { isTooBig } from '../lessons/files/check.ts';
import { sceneFaults } from '../lessons/files/scene-faults.ts';
import { ROOM_LESSON_SCHEMAS, ruleSchema, SCENE_SCHEMA } from '../lessons/files/schema.ts';
import { outline } from '../outline.ts';
import { valley } from '../play/command-schemas.ts';
import type { RoomSettings } from './settings.ts';
import { isValidBattle } from '../../../engine/room/battle.ts';
import { settingSchemas, withFirstNight } from '../../../engine/room/settings-schema.ts';
import { seat } from '../../../engine/game/schemas.ts';
import { armyOf, isAcceptor, type Seat } from '../../../engine/game/seats.ts';
import type { SeatInstructions, InstructionsBySeat } from '../play/stage.ts';
import { RULES, type RuleId } from '../rules.ts';

/** A seat's secret order. */
const ORDERS = v.record(v.pipe(v.string(), seat), v.strictObject({ breaks: v.exactOptional(ruleSchema) }));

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

export function isRuleForSeat(one: Seat, broken: RuleId): boolean {
  const by = RULES.find(({ id }) => id === broken)?.by;
  return by === 'anyone' || (by === 'general') === isAcceptor(one);
}

/** `stage` validates what is asked of single seats. `lessons` are other forms that the room's lesson may have. */
export function settingsSchemaWith(stage: v.GenericSchema, lessons: readonly v.GenericSchema[]) {
  const plot = { lesson: v.union([...ROOM_LESSON_SCHEMAS, ...lessons]), scene: SCENE_SCHEMA };
  const shape = v.pipe(
    v.strictObject({
      ...settingSchemas<RoomSettings>(outline, valley, plot),
      stage: v.exactOptional(stage as v.GenericSchema<unknown, InstructionsBySeat>),
      protocol: v.exactOptional(v.literal(outline.id)),
    }),
    // A client may name Paxos, but logs never do.
    v.transform(({ protocol: _, ...settings }): RoomSettings => withFirstNight(settings)),
  );
  return v.pipe(
    shape,
    v.check(isOneGame),
    v.check((settings) => isValidBattle(outline, settings)),
    v.check(hasValidLessonParts),
  );
}

export const settingsSchema = settingsSchemaWith(ORDERS, []);
