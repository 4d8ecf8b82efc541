/** The stand-in LMS, for transcripts. A stored course has its addresses, so here they are the same whichever port it listens on. */
import { TOOL_PATH } from '#server/lms/names.ts';
import type { Platform } from '#server/lms/platforms.ts';
import { person, StandInLms } from '../support/stand-in-lms.ts';
import { HOME } from './provider.ts';

/** Recorded courses depend on this, so never change it. `fetch` refuses port 9, so no request can really go there. */
const ORIGIN = 'http://localhost:9';

/** What the operator registers. */
export const PLATFORM: Platform = {
  id: 'LMS234',
  origins: [ORIGIN],
  site: HOME,
  issuer: ORIGIN,
  clientId: 'client-1',
  deployments: ['1'],
  authUrl: `${ORIGIN}/auth`,
  keysUrl: `${ORIGIN}/certs`,
  tokenUrl: `${ORIGIN}/token`,
  audience: `${ORIGIN}/token`,
};

/** The members of every course, by `sub`. Transcripts have its roster, so add nobody. */
const PEOPLE = {
  owner: person('Olga', 'Owner', { role: 'teacher' }),
  helper: person('Hal', 'Helper', { role: 'teacher' }),
  stranger: person('Sid', 'Stranger', { role: 'teacher' }),
  launched: person('Launched', 'Only', { number: '0011' }),
  both: person('Both', 'Ways'),
  typed: person('Typed', 'Only'),
  absent: person('Never', 'Came'),
};

export interface Activity {
  /** The address that `beginLaunch` returned. */
  readonly url: string;
}

export type Lms = Awaited<ReturnType<typeof startLms>>;

/** Until it is closed, this process's requests to the platform go to its port. `tool` returns the server's address. */
export async function startLms(wallTime: () => number, tool: () => string) {
  const lms = await new StandInLms(wallTime).start();
  const origin = `http://127.0.0.1:${new URL(lms.origin).port}`;
  Object.assign(lms, { origin: ORIGIN, people: PEOPLE });
  const { fetch } = globalThis;
  globalThis.fetch = (url, options) =>
    fetch(typeof url === 'string' ? url.replace(`${ORIGIN}/`, `${origin}/`) : url, options);

  return {
    /** Returns what the LMS has the browser post to the server. */
    async launch({ url }: Activity): Promise<object> {
      lms.tool = { jwks_uri: tool() + TOOL_PATH.keys };
      const { state, nonce, login_hint: sub } = Object.fromEntries(new URL(url).searchParams);
      return { state, idToken: await lms.idToken(sub, nonce) };
    },
    close(): void {
      globalThis.fetch = fetch;
      lms.close();
    },
  };
}
