import { expect, test } from 'vitest';
import { accountIn, mergeClaims, needsUserInfo, mayStartClass } from '#server/sign-in/claims.ts';
import { signInSettingsFrom, signInReport } from '#server/sign-in/settings.ts';

const ENV = {
  OIDC_ISSUER: 'https://login.example.edu',
  OIDC_CLIENT_ID: 'id',
  OIDC_CLIENT_SECRET: 'secret',
  OIDC_REDIRECT_URI: 'https://example.edu/paxos/sign-in',
};
const settings = (env = {}) => signInSettingsFrom({ ...ENV, ...env }, { base: '/paxos', publicUrl: null }).provider;
const vouched = (claims, env = {}) => accountIn(claims, 'p', settings(env)).identifiers.map(({ value }) => value);

test.each([
  [{ OIDC_ISSUER: 'http://login.example.edu' }, 'OIDC_ISSUER must be an https'],
  [{ OIDC_ISSUER: 'login.example.edu' }, 'OIDC_ISSUER must be an https'],
  [{ OIDC_ISSUER: 'https://login.microsoftonline.com/common/v2.0' }, 'every Microsoft tenant'],
  [{ OIDC_ISSUER: 'https://login.microsoftonline.com/Organizations/v2.0' }, 'every Microsoft tenant'],
  [{ OIDC_ISSUER: 'https://accounts.google.com' }, 'OIDC_TENANT=hd='],
  [{ OIDC_REDIRECT_URI: 'https://example.edu/sign-in' }, 'must be https://example.edu/paxos/sign-in'],
  [{ OIDC_CLIENT_SECRET: ' ' }, 'OIDC_CLIENT_SECRET is not set'],
  [{ OIDC_MATCH_CLAIM: 'name' }, 'not a name'],
  [{ OIDC_MATCH_FIELD: 'name' }, 'one of id, email, username'],
  [{ OIDC_TENANT: 'example.edu' }, 'CLAIM=VALUE'],
])('the invalid settings %j get an explanation', (env, sentence) => {
  expect(settings(env)).toContain(sentence);
});

test('OIDC_ISSUER may be the discovery document’s URL, from which the issuer is derived', () => {
  const OIDC_ISSUER = 'https://login.example.edu/realms/a/.well-known/openid-configuration';
  expect(settings({ OIDC_ISSUER }).issuer.href).toBe('https://login.example.edu/realms/a');
});

test('an email counts as verified only if email_verified comes in the same set of claims', () => {
  const email = 'ada@example.edu';
  for (const email_verified of [true, 'true']) expect(vouched({ email, email_verified })).toEqual([email]);
  for (const email_verified of [false, 'false', undefined, null])
    expect(vouched({ email, email_verified })).toEqual([]);
  expect(vouched({ email: '0012', email_verified: true })).toEqual([]);
  expect(vouched(mergeClaims({ email }, { email_verified: true }))).toEqual([]);
  expect(vouched(mergeClaims({ email_verified: true }, { email }))).toEqual([]);
  expect(vouched(mergeClaims({ email: 'bob@example.edu' }, { email, email_verified: true }))).toEqual([email]);
});

test('an Entra account is matched to the roster only once OIDC_MATCH_CLAIM names a claim to trust', () => {
  const claims = { sub: 'x', name: 'Ada', preferred_username: 'ada@example.edu', tid: 't' };
  const env = { OIDC_MATCH_CLAIM: 'preferred_username' };
  expect(accountIn(claims, 'p', settings())).toEqual({
    person: 'p',
    name: 'Ada',
    label: 'ada@example.edu',
    identifiers: [],
  });
  expect(vouched(claims, env)).toEqual(['ada@example.edu']);
  expect([settings(), settings(env)].map((rules) => needsUserInfo(claims, rules))).toEqual([true, false]);
  expect(vouched({ number: [12, '', {}] }, { OIDC_MATCH_CLAIM: 'number' })).toEqual(['12']);
});

test.each([
  ['a@x.edu, Prof@Example.edu', { email: 'prof@example.edu', email_verified: true }, true],
  ['prof@example.edu', { email: 'prof@example.edu', name: 'prof@example.edu' }, false],
  ['@example.edu', { email: 'prof@example.edu', email_verified: true }, true],
  ['@example.edu', { email: 'ada@students.example.edu', email_verified: true }, false],
  ['groups=faculty', { groups: ['member', 'faculty'] }, true],
  ['groups=faculty', { groups: ['former-faculty'] }, false],
  ['memberOf=cn=staff,dc=edu;', { memberOf: 'cn=staff,dc=edu' }, true],
  ['realm_access.roles=teacher', { realm_access: { roles: ['teacher'] } }, true],
  [',', { email: 'prof@example.edu', email_verified: true }, false],
])('with OIDC_INSTRUCTORS=%s, the account %j may start a class: %s', (OIDC_INSTRUCTORS, claims, may) => {
  const rules = settings({ OIDC_INSTRUCTORS });
  expect(mayStartClass(claims, accountIn(claims, 'p', rules), rules)).toBe(may);
});

test('the server says who may start a class, and warns of settings that would silently let anybody', () => {
  const report = (env) => signInReport(env, signInSettingsFrom(env, { base: '', publicUrl: null })).join('\n');
  const client = {
    OIDC_CLIENT_ID: 'id',
    OIDC_CLIENT_SECRET: 's3cret',
    OIDC_REDIRECT_URI: 'https://example.edu/sign-in',
  };
  const whole = { ...client, OIDC_ISSUER: 'https://login.example.edu' };
  expect(report({ OIDC_OF_ANOTHER_PROGRAM: '1' })).toBe('');
  expect(report({ OIDC_ISSUER: '', OIDC_INSTRUCTORS: '@example.edu' })).toMatch(/^WARNING.*Ignored: OIDC_INSTRUCTORS/);
  expect(report({ ...whole, OIDC_INSTRUCTOR: '@example.edu' })).toMatch(/anyone\nWARNING: OIDC_INSTRUCTOR is not/);
  expect(report({ ...whole, OIDC_INSTRUCTORS: '@example.edu,groups=staff' })).toMatch(/: @example.edu, groups=staff$/);
  expect(report(whole)).not.toContain('s3cret');
});
