/** Schemas for the settings that every protocol has. Each protocol's `settingsSchema` builds on them. */
import * as v from 'valibot';
import { HELP_LEVELS } from '../game/header.ts';
import { milliseconds, span } from '../game/schemas.ts';

export const COMMON_SETTINGS = {
  level: v.picklist(HELP_LEVELS),
  pace: span,
  dawn: milliseconds,
  night: v.exactOptional(milliseconds),
};
