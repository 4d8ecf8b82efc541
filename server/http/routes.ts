/** HTTP routes for requests that are too large for a socket or need no socket. */
import express, { Router, type ErrorRequestHandler, type Response } from 'express';
import type { Logger } from 'pino';
import * as v from 'valibot';
import { decodeFile } from '#shared/files/text-file.ts';
import { NewerStream } from '#shared/host/base/log-version.ts';
import { DamagedStream, type Store } from '#shared/host/base/store.ts';
import type { Forks } from '#shared/host/room/fork.ts';
import { tidyName } from '#shared/engine/room/names.ts';
import { refused, type Refused } from '#shared/wire/refusal.ts';
import { FIRST_FAULT, FORK_REQUEST, PICTURE_UPLOAD } from '#shared/wire/schemas.ts';
import { KEYRING_BYTES, KEYRING_PATHS } from '#shared/wire/keyring.ts';
import { SHARES, type ShareAnswers, type ShareRequests } from '#shared/wire/shares.ts';
import type { DiskBudget } from '../limits/disk-budget.ts';
import type { Limits } from '../limits/limits.ts';
import type { RateLimits, SuccessLimiter } from '../limits/rate-limiters.ts';
import { isSameOrigin } from '../limits/same-origin.ts';
import type { Priority } from '../limits/scheduler.ts';
import { peerOf, type ClientAddressOf } from '../system/client-address.ts';
import { gameTitles, listGames, openGame } from './class-games.ts';
import { RESTORE_REQUEST, restoreKeyring, SAVE_REQUEST, saveKeyring } from './keyring.ts';
import { makeLink, shareOfferFor, openSignedLink, type ShareDeps } from './replay-links.ts';
import { servePictures, uploadPicture } from './pictures.ts';
import { PICTURE_LIMITS } from '#shared/files/picture.ts';
import type { Classes } from '#shared/host/class/whole/classes.ts';

export interface RoutesOptions {
  readonly store: Store;
  readonly classes: Classes;
  readonly forks: Forks;
  readonly share: ShareDeps;
  readonly rateLimits: RateLimits;
  readonly disk: DiskBudget;
  readonly limits: Limits;
  readonly log: Logger;
  readonly clientOf: ClientAddressOf;
  readonly origins: readonly string[];
  readonly base: string;
}

interface Route<Payload, Data> {
  readonly schema: v.GenericSchema<unknown, Payload>;
  /** The maximum size of a request. */
  readonly bytes: number;
  readonly priority?: Priority;
  /** Seconds until this address may send a request of this size. 0 if it may now. */
  readonly waitFor?: (address: string, bytes: number) => Promise<number>;
  readonly count?: (address: string) => Promise<unknown>;
  readonly serve: (payload: Payload, address: string, response: Response) => Promise<Data | Refused> | Data | Refused;
}

/** Typed by request name, so that a validated payload has that request's type. */
const SHARE_SCHEMAS: { readonly [Name in keyof ShareRequests]: v.GenericSchema<unknown, ShareRequests[Name]> } = SHARES;

/** Characters in a game of about 250 letters. Such a game is quick to read, so the size rate limit skips it. */
const USUAL_GAME = 128 * 1024;

/** By refusal code; any other code is 400. */
const STATUS: Readonly<Record<string, number>> = {
  'bad-token': 403,
  'not-instructor': 403,
  'not-permitted': 403,
  'no-pictures-in-rehearsal': 403,
  'record-closed': 403,
  'bad-link': 403,
  'foreign-page': 403,
  'game-on': 409,
  'link-expired': 410,
  'session-gone': 410,
  'too-large': 413,
  'picture-too-large': 413,
  'not-a-picture': 415,
  'picture-damaged': 422,
  'not-a-record': 422,
  'not-playable': 422,
  'too-many': 429,
  'store-down': 503,
  damaged: 500,
  'storage-full': 507,
  'pictures-full': 507,
};

export function createRoutes(options: RoutesOptions): Router {
  const { forks, share, rateLimits, disk, limits, log, clientOf, origins, base } = options;
  const router = Router();

  function post<Payload, Data extends object>(path: string, route: Route<Payload, Data>): void {
    const { schema, bytes, priority = 'background', waitFor = () => 0, count, serve } = route;
    router.post(
      path,
      // The request waits for its turn, and passes both checks, before its body is read.
      (request, response, next) => {
        response.once('close', rateLimits.scheduler.addOne(clientOf(peerOf(request)), priority, next));
      },
      (request, response, next) => {
        if (isSameOrigin(request, origins)) next();
        else answer(response, refused('foreign-page'));
      },
      async (request, response, next) => {
        const wait = await waitFor(clientOf(peerOf(request)), Number(request.headers['content-length'] ?? bytes));
        if (wait > 0) answer(response, refused('too-many', { seconds: wait }));
        else next();
      },
      // `express.json` would replace bytes that are not UTF-8, and the garbled text would be stored.
      express.raw({ type: 'application/json', limit: bytes }),
      async (request, response) => {
        const body = decodeFile(Buffer.isBuffer(request.body) ? request.body : new Uint8Array());
        if (!body.ok) return answer(response, refused('not-utf8'));
        const address = clientOf(peerOf(request));
        const parsed = v.safeParse(schema, jsonIn(body.text), FIRST_FAULT);
        const result = parsed.success
          ? await serve(parsed.output, address, response)
          : badRequest(path, v.getDotPath(parsed.issues[0]));
        if (!('ok' in result)) await count?.(address);
        answer(response, 'ok' in result ? result : { ok: true, ...result });
      },
    );
  }

  post('/forks', {
    schema: FORK_REQUEST,
    bytes: limits.forkBytes,
    count: rateLimits.forks.count,
    // The declared size consumes no quota. A game is up to twice as long when encoded as JSON.
    waitFor: async (address, size) =>
      (await rateLimits.forks.waitFor(address)) || (size > 2 * USUAL_GAME ? rateLimits.sendFork(address, 0) : 0),
    serve: async (payload, address) => {
      const name = tidyName(payload.name);
      if (name === null) return refused('bad-name');
      if (disk.isNearlyFull) return refused('storage-full');
      const { length } = payload.text;
      const wait = length > USUAL_GAME ? await rateLimits.sendFork(address, length) : 0;
      if (wait > 0) return refused('too-many', { seconds: wait });
      return forks.open({ ...payload, name });
    },
  });
  post('/pictures', {
    schema: PICTURE_UPLOAD,
    // Base64 is a third longer than the file.
    bytes: 1.5 * PICTURE_LIMITS.bytes,
    waitFor: (address) => rateLimits.sendPicture(address, 0),
    serve: (payload, address) => uploadPicture(payload, address, options),
  });
  router.get('/pictures/:id', servePictures(options.store));
  post(KEYRING_PATHS.save, {
    schema: SAVE_REQUEST,
    bytes: 2 * KEYRING_BYTES,
    serve: ({ keyring }, _address, response) => saveKeyring(keyring, response, base),
  });
  post(KEYRING_PATHS.restore, {
    schema: RESTORE_REQUEST,
    bytes: KEYRING_BYTES,
    // A page is waiting for this, and a whole class may send it at once.
    priority: 'normal',
    serve: (_payload, _address, response) => restoreKeyring(response.req, base),
  });
  const bytes = limits.messageBytes;
  const postShare = <Name extends keyof ShareRequests>(
    name: Name,
    { count, waitFor }: SuccessLimiter,
    serve: (payload: ShareRequests[Name]) => Promise<ShareAnswers[Name] | Refused>,
  ): void => {
    post(`/${name}`, { schema: SHARE_SCHEMAS[name], bytes, count, waitFor: (address) => waitFor(address), serve });
  };
  postShare('shares/offer', rateLimits.linksMade, (payload) => shareOfferFor(payload, share));
  postShare('shares', rateLimits.linksMade, (payload) => makeLink(payload, share));
  postShare('shares/games', rateLimits.linksOpened, (payload) => listGames(payload, share));
  postShare('shares/game', rateLimits.linksOpened, (payload) => openGame(payload, share));
  postShare('shares/titles', rateLimits.linksOpened, (payload) => gameTitles(payload, share));
  postShare('shared', rateLimits.linksOpened, ({ link }) => openSignedLink(link, share));

  const failed: ErrorRequestHandler = (
    error: { readonly type?: string; readonly status?: number; readonly limit?: number },
    request,
    response,
    next,
  ) => {
    if (response.headersSent) next(error);
    else if (error.type === 'entity.too.large') answer(response, refused('too-large', { bytes: error.limit ?? bytes }));
    else if (error instanceof DamagedStream) answer(response, refused('damaged'));
    // After a 404, the load balancer tries the next server. After a 503, it would consider this one dead.
    else if (error instanceof NewerStream) response.status(404).json(refused('store-down'));
    else if (error.status === undefined || error.status >= 500) {
      log.error({ error, request: request.path }, 'request failed');
      answer(response, refused('store-down'));
    } else answer(response, badRequest(request.path, null));
  };
  router.use(failed);
  return router;
}

/** Null if the text is not JSON. No schema accepts that. */
function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function badRequest(path: string, at: string | null): Refused {
  return refused('bad-request', { request: path.slice(1, 40), at: (at ?? '').slice(0, 60) });
}

function answer(response: Response, result: Refused | ({ readonly ok: true } & object)): void {
  response
    .status(result.ok ? 200 : (STATUS[result.code] ?? 400))
    .set('Cache-Control', 'no-store')
    .json(result);
}
