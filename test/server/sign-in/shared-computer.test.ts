/** Somebody has signed out, but the provider still has their session in this browser. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { OidcProvider } from '#server/sign-in/provider.ts';
import { signInSettingsFrom } from '#server/sign-in/settings.ts';
import { campusClass, HOME } from '../../support/campus-class.ts';
import { logIn, type CampusOptions } from '../../support/campus.ts';
import { accepted } from '../../support/term-class.ts';

const MINUTE = 60_000;

/** The provider's clock is this process's, and the server's is `skew` ahead of it. */
async function computer(options: CampusOptions, skew = 0) {
  const { campus, term, ask } = await campusClass({}, undefined, options);
  vi.useFakeTimers({ toFake: ['Date'], now: Date.now() });
  onTestFinished(() => void vi.useRealTimers());
  term.now = Date.now() + skew;
  const cookies = new Map<string, string>();
  function wait(ms: number): void {
    vi.setSystemTime(Date.now() + ms);
    term.now += ms;
  }
  /** `obeys`: the provider heeds `prompt`. `lingers`: the time between logging in and coming back. */
  async function signIn(sub: string, { fresh = true, obeys = false, lingers = 0 } = {}) {
    const { url, flow } = accepted(await ask('beginSignIn', { to: HOME, fresh }));
    const response = await logIn(obeys ? url : url.replace('&prompt=login&max_age=1', ''), sub, cookies);
    wait(lingers);
    return ask('finishSignIn', { flow, response });
  }
  return { campus, term, cookies, wait, signIn };
}

const promptIn = (url: string) => ['prompt', 'max_age'].map((name) => new URL(url).searchParams.get(name));

const WITH_AUTH_TIME = { client: { require_auth_time: true } };

test.each([0, 10, -10])('an old login is refused and a new one isn’t, with clocks %i minutes apart', async (skew) => {
  const { campus, term, cookies, wait, signIn } = await computer(WITH_AUTH_TIME, skew * MINUTE);
  accepted(await signIn('ada'));
  const signOut = expect.stringContaining(`${campus.issuer}/session/end?`);
  wait(5000);
  expect(await signIn('bob')).toEqual({ ok: false, code: 'old-login', params: { signOut } });
  expect(term.logged.at(-1).msg).toContain('prompt=login');
  expect(JSON.stringify(term.logged)).not.toContain('eyJ');
  expect(await signIn('ada', { fresh: false })).toMatchObject({ label: 'ada@example.edu' });
  expect(await signIn('ada', { obeys: true })).toMatchObject({ label: 'ada@example.edu' });
  cookies.clear();
  expect(await signIn('bob', { lingers: 50_000 })).toMatchObject({ label: 'bob@example.edu' });
});

test('a provider without a sign-out page has its old login refused too', async () => {
  const { wait, signIn } = await computer({ ...WITH_AUTH_TIME, features: { rpInitiatedLogout: { enabled: false } } });
  expect(accepted(await signIn('ada'))).not.toHaveProperty('signOut');
  wait(MINUTE);
  expect(await signIn('bob')).toEqual({ ok: false, code: 'old-login', params: {} });
});

test('a login is accepted if the provider doesn’t say when it happened', async () => {
  const { campus, wait, signIn } = await computer({});
  accepted(await signIn('ada'));
  wait(MINUTE);
  expect(await signIn('ada')).toMatchObject({ label: 'ada@example.edu', signOut: expect.any(String) });
  // Glewlwyd sends this.
  campus.forged = { claims: { auth_time: 0 } };
  accepted(await signIn('ada'));
});

test('the provider accepts the sign-out address, which has the ID token unless that is very long', async () => {
  const { campus, signIn } = await computer({});
  const { signOut } = accepted(await signIn('ada'));
  expect(new URL(signOut).searchParams.get('id_token_hint')).toMatch(/^eyJ/);
  expect((await fetch(signOut)).status).toBe(200);
  campus.forged = { claims: { groups: Array.from({ length: 200 }, () => crypto.randomUUID()) } };
  expect(await signIn('ada')).toMatchObject({ signOut: `${campus.issuer}/session/end?client_id=three-armies` });
});

test('a sign-out address that isn’t a web page is left out', async () => {
  const { campus, signIn } = await computer({});
  const metadata = await (await fetch(`${campus.issuer}/.well-known/openid-configuration`)).json();
  for (const address of ['', '/logout', 'javascript:void 0', null]) {
    const served = JSON.stringify({ ...metadata, end_session_endpoint: address });
    campus.intercept = ({ url }, response) =>
      url.startsWith('/.well-known/') && Boolean(response.setHeader('Content-Type', 'application/json').end(served));
    expect(accepted(await signIn('ada'))).not.toHaveProperty('signOut');
  }
});

test('Google is asked to show its list of accounts', async () => {
  const issuer = 'https://accounts.google.com';
  const fetched = vi
    .spyOn(globalThis, 'fetch')
    .mockImplementation(() => Promise.resolve(Response.json({ issuer, authorization_endpoint: `${issuer}/auth` })));
  onTestFinished(() => fetched.mockRestore());
  const env = { OIDC_ISSUER: issuer, OIDC_TENANT: 'hd=example.edu', OIDC_REDIRECT_URI: `${HOME}/sign-in` };
  const settings = signInSettingsFrom(
    { ...env, OIDC_CLIENT_ID: 'id', OIDC_CLIENT_SECRET: 'secret' },
    { base: '/paxos', publicUrl: null },
  );
  const promptFor = async (fresh: boolean) =>
    promptIn((await new OidcProvider(settings.provider, 1000).begin(fresh)).url);
  expect([await promptFor(true), await promptFor(false)]).toEqual([
    ['select_account', null],
    [null, null],
  ]);
});

test('max_age=1 goes with prompt=login, and with no other sign-in', async () => {
  const { ask } = await campusClass();
  const promptFor = async (fresh: boolean) => promptIn(accepted(await ask('beginSignIn', { to: HOME, fresh })).url);
  expect([await promptFor(true), await promptFor(false)]).toEqual([
    ['login', '1'],
    [null, null],
  ]);
});
