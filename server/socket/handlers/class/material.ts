/** The handler that serves a class's material, in parts. */
import { memo } from '#shared/class/base/collections.ts';
import { materialOf } from '#shared/class/material/extract.ts';
import { splitMaterial } from '#shared/class/material/pieces.ts';
import { NO_MATERIAL, type Material } from '#shared/class/material/material.ts';
import { hashToken } from '#server/system/random-ids.ts';
import type { Handlers } from '../../caller.ts';
import { asInstructor } from './base/preconditions.ts';

/** In characters. This many can arrive over a slow link before the request times out. */
const PART_SIZE = 250_000;

const PARTS = memo<{ readonly parts: readonly Material[]; readonly digest: string }>();

export const MATERIAL_HANDLERS = {
  material: asInstructor((classroom, { part }) => {
    const { parts, digest } = PARTS([classroom.state], () => {
      const whole = materialOf(classroom.protocols, classroom.state, classroom.meetings);
      return { parts: splitMaterial(whole, PART_SIZE), digest: hashToken(JSON.stringify(whole)) };
    });
    return { ok: true, material: parts[part] ?? NO_MATERIAL, parts: parts.length, digest };
  }),
} satisfies Partial<Handlers>;
