/** What signing out leaves in a browser, and what the other tabs make of it. */
import { afterEach, expect, test, vi } from 'vitest';
import { rememberBalancerKey } from '#client/platform/net/balancer-key.ts';
import { recallRoomCredential, rememberRoomCredential, roomCredentials } from '#client/platform/net/credentials.ts';
import { followOtherTabs } from '#client/accounts/other-tabs.ts';
import { classCredentials, forgetStudent } from '#client/accounts/student-credentials.ts';
import { deleteLeftoverData, findLeftoverData } from '#client/replay/library/left-behind.ts';
import { library } from '#client/replay/library/library.ts';

afterEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

const KEYS = {
  games: ['side-lines', 'awaited/s1', 'drafts/s1/A1', 'room/0SOLO22'],
  work: ['progress', 'solution:one', 'own-lesson/1', 'homework-draft/CLASS2'],
  places: ['room/ROOM22', 'class/CLASS3', 'link/CLASS3', 'outbox/CLASS2/token'],
  classes: ['desk/CLASS4', 'desks', 'desk-note/CLASS4'],
};
/** Settings, and the keys of another app and of a copy of this one under a path. */
const OTHERS = ['theme', 'name-order', 'progress-bar', '/paxosprogress'];

test.each(Object.keys(KEYS))('deleting one kind of browser data (%s) leaves all other data alone', async (kind) => {
  const all = [...Object.values(KEYS).flat(), ...OTHERS];
  for (const key of all) localStorage.setItem(key, 'x');
  await library.keep({ card: { id: 's1', savedAt: 1 }, body: { kind: 'record', text: '' } });
  expect(await findLeftoverData()).toEqual(Object.keys(KEYS));
  expect(await deleteLeftoverData([kind])).toBe(true);
  expect(all.filter((key) => localStorage.getItem(key) === null)).toEqual(KEYS[kind]);
  expect(await library.list()).toHaveLength(kind === 'games' ? 0 : 1);
  expect(await findLeftoverData()).toEqual(Object.keys(KEYS).filter((other) => other !== kind));
  await library.remove('s1');
});

test('signing out forgets the rooms of a student’s earlier homework attempts too, but no other room', () => {
  for (const code of ['FIRST2', 'SECOND', 'FRIEND']) rememberRoomCredential({ code, token: code });
  for (const room of ['FIRST2', 'SECOND']) rememberBalancerKey(room, 'CLASS2');
  forgetStudent({ code: 'CLASS2', token: 'ann' });
  expect(['FIRST2', 'SECOND', 'FRIEND'].filter(recallRoomCredential)).toEqual(['FRIEND']);
});

test('a tab reloads signed out when its student signs out in another tab, but not when someone else does', () => {
  const reload = vi.spyOn(location, 'reload').mockImplementation(() => {});
  const signOutElsewhere = (remaining, at) => {
    localStorage.setItem('class/CLASS5', remaining);
    localStorage.setItem('signed-out', at);
    dispatchEvent(new StorageEvent('storage', { key: 'signed-out' }));
  };
  // Other tests share these modules, and may have left tokens in them.
  for (const credentials of [roomCredentials, classCredentials]) credentials.dropDeleted();
  classCredentials.remember({ code: 'CLASS5', token: 'ann' });
  followOtherTabs();
  signOutElsewhere('ann cy', '1');
  expect([classCredentials.recall('CLASS5')?.token, reload.mock.calls.length]).toEqual(['ann', 0]);
  signOutElsewhere('cy', '2');
  expect([classCredentials.recall('CLASS5'), reload.mock.calls.length]).toEqual([null, 1]);
});
