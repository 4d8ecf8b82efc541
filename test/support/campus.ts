/** A real OpenID provider on loopback. Its login page asks only for the `sub` of one of its `people`. */
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import Provider from 'oidc-provider';

const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
const CLIENT = { client_id: 'three-armies', client_secret: 'a-client-secret~with.signs' };
const PAGE = '<!doctype html><link rel="icon" href="data:,">';
const LOGIN = `${PAGE}<form method="post">
  <label>Campus login <input name="sub"></label><button>Log in</button></form>`;
const SIGN_OUT_PAGES = {
  logoutSource: (context, form: string) => {
    context.body = `${PAGE}${form}<button form="op.logoutForm" name="logout" value="yes">Log out</button>`;
  },
  postLogoutSuccessSource: (context) => void (context.body = `${PAGE}Logged out`),
};

export const verified = (name: string, email: string) => ({ name, email, email_verified: true });

/** `client` is added to the client's registration, and the others to the provider's configuration. */
export interface CampusOptions {
  readonly client?: object;
  readonly features?: object;
  readonly enabledJWA?: object;
}

/** Like many providers, it gives all claims but `sub` only through UserInfo. */
export async function startCampus(
  redirectUri: string,
  people: Record<string, object> = {},
  { client, features, ...more }: CampusOptions = {},
) {
  const http = createServer().listen(0, '127.0.0.1');
  await once(http, 'listening');
  const issuer = `http://127.0.0.1:${http.address().port}`;
  const campus = {
    issuer,
    people,
    env: {
      OIDC_ISSUER: issuer,
      OIDC_CLIENT_ID: CLIENT.client_id,
      OIDC_CLIENT_SECRET: CLIENT.client_secret,
      OIDC_REDIRECT_URI: redirectUri,
    },
    /** Claims that replace those in the next ID tokens, which are then signed with `key`. */
    forged: null as { readonly claims: object; readonly key?: typeof privateKey } | null,
    /** Runs first, and may answer a request itself by returning true. */
    intercept: null as ((request, response) => boolean) | null,
    close: () => {
      http.closeAllConnections();
      http.close();
    },
  };
  // It warns of its in-memory store, which is just what a test wants.
  const { warn } = console;
  console.warn = () => undefined;
  const provider = new Provider(issuer, {
    ...more,
    clients: [{ ...CLIENT, redirect_uris: [redirectUri], ...client }],
    jwks: { keys: [privateKey.export({ format: 'jwk' })] },
    cookies: { keys: ['a key for cookies'] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false }, rpInitiatedLogout: SIGN_OUT_PAGES, ...features },
    claims: { email: ['email', 'email_verified'], profile: ['name', 'preferred_username', 'number', 'groups', 'hd'] },
    ttl: { AccessToken: 600, Grant: 600, IdToken: 600, Interaction: 600, Session: 600 },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, ...people[sub] }) }),
    // The default page loads a font from another site.
    renderError: (context, { error }) => void (context.body = error),
    clientBasedCORS: () => false,
    loadExistingGrant: async ({ oidc: { session, params } }) => {
      const grant = new provider.Grant({ accountId: session.accountId, clientId: CLIENT.client_id });
      grant.addOIDCScope(params.scope);
      await grant.save();
      return grant;
    },
  });
  console.warn = warn;
  provider.use(async (context, next) => {
    await next();
    if (campus.forged !== null && context.body?.id_token)
      context.body.id_token = forge(context.body.id_token, campus.forged);
  });
  const serve = provider.callback();
  http.on('request', (request, response) => void answer(request, response));
  async function answer(request, response) {
    if (campus.intercept?.(request, response)) return;
    if (!request.url.startsWith('/interaction/')) return serve(request, response);
    if (request.method === 'GET') return response.setHeader('Content-Type', 'text/html').end(LOGIN);
    const accountId = new URLSearchParams(await text(request)).get('sub');
    await provider.interactionFinished(
      request,
      response,
      accountId ? { login: { accountId } } : { error: 'access_denied' },
    );
  }
  return campus;
}

function forge(token: string, { claims, key = privateKey }): string {
  const [header, payload] = token.split('.');
  const changed = { ...JSON.parse(Buffer.from(payload, 'base64url').toString()), ...claims };
  const signed = `${header}.${Buffer.from(JSON.stringify(changed)).toString('base64url')}`;
  return `${signed}.${sign('sha256', Buffer.from(signed), key).toString('base64url')}`;
}

/** Logs in as a browser would, and returns the query that the provider sends it back with. An empty `sub` cancels. */
export async function logIn(start: string, sub: string, cookies = new Map<string, string>()): Promise<string> {
  let url = new URL(start);
  while (url.origin === new URL(start).origin) {
    const response = await fetch(url, {
      redirect: 'manual',
      headers: { cookie: [...cookies.values()].join('; ') },
      ...(url.pathname.startsWith('/interaction/') && { method: 'POST', body: new URLSearchParams({ sub }) }),
    });
    for (const [cookie] of response.headers.getSetCookie().map((line) => line.split(';')))
      cookies.set(cookie.split('=')[0], cookie);
    const location = response.headers.get('location');
    if (location === null) throw new Error(`the provider answered ${response.status}: ${await response.text()}`);
    url = new URL(location, url);
  }
  return url.search;
}
