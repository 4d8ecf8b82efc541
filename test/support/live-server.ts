/** The real server on a free port of this machine, with a store and a clock of the test's own. */
import type { AddressInfo } from 'node:net';
import { pino, type Logger } from 'pino';
import { createApplication, type Application, type ApplicationOptions } from '#server/application.ts';
import type { Clock } from '#shared/host/base/clock.ts';
import { judgeDesignsInThread, judgeInThread } from '#server/judge/judge-in-thread.ts';
import { LIMITS, type Limits } from '#server/limits/limits.ts';
import { trustedProxies } from '#server/system/client-address.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { WIRE_VERSION } from '#shared/wire/wire.ts';
import { TEST_LIMITS } from './patience.ts';
import { ALL_PROTOCOLS } from '#shared/protocols/registry.ts';

export interface LiveServer {
  readonly origin: string;
  readonly application: Application;
  readonly close: () => Promise<void>;
}

export interface LiveOptions {
  /** Give a `judge` too, because the default one knows only the registry. */
  readonly protocols?: ApplicationOptions['protocols'];
  readonly store?: Store;
  readonly clock?: Clock;
  /** Milliseconds since 1970. */
  readonly wallTime?: () => number;
  readonly limits?: Partial<Limits>;
  readonly origins?: readonly string[];
  readonly ids?: ApplicationOptions['ids'];
  readonly judge?: ApplicationOptions['judge'];
  readonly log?: Logger;
  readonly classPassword?: string;
  readonly signIn?: ApplicationOptions['config']['signIn'];
  readonly base?: string;
  readonly publicUrl?: string;
  readonly metrics?: 'local' | 'all';
  /** The folder of the built client. */
  readonly page?: string;
  /** As the variable TRUST_PROXY has it. */
  readonly trustProxy?: string;
  /** Other servers have the same store. */
  readonly shared?: boolean;
  /** Where the server believes to listen. */
  readonly host?: string;
  /** That of a server whose place it takes. */
  readonly port?: number;
  readonly wireVersion?: number;
}

/** One thread for all servers of these tests: from source it takes a second to start. */
const judge = judgeInThread();
const judgeDesign = judgeDesignsInThread();

export async function startServer(options: LiveOptions = {}): Promise<LiveServer> {
  const {
    store = memoryStore(Date.now),
    clock,
    wallTime,
    limits = {},
    origins = [],
    ids,
    log = pino({ level: 'silent' }),
    classPassword = null,
    trustProxy = 'loopback',
    base = '',
    page = '/nowhere',
    shared = false,
    host = '127.0.0.1',
  } = options;
  const application = createApplication({
    protocols: options.protocols ?? ALL_PROTOCOLS,
    page,
    config: {
      host,
      base,
      publicUrl: options.publicUrl ?? null,
      limits: { ...LIMITS, ...TEST_LIMITS, ...limits },
      origins,
      metrics: options.metrics ?? 'local',
      classPassword,
      inImage: false,
      signIn: options.signIn,
      trustsProxy: trustedProxies(trustProxy),
    },
    store,
    judgeDesign,
    judge: options.judge ?? judge,
    shared,
    wireVersion: options.wireVersion ?? WIRE_VERSION,
    log,
    chance: () => 0.5,
    ...(clock ? { clock } : {}),
    ...(wallTime ? { wallTime } : {}),
    ...(ids ? { ids } : {}),
  });
  const { http } = application;
  await new Promise<void>((resolve) => http.listen(options.port ?? 0, '127.0.0.1', resolve));
  const origin = `http://127.0.0.1:${(http.address() as AddressInfo).port}`;
  return { origin, application, close: application.close };
}
