/** Validates the settings of a room that plays Paxos. */
import * as v from 'valibot';
import { armies } from '../../game/schemas.ts';
import { MAX_ARMIES } from '../../game/seats.ts';
import { isSoundInRoom } from '../lessons/files/in-room.ts';
import { LESSON_IN_ROOM, SCENE, STAGE } from '../lessons/files/schema.ts';
import { COMMON_SETTINGS, withFirstNight } from '../../room/settings-schema.ts';
import { outline } from '../outline.ts';
import { time, valley } from '../play/command-schemas.ts';
import type { RoomSettings } from './settings.ts';

export const SETTINGS = {
  armies,
  acceptRule: v.picklist(['textbook', 'seed']),
  tent: v.picklist(['separate', 'shared']),
  letters: v.exactOptional(v.literal('announcements')),
  wishes: v.pipe(v.array(time), v.minLength(1), v.maxLength(MAX_ARMIES)),
  ...COMMON_SETTINGS,
  valley,
  lesson: v.exactOptional(
    v.pipe(
      LESSON_IN_ROOM,
      v.transform((lesson) => ({ ...lesson })),
    ),
  ),
  scene: v.exactOptional(SCENE),
  stage: v.exactOptional(STAGE),
} satisfies Readonly<Record<Exclude<keyof RoomSettings, 'protocol'>, unknown>>;

/** A client may name Paxos, but logs never do. */
const settingsShape: v.GenericSchema<unknown, RoomSettings> = v.pipe(
  v.strictObject({ ...SETTINGS, protocol: v.exactOptional(v.literal(outline.id)) }),
  v.transform(({ protocol: _, ...settings }) => withFirstNight(settings)),
);

/** A campaign deals its own plot. */
const isOneGame = ({ campaign, lesson, scene, stage, letters }: RoomSettings): boolean =>
  campaign === undefined || (lesson ?? scene ?? stage ?? letters) === undefined;

export const settingsSchema = v.pipe(settingsShape, v.check(isOneGame), v.check(isSoundInRoom));
