/**
 * An OpenID provider on loopback, for transcripts. A stored account is derived from its issuer, so unlike
 * `test/support/campus.ts`, this one has the same issuer whichever port it listens on.
 */
import { generateKeyPairSync, randomUUID, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

/** Recorded accounts depend on this, so never change it. `fetch` refuses port 9, so no request can really go there. */
const ISSUER = 'http://127.0.0.1:9';
/** No browser visits it. */
export const HOME = 'https://armies.example.edu';

/** The settings of every recorded server that has campus sign-in. */
export const CAMPUS_VARIABLES = {
  OIDC_ISSUER: ISSUER,
  OIDC_CLIENT_ID: 'three-armies',
  OIDC_CLIENT_SECRET: 'example',
  OIDC_REDIRECT_URI: `${HOME}/sign-in`,
  OIDC_SCOPES: 'email profile campus',
  OIDC_MATCH_CLAIM: 'campus.number',
  OIDC_MATCH_FIELD: 'id',
  OIDC_TENANT: 'hd=example.edu',
};

const METADATA = {
  issuer: ISSUER,
  authorization_endpoint: `${ISSUER}/authorize`,
  token_endpoint: `${ISSUER}/token`,
  jwks_uri: `${ISSUER}/keys`,
  id_token_signing_alg_values_supported: ['ES256'],
};

export interface Login {
  /** The address that `beginSignIn` returned. */
  readonly url: string;
  /** What the provider says about the person. */
  readonly claims: object;
}

export type Provider = Awaited<ReturnType<typeof startProvider>>;

/** Until it is closed, this process's requests to the issuer go to the provider's port. */
export async function startProvider() {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const claimsByCode = new Map<string | null, object>();

  async function answer(request: IncomingMessage): Promise<object> {
    if (request.url === '/keys') return { keys: [publicKey.export({ format: 'jwk' })] };
    if (request.url !== '/token') return METADATA;
    const iat = Math.floor(Date.now() / 1000);
    const code = new URLSearchParams(await text(request)).get('code');
    const signed = [{ alg: 'ES256' }, { ...claimsByCode.get(code), iss: ISSUER, iat, exp: iat + 600 }]
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.');
    const signature = sign('sha256', Buffer.from(signed), { key: privateKey, dsaEncoding: 'ieee-p1363' });
    return { token_type: 'Bearer', access_token: 'unused', id_token: `${signed}.${signature.toString('base64url')}` };
  }

  const http = createServer((request, response) => {
    response.setHeader('Content-Type', 'application/json').setHeader('Connection', 'close');
    void answer(request).then((body) => response.end(JSON.stringify(body)));
  }).listen(0, '127.0.0.1');
  await once(http, 'listening');
  const origin = `http://127.0.0.1:${(http.address() as AddressInfo).port}`;
  const { fetch } = globalThis;
  globalThis.fetch = (url, options) =>
    fetch(typeof url === 'string' ? url.replace(`${ISSUER}/`, `${origin}/`) : url, options);

  return {
    /** Returns the query with which the browser is sent back, and the parameters that a campus has registered. */
    logIn({ url, claims }: Login): object {
      const { state, nonce, client_id, redirect_uri, scope, prompt } = Object.fromEntries(new URL(url).searchParams);
      const code = randomUUID();
      claimsByCode.set(code, { ...claims, nonce, aud: client_id });
      return { response: `?code=${code}&state=${state}`, asked: { client_id, redirect_uri, scope, prompt } };
    },
    close(): void {
      globalThis.fetch = fetch;
      http.closeAllConnections();
      http.close();
    },
  };
}
