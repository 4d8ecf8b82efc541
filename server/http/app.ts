import { readFile, readdir } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import path from 'node:path';
import compression from 'compression';
import express, { type Express, type Request, type RequestHandler, type Router } from 'express';
import helmet from 'helmet';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import type { Logger, SerializedRequest } from 'pino';
import { pinoHttp } from 'pino-http';
import { decodeLink, repairAddress } from '#shared/wire/altered-links.ts';
import { PACKAGE_FILE, PAGE_ADDRESSES, SIGN_IN_PAGE } from '#shared/wire/page-addresses.ts';
import { peerOf, type ClientAddressOf } from '../system/client-address.ts';
import type { Metrics } from '../system/metrics.ts';
import { isAtServer, ownAddressOf } from '../system/network-addresses.ts';
import { packageTar } from '../system/package-tar.ts';
import { htmlWithBasePath } from './base-path.ts';
import type { Lms } from '../lms/lms.ts';
import { lmsRoutes } from './lms-routes.ts';
import type { SiteAddress } from './public-url.ts';

export interface AppOptions extends SiteAddress {
  /** The folder of the built client. */
  readonly page: string;
  readonly hasSignIn: boolean;
  readonly lms: Lms;
  readonly log: Logger;
  readonly clientOf: ClientAddressOf;
  readonly metrics: Metrics;
  /** Who may read /metrics: nobody, this machine, everybody. */
  readonly showMetrics: 'off' | 'local' | 'all';
  /** Whether games can go on: false while the store cannot write. */
  readonly healthy: () => boolean;
  /** Whether this server accepts new clients. It is also false while the server hands over to other servers. */
  readonly ready: () => boolean;
  /** The HTTP API routes. Their requests are not logged, because they may carry secrets. */
  readonly routes: Router;
}

/** The content security policy. The page loads only from this server, runs nothing inline, and cannot be framed. */
const POLICY = {
  defaultSrc: ["'none'"],
  scriptSrc: ["'self'"],
  styleSrc: ["'self'"],
  // The PNG export loads the page's own drawing as a blob image (client/ui/diagram/png.ts).
  imgSrc: ["'self'", 'blob:'],
  fontSrc: ["'self'"],
  connectSrc: ["'self'"],
  workerSrc: ["'self'"],
  manifestSrc: ["'self'"],
  baseUri: ["'none'"],
  formAction: ["'self'"],
  frameAncestors: ["'none'"],
};

/** Any page may frame /embed. Leaving the directive out also admits notes opened from disk, which `*` would not. */
const EMBED_POLICY = { ...POLICY, workerSrc: ["'none'"], formAction: ["'none'"], frameAncestors: null };

/** A sandboxed frame has an origin of its own, so it needs these headers. Only scripts, styles, texts and fonts get them. */
const FOR_ANY_ORIGIN = { 'Access-Control-Allow-Origin': '*', 'Cross-Origin-Resource-Policy': 'cross-origin' };

export function createApp(options: AppOptions): Express {
  const { page, base, publicUrl, hasSignIn, log, clientOf, metrics, showMetrics, healthy, ready, routes } = options;
  const app = express();
  app.disable('x-powered-by');
  app.use(
    helmet({
      contentSecurityPolicy: { useDefaults: false, directives: POLICY },
      // A classroom's server speaks plain http on the local network: forcing https would lock its students out.
      strictTransportSecurity: false,
    }),
  );
  app.get('/assets/:name', assetsIn(path.join(page, 'assets')));
  app.use(compression());
  app.use(routes);
  app.use(lmsRoutes({ ...options, policy: POLICY, html: (request) => html('page.html', request) }));
  app.use(redirectAlteredLinks(base));
  // The query and most headers are left out, because a secret may arrive in them.
  const serializers = {
    req: ({ id, method, url, headers, raw }: SerializedRequest) => ({
      id,
      method,
      url: withoutSecrets(url),
      userAgent: headers['user-agent'],
      remoteAddress: clientOf(peerOf(raw)),
    }),
  };
  app.use(pinoHttp({ logger: log, useLevel: 'debug', quietReqLogger: true, serializers }));

  for (const [address, check] of Object.entries({
    '/healthz': healthy,
    '/readyz': ready,
    '/livez': (): boolean => true,
  })) {
    app.get(address, (_request, response) => {
      const ok = check();
      response
        .status(ok ? 200 : 503)
        .set('Cache-Control', 'no-store')
        .json({ ok });
    });
  }
  app.get('/metrics', async (request, response, next) => {
    const isLocal = isAtServer(peerOf(request));
    // Express also routes /Metrics and /metrics/ here. A proxy that blocks the exact path must block them all.
    const isOtherSpelling = request.url.split('?')[0] !== '/metrics';
    if (showMetrics === 'off' || (!isLocal && (showMetrics === 'local' || isOtherSpelling))) next();
    else
      response
        .set('Cache-Control', 'no-store')
        .type(metrics.registry.contentType)
        .send(await metrics.registry.metrics());
  });

  app.get(`/${PACKAGE_FILE}`, packageDownload());
  /** client/platform/browser/base.ts reads these attributes. */
  const html = async (file: string, { socket }: Request) => {
    const ownAddress = ownAddressOf(socket);
    const attributes = [
      hasSignIn && 'data-sign-in',
      publicUrl !== null && `data-public-url="${publicUrl}"`,
      ownAddress !== null && `data-own-address="${ownAddress}"`,
    ];
    const text = htmlWithBasePath(base, await readFile(path.join(page, file), 'utf8'));
    return text.replace('<html', ['<html', ...attributes.filter(Boolean)].join(' '));
  };
  // An open page fetches this whenever it reconnects, to learn of a new build or a new public address.
  app.get('/page.html', async (request, response) => {
    response.set('Cache-Control', 'no-cache').type('html');
    response.send(await html('page.html', request));
  });
  const setHeaders = (response: ServerResponse) => response.setHeader('Cache-Control', 'no-cache');
  app.use(express.static(page, { cacheControl: false, index: false, setHeaders }));
  if (hasSignIn) {
    app.get(SIGN_IN_PAGE, async (request, response) => {
      response.set('Cache-Control', 'no-store').type('html');
      response.send(await html('page.html', request));
    });
  }
  const embedPolicy = helmet.contentSecurityPolicy({ useDefaults: false, directives: EMBED_POLICY });
  app.get('/embed', embedPolicy, (_request, response, next) => {
    response.removeHeader('X-Frame-Options');
    next();
  });
  // A tab inherits the sandbox of the frame that opens it, and browsers refuse a sandboxed page that has this header.
  app.get('/board', (_request, response, next) => {
    response.removeHeader('Cross-Origin-Opener-Policy');
    next();
  });
  app.get([...PAGE_ADDRESSES], async (request, response) => {
    response.set('Cache-Control', 'no-cache').type('html');
    // The home page has its own HTML, so it shows before its script loads.
    response.send(await html(request.path === '/' ? 'index.html' : 'page.html', request));
  });

  app.use(async (request, response) => {
    response.status(404).set('Cache-Control', 'no-store').type('html');
    response.send(await html('404.html', request));
  });
  return app;
}

/** This moves a secret back into the fragment before the page loads, so that it is in no later request. */
function redirectAlteredLinks(base: string): RequestHandler {
  return ({ method, url }, response, next) => {
    // The base path is still there if the slash after it was altered too.
    const repaired = ['GET', 'HEAD'].includes(method) ? (repairAddress(url) ?? repairAddress(url, base)) : null;
    if (repaired === null || repaired === url) next();
    else response.writeHead(302, { Location: base + repaired, 'Cache-Control': 'no-store' }).end();
  };
}

/** The path alone, without any part that is long enough to be a secret. */
function withoutSecrets(url: string): string {
  return decodeLink(url)
    .replace(/[?#].*/s, '')
    .replaceAll(/[\w-]{24,}/g, '…');
}

/** In order of preference. Brotli's two highest levels would delay the first request. */
const ENCODERS = {
  br: (content: Buffer) => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }),
  gzip: (content: Buffer) => promisify(gzip)(content, { level: 9 }),
  identity: (content: Buffer) => Promise.resolve(content),
};
const ENCODINGS = Object.keys(ENCODERS) as readonly (keyof typeof ENCODERS)[];

/** Names carry a hash of the content, so a file never changes. */
const FOR_A_YEAR = 'public, max-age=31536000, immutable';

/** Accepts only names that the folder lists. This prevents path traversal and duplicate cache entries. */
async function readAsset(folder: string, name: string): Promise<Buffer> {
  if (!(await readdir(folder)).includes(name)) throw new Error(`Asset not found: ${name}`);
  return readFile(path.join(folder, name));
}

/** A whole class requests the assets at once, so each is compressed once and cached. Unknown files are passed on. */
function assetsIn(folder: string): RequestHandler<{ name: string }> {
  const cache = new Map<string, Promise<Buffer>>();
  return async (request, response, next) => {
    const { name } = request.params;
    const encoding = ENCODINGS.find((one) => request.acceptsEncodings(one) !== false) ?? 'identity';
    const key = `${encoding} ${name}`;
    const encoded = cache.get(key) ?? readAsset(folder, name).then(ENCODERS[encoding]);
    cache.set(key, encoded);
    const content = await encoded.catch(() => null);
    if (content === null) {
      cache.delete(key);
      return next();
    }
    if (encoding !== 'identity') response.set('Content-Encoding', encoding);
    response.set(FOR_ANY_ORIGIN);
    response.set({ 'Cache-Control': FOR_A_YEAR, Vary: 'Accept-Encoding' }).type(path.extname(name)).end(content);
  };
}

function packageDownload(): RequestHandler {
  let packed: Promise<Buffer> | undefined;
  return async (_request, response) => {
    const content = await (packed ??= promisify(gzip)(packageTar()));
    response.set('Cache-Control', 'no-cache').attachment(PACKAGE_FILE).type('application/gzip').send(content);
  };
}
