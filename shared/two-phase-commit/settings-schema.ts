/** Validates the settings of a room that plays two-phase commit. */
import * as v from 'valibot';
import { networkSchemas } from '../game/schemas.ts';
import { COMMON_SETTINGS } from '../room/settings-schema.ts';
import { REPLY_KINDS, SENT_KINDS } from './letters.ts';
import { SETTINGS } from './schemas.ts';

const { valley } = networkSchemas([...SENT_KINDS, ...REPLY_KINDS]);

export const settingsSchema = v.strictObject({ ...SETTINGS, ...COMMON_SETTINGS, valley });
