/** Validates the settings of a room that plays two-phase commit. */
import * as v from 'valibot';
import { networkSchemas } from '../game/schemas.ts';
import { lessonId } from '../lessons/schema.ts';
import { COMMON_SETTINGS, withFirstNight } from '../room/settings-schema.ts';
import { REPLY_KINDS, SENT_KINDS } from './letters.ts';
import { lessons } from './lessons/lessons.ts';
import type { Scene } from './scenes.ts';
import { SETTINGS } from './schemas.ts';

const { valley } = networkSchemas([...SENT_KINDS, ...REPLY_KINDS]);

const shape = v.strictObject({
  ...SETTINGS,
  ...COMMON_SETTINGS,
  valley,
  lesson: v.exactOptional(v.strictObject({ id: lessonId })),
  scene: v.exactOptional(v.custom<Scene>(() => true)),
});

/** There are no custom lessons, so a room's scene must be that of the built-in lesson that it names. */
function playsBuiltIn({ lesson, scene, armies }: v.InferOutput<typeof shape>): boolean {
  if (lesson === undefined) return scene === undefined;
  const builtIn = lessons.builtIn.find(({ id }) => id === lesson.id);
  return builtIn?.armies === armies && JSON.stringify(builtIn.scene) === JSON.stringify(scene);
}

export const settingsSchema = v.pipe(
  shape,
  v.check(playsBuiltIn),
  // Its missions are played only as a campaign, which deals its own plot.
  v.forward(
    v.check(({ campaign, mission }) => campaign !== undefined || mission === undefined),
    ['mission'],
  ),
  v.check(({ campaign, lesson }) => campaign === undefined || lesson === undefined),
  v.transform((settings) => withFirstNight(settings)),
);
