import { beforeEach, expect, test, vi } from 'vitest';
import { findJoinCode } from '#shared/wire/altered-links.ts';
import {
  type Credential,
  credentialsIn,
  forgetRoomCredential,
  recallRoomCredential,
  rememberRoomCredential,
  formatCode,
} from '#client/platform/net/credentials.ts';

const PLACE = { code: 'K7Q4MX', token: 't'.repeat(32) };

beforeEach(() => {
  localStorage.clear();
});

test.each([
  ['K7Q4MX', 'K7Q4MX'],
  [' k7q 4mx ', 'K7Q4MX'],
  ['k7q-4mx', 'K7Q4MX'],
  ['K7Q4M', null],
  ['K7Q4MX/..', null],
  ['将军将军将军', null],
  ['', null],
])('the typed code %j is normalised to %j', (typed, code) => {
  expect(findJoinCode(typed)).toBe(code);
});

test('a code is shown as two groups of three characters', () => {
  expect(formatCode('K7Q4MX')).toBe('K7Q 4MX');
});

test('a room’s credentials survive a reload, until they are forgotten', async () => {
  rememberRoomCredential(PLACE);
  expect([recallRoomCredential('K7Q4MX'), recallRoomCredential('ABCDEF')]).toEqual([PLACE, null]);
  // As after a reload: only what is stored is left.
  vi.resetModules();
  const reloaded = await import('#client/platform/net/credentials.ts');
  expect(reloaded.recallRoomCredential('K7Q4MX')).toEqual(PLACE);
  reloaded.forgetRoomCredential('K7Q4MX');
  expect(reloaded.recallRoomCredential('K7Q4MX')).toBeNull();
});

test('when storage is blocked, credentials are kept in memory', () => {
  const forbidden = (): never => {
    throw new DOMException('forbidden');
  };
  vi.stubGlobal('localStorage', { getItem: forbidden, setItem: forbidden, removeItem: forbidden });
  rememberRoomCredential(PLACE);
  expect(recallRoomCredential('K7Q4MX')).toEqual(PLACE);
  forgetRoomCredential('K7Q4MX');
  expect(recallRoomCredential('K7Q4MX')).toBeNull();
  vi.unstubAllGlobals();
});

test('on a shared computer, a new tab resumes as the last person to join, is flagged as resumed, and can switch', () => {
  const [first, second] = ['a', 'b'].map((letter) => ({ code: 'SHARED', token: letter.repeat(32) })) as [
    Credential,
    Credential,
  ];
  const newTab = () => {
    sessionStorage.clear();
    return credentialsIn('class');
  };
  newTab().remember(first, 'Ann');
  const joined = newTab();
  joined.remember(second, 'Bo');
  expect(joined.isResumed('SHARED')).toBe(false);

  const reopened = newTab();
  expect([reopened.recall('SHARED'), reopened.isResumed('SHARED')]).toEqual([second, true]);
  reopened.release('SHARED');
  expect(credentialsIn('class').recall('SHARED')).toBeNull();
  expect(reopened.all('SHARED').map(({ name }) => name)).toEqual(['Ann', 'Bo']);
  reopened.remember(first, 'Ann');
  expect(newTab().recall('SHARED')).toEqual(first);
});
