/** Validates the settings of a room that plays Paxos. */
import * as v from 'valibot';
import { isSoundStage } from '../../../compat/lessons/faults.ts';
import { SCRIPT_LESSON_IN_ROOM, STAGE } from '../../../compat/lessons/schema.ts';
import type { Stage } from '../../../compat/lessons/script.ts';
import { isTooBig } from '../lessons/files/check.ts';
import { sceneFaults } from '../lessons/files/scene-faults.ts';
import { LESSONS_IN_ROOM, SCENE } from '../lessons/files/schema.ts';
import { outline } from '../outline.ts';
import { valley } from '../play/command-schemas.ts';
import type { RoomSettings } from './settings.ts';
import { isSoundBattle } from '../../../engine/room/battle.ts';
import { settingSchemas, withFirstNight } from '../../../engine/room/settings-schema.ts';

const plot = { lesson: v.union([...LESSONS_IN_ROOM, SCRIPT_LESSON_IN_ROOM]), scene: SCENE };

/** A client may name Paxos, but logs never do. */
const settingsShape: v.GenericSchema<unknown, RoomSettings> = v.pipe(
  v.strictObject({
    ...settingSchemas<RoomSettings>(outline, valley, plot),
    stage: v.exactOptional(STAGE),
    protocol: v.exactOptional(v.literal(outline.id)),
  }),
  v.transform(({ protocol: _, ...settings }) => withFirstNight(settings)),
);

/** A campaign or a battle deals its own plot. */
const isOneGame = ({ campaign, battle, lesson, scene, stage, letters }: RoomSettings): boolean =>
  (campaign ?? battle) === undefined || (lesson ?? scene ?? stage ?? letters) === undefined;

/** The parts of a lesson that a room uses must pass the same checks as a lesson file. Their shape is valid already. */
export function isSoundInRoom({ armies, letters, lesson, scene, stage = {} }: RoomSettings): boolean {
  if (isTooBig({ lesson, scene, stage })) return false;
  const valid = (): boolean => true;
  const faults = scene === undefined ? [] : sceneFaults(scene, { armies, letters: letters ?? 'paxos' }, valid, valid);
  return faults.length === 0 && isSoundStage(stage as Stage, armies);
}

export const settingsSchema = v.pipe(
  settingsShape,
  v.check(isOneGame),
  v.check((settings) => isSoundBattle(outline, settings)),
  v.check(isSoundInRoom),
);
