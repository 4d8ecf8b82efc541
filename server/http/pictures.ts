/** Uploading a picture, and serving it to whoever knows its id (ADR 43). */
import type { RequestHandler } from 'express';
import type * as v from 'valibot';
import { readPicture } from '#shared/class/base/pictures.ts';
import type { Store } from '#shared/host/base/store.ts';
import { pictureStream } from '#shared/host/base/stream-names.ts';
import { storedPicture } from '#shared/host/class/class-pictures.ts';
import type { Classes } from '#shared/host/class/classes.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import type { PICTURE_UPLOAD } from '#shared/wire/schemas.ts';
import type { DiskBudget } from '../limits/disk-budget.ts';
import type { Limits } from '../limits/limits.ts';
import type { RateLimits } from '../limits/rate-limiters.ts';
import { checkUpload } from '../socket/access.ts';
import { hashToken } from '../system/random-ids.ts';

interface UploadDeps {
  readonly classes: Classes;
  readonly disk: DiskBudget;
  readonly limits: Limits;
  readonly rateLimits: RateLimits;
}

export async function uploadPicture(
  { code, token, data }: v.InferOutput<typeof PICTURE_UPLOAD>,
  address: string,
  { classes, disk, limits, rateLimits }: UploadDeps,
): Promise<{ readonly id: string } | Refused> {
  const classroom = await classes.find(code);
  if (classroom === null) return refused('bad-token');
  const forbidden = checkUpload(classroom, hashToken(token));
  if (forbidden !== null) return forbidden;
  if (disk.isNearlyFull) return refused('storage-full');
  const wait = await rateLimits.sendPicture(address, data.length);
  if (wait > 0) return refused('too-many', { seconds: wait });
  const picture = readPicture(data);
  if (typeof picture === 'string') return refused(picture);
  return (await classroom.pictures.add(picture, limits.classPictureBytes)) ?? { id: picture.id };
}

/** A whole class asks for a slide's pictures at once, so this many of the latest stay in memory. */
const CACHED = 16;

const HEADERS = {
  'Cache-Control': 'private, max-age=31536000, immutable',
  'Content-Security-Policy': "default-src 'none'; sandbox",
};

export function servePictures(store: Store): RequestHandler<{ id: string }> {
  const cache = new Map<string, ReturnType<typeof read>>();

  async function read(id: string): Promise<{ readonly type: string; readonly content: Buffer } | null> {
    const picture = await storedPicture(store, id);
    return picture && { type: picture.type, content: Buffer.from(picture.data, 'base64') };
  }

  async function find(id: string): ReturnType<typeof read> {
    // Another server may have deleted a cached picture.
    if (!/^[\da-f]+$/.test(id) || (await store.lastAt(pictureStream(id))) === null) return null;
    const reading = cache.get(id) ?? read(id);
    cache.set(id, reading);
    for (const oldest of [...cache.keys()].slice(0, -CACHED)) cache.delete(oldest);
    if ((await reading.catch(() => null)) === null) cache.delete(id);
    return reading;
  }

  return async (request, response) => {
    const found = await find(request.params.id);
    if (found === null) response.status(404).set('Cache-Control', 'no-store').end();
    else response.set(HEADERS).type(found.type).end(found.content);
  };
}
