/** The way to a real provider and back, with everything that can be wrong with it. */
import { generateKeyPairSync } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import { signInSettingsFrom } from '#server/sign-in/settings.ts';
import { newToken } from '#server/system/random-ids.ts';
import { campusClass, HOME } from '../../support/campus-class.ts';
import { logIn } from '../../support/campus.ts';
import { instructorAt } from '../../support/live-class.ts';
import { startServer } from '../../support/live-server.ts';
import { accepted } from '../../support/term-class.ts';

const HOUR = 3_600_000;
const changed = (response: string, fields: object): string =>
  String(new URLSearchParams({ ...Object.fromEntries(new URLSearchParams(response)), ...fields }));

test('a sign-in uses PKCE, returns to its page, survives a restart, and its code works once', async () => {
  const { term, ask } = await campusClass();
  const { url, flow } = accepted(await ask('beginSignIn', { to: `${HOME}/desk?tab=marks#a-secret`, fresh: true }));
  const sent = Object.fromEntries(new URL(url).searchParams);
  expect(sent).toMatchObject({ code_challenge_method: 'S256', prompt: 'login', redirect_uri: `${HOME}/sign-in` });
  expect(url).not.toMatch(/secret/);
  const response = await logIn(url, 'ada');
  await term.restart();
  term.now += HOUR / 2;
  const answer = await ask('finishSignIn', { flow, response });
  expect(answer).toMatchObject({ ok: true, to: `${HOME}/desk?tab=marks`, label: 'ada@example.edu' });
  expect(await ask('finishSignIn', { flow, response })).toMatchObject({ code: 'sign-in-failed' });
});

test('a response with a wrong state or issuer, or with the code of another flow, is refused', async () => {
  const { ask, begin } = await campusClass();
  const mine = await begin();
  const theirs = await begin();
  const response = await logIn(mine.url, 'ada');
  const state = new URL(theirs.url).searchParams.get('state');
  for (const request of [
    { flow: theirs.flow, response },
    { flow: mine.flow, response: changed(response, { state: 'another' }) },
    { flow: mine.flow, response: changed(response, { iss: 'https://other.example' }) },
    { flow: mine.flow, response: '' },
    { flow: theirs.flow, response: changed(response, { state }) },
  ])
    expect(await ask('finishSignIn', request)).toMatchObject({ code: 'sign-in-failed' });
});

test('an ID token with a wrong nonce, issuer, audience, expiry or signature is refused, and nothing secret is logged', async () => {
  const { campus, term, finish } = await campusClass();
  campus.forged = { claims: {} };
  accepted(await finish('ada'));
  const { privateKey: key } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  for (const forged of [
    { claims: { nonce: 'another' } },
    { claims: { nonce: undefined } },
    { claims: { iss: 'https://other.example' } },
    { claims: { aud: 'another-client' } },
    { claims: { exp: 1000 } },
    { claims: { sub: 'not the one in UserInfo' } },
    { claims: {}, key },
  ]) {
    campus.forged = forged;
    const { ok, code } = await finish('ada');
    expect({ ok, code }, JSON.stringify(forged)).toEqual({ ok: false, code: expect.stringMatching(/^sign-in-/) });
  }
  expect(term.logged).toHaveLength(7);
  expect(JSON.stringify(term.logged)).not.toMatch(/ada@|a-client-secret|eyJ|[\w-]{40}/);
});

test('only a page of this site, under its base, can be returned to', async () => {
  const { ask } = await campusClass();
  const { origin, host } = new URL(HOME);
  for (const to of [
    'https://other.example/paxos/',
    '//other.example/paxos/',
    '/paxos/desk',
    'javascript:alert(1)',
    `blob:${HOME}/`,
    `${origin}/`,
    `${HOME}-other/`,
    `${HOME}/../other`,
    `${HOME}/%2e%2e/other`,
    `${origin}1/paxos/`,
    `${origin}@other.example/paxos/`,
    `https://${host}/paxos/`,
  ]) {
    const refusal = { ok: false, code: 'foreign-return', params: { address: `${HOME}/` } };
    expect(await ask('beginSignIn', { to }), to).toEqual(refusal);
  }
  accepted(await ask('beginSignIn', { to: HOME }));
});

test('a sign-in’s flow token or proof token is refused if it is expired, altered or used in place of the other', async () => {
  const { term, ask, begin, proofOf } = await campusClass();
  const { flow, url } = await begin();
  const proof = await proofOf('prof');
  for (const wrong of [flow, '', `${proof.slice(0, 30)}${proof[30] === 'A' ? 'B' : 'A'}${proof.slice(31)}`])
    expect(await ask('accountClasses', { proof: wrong })).toMatchObject({ code: 'sign-in-expired' });
  accepted(await ask('accountClasses', { proof }));
  term.now += HOUR;
  expect(await ask('accountClasses', { proof })).toMatchObject({ code: 'sign-in-expired' });
  const response = await logIn(url, 'prof');
  expect(await ask('finishSignIn', { flow, response })).toMatchObject({ code: 'sign-in-expired' });
});

test('cancelling, and an account of another tenant, have their own refusals', async () => {
  const { campus, finish } = await campusClass({ OIDC_TENANT: 'hd=example.edu' });
  Object.assign(campus.people, { ours: { hd: 'Example.edu' }, theirs: { hd: 'example.edu.other.example' } });
  expect(await finish('')).toMatchObject({ code: 'sign-in-denied' });
  for (const sub of ['theirs', 'ada']) expect(await finish(sub)).toMatchObject({ code: 'other-tenant' });
  accepted(await finish('ours'));
});

test('a provider that is down or slow is reported, disturbs nobody, and works as soon as it is back', async () => {
  const { campus, term, ask, finish, proofOf } = await campusClass();
  const proof = await proofOf('prof');
  const begin = () => ask('beginSignIn', { to: HOME });
  campus.intercept = (request) => Boolean(request.socket.destroy());
  await term.restart();
  expect(await begin()).toMatchObject({ code: 'provider-down' });
  expect(term.logged.at(-1).reason).toContain('NODE_USE_ENV_PROXY=1');
  await term.attend('Ada');
  accepted(await term.instructor.request('tieAccount', { proof }));
  for (const path of ['/token', '/jwks', '/me']) {
    campus.intercept = ({ url }, response) => url === path && Boolean(response.writeHead(503).end('Maintenance'));
    expect(await finish('ada'), path).toMatchObject({ code: 'provider-down' });
    expect(term.logged.at(-1).reason).not.toContain('PROXY');
  }
  campus.intercept = null;
  accepted(await finish('ada'));

  campus.intercept = () => true;
  term.options = { ...term.options, limits: { signInMs: 50 } };
  await term.restart();
  expect(await begin()).toMatchObject({ code: 'provider-down' });
});

test('UserInfo may fail if the ID token has all that is needed', async () => {
  const { campus, finish } = await campusClass({ OIDC_MATCH_CLAIM: 'preferred_username' });
  campus.forged = { claims: { preferred_username: 'al7@example.edu' } };
  expect(await finish('ada')).toMatchObject({ label: 'ada@example.edu' });
  campus.intercept = ({ url }, response) => url === '/me' && Boolean(response.writeHead(401).end());
  expect(await finish('ada')).toMatchObject({ label: 'al7@example.edu' });
});

const JSON_TYPE = { 'Content-Type': 'application/json' };

/** Answers the token requests that use this method in the provider's place, and returns the method of each request. */
function refuseTokens(campus, method: 'post' | 'basic', status: number, headers = {}, body = ''): string[] {
  const methods: string[] = [];
  campus.intercept = (request, response) => {
    if (request.url !== '/token') return false;
    methods.push(request.headers.authorization === undefined ? 'post' : 'basic');
    return methods.at(-1) === method && Boolean(response.writeHead(status, headers).end(body));
  };
  return methods;
}

test('a client that may only use Basic authentication signs in, however the provider refuses its first try', async () => {
  const { campus, finish } = await campusClass();
  for (const refusal of [
    [401, JSON_TYPE, '{"error":"invalid_client"}'],
    [400, JSON_TYPE, '{"error":"invalid_client"}'],
    [400, JSON_TYPE, '{"error":"unauthorized_client"}'],
    [403, JSON_TYPE, '{"error":"unauthorized_client"}'],
    [401, JSON_TYPE, '{"error":"invalid_request"}'],
    [401, JSON_TYPE, '{"message":"Unauthorized"}'],
    [401, { 'Content-Type': 'text/html' }, '<h1>Unauthorized</h1>'],
    [401, { 'WWW-Authenticate': 'Basic realm="campus"' }],
    [401, { 'WWW-Authenticate': 'Bearer realm="campus"' }],
    [401],
  ]) {
    const methods = refuseTokens(campus, 'post', ...refusal);
    expect([(await finish('ada')).ok, methods], JSON.stringify(refusal)).toEqual([true, ['post', 'basic']]);
  }
});

test('Basic authentication escapes only what it must, because some providers don’t decode it', async () => {
  const secret = 'a:b+c%d e~f.g-h_i';
  const { campus, finish } = await campusClass({ OIDC_CLIENT_SECRET: secret }, undefined, {
    client: { client_secret: secret },
  });
  let sent;
  campus.intercept = ({ url, headers }, response) =>
    url === '/token' && (sent = headers.authorization) === undefined && Boolean(response.writeHead(401).end());
  accepted(await finish('ada'));
  expect(sent).toBe(`Basic ${btoa('three-armies:a%3Ab%2Bc%25d%20e~f.g-h_i')}`);
});

test('a provider that takes the secret only in the body gets one request, and a wrong secret is named', async () => {
  const refusal = ['basic', 400, JSON_TYPE, '{"error":"invalid_request"}'];
  const right = await campusClass();
  const once = refuseTokens(right.campus, ...refusal);
  expect([(await right.finish('ada')).ok, once]).toEqual([true, ['post']]);

  const { campus, term, finish } = await campusClass({ OIDC_CLIENT_SECRET: 'an-expired-secret' });
  const twice = refuseTokens(campus, ...refusal);
  expect([(await finish('ada')).code, twice]).toEqual(['sign-in-misconfigured', ['post', 'basic']]);
  expect(term.logged.at(-1).reason).toContain('invalid_client');
});

test('the authorization code is not sent again after any failure other than client authentication', async () => {
  const { campus, finish } = await campusClass();
  const methods = refuseTokens(campus, 'post', 400, JSON_TYPE, '{"error":"invalid_grant"}');
  expect([(await finish('ada')).code, methods]).toEqual(['sign-in-failed', ['post']]);
  for (const path of ['/jwks', '/me']) {
    let requests = 0;
    campus.intercept = ({ url }, response) => {
      if (url === '/token') requests += 1;
      return url === path && Boolean(response.writeHead(401, { 'WWW-Authenticate': 'Basic realm="campus"' }).end());
    };
    expect([(await finish('ada')).code, requests], path).toEqual(['sign-in-misconfigured', 1]);
  }
});

test.each([
  ['HS512', ['RS256', 'HS512']],
  ['HS256', ['RS256']],
])('for an ID token signed with %s by a provider that lists %j, the log says what to set', async (alg, listed) => {
  const { campus, term, finish } = await campusClass({}, undefined, {
    client: { id_token_signed_response_alg: alg },
    enabledJWA: { idTokenSigningAlgValues: ['RS256', alg] },
  });
  const metadata = await (await fetch(`${campus.issuer}/.well-known/openid-configuration`)).json();
  const served = JSON.stringify({ ...metadata, id_token_signing_alg_values_supported: listed });
  campus.intercept = ({ url }, response) =>
    url.startsWith('/.well-known/') && Boolean(response.writeHead(200, JSON_TYPE).end(served));
  expect(await finish('ada')).toMatchObject({ code: 'sign-in-misconfigured' });
  expect(term.logged.at(-1).reason).toContain(`with RS256 instead of ${alg}`);
});

test('a wrong secret or issuer is called a misconfiguration, and the log says which', async () => {
  const { campus, term, ask, finish } = await campusClass({ OIDC_CLIENT_SECRET: 'an-expired-secret' });
  expect(await finish('ada')).toMatchObject({ code: 'sign-in-misconfigured' });
  expect(term.logged.at(-1).reason).toContain('invalid_client');
  for (const [status, issuer, reason] of [
    [404, '', 'HTTP 404'],
    [200, 'https://other.example', 'issuer is https://other.example'],
  ]) {
    campus.intercept = (_, response) =>
      Boolean(response.writeHead(status, { 'Content-Type': 'application/json' }).end(JSON.stringify({ issuer })));
    expect(await ask('beginSignIn', { to: HOME })).toMatchObject({ code: 'sign-in-misconfigured' });
    expect(term.logged.at(-1).reason).toContain(reason);
  }
});

test('faulty settings leave the server running, and still limit who may start a class', async () => {
  const { term, ask } = await campusClass({ OIDC_CLIENT_ID: '', OIDC_INSTRUCTORS: 'prof@staff.example.edu' });
  expect(term.logged).toMatchObject([{ reason: 'OIDC_CLIENT_ID is not set.' }]);
  expect(await ask('beginSignIn', { to: HOME })).toMatchObject({ code: 'sign-in-misconfigured' });
  expect(await ask('openClass', { token: newToken() })).toMatchObject({ code: 'sign-in-required' });
  await term.attend('Ada');
});

test('without OIDC_ISSUER, the other variables change nothing', async () => {
  const server = await startServer({
    signIn: signInSettingsFrom({ OIDC_ISSUER: ' ', OIDC_INSTRUCTORS: 'prof' }, { base: '', publicUrl: null }),
  });
  const instructor = instructorAt(server);
  onTestFinished(() => (instructor.close(), server.close()));
  const token = newToken();
  expect(await instructor.request('openClass', { token })).toEqual({ ok: true, code: expect.any(String), token });
  expect(await instructor.request('beginSignIn', { to: server.origin })).toMatchObject({ code: 'no-sign-in' });
});
