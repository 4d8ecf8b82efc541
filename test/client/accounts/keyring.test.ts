import { beforeEach, expect, test } from 'vitest';
import { fitsInCookie } from '#shared/wire/keyring.ts';
import { recallAccount, rememberAccount } from '#client/accounts/campus-account.ts';
import { noteClass, recallClassNote } from '#client/accounts/class-notes.ts';
import { markAsDemo } from '#client/class/meetings/rehearsal/demo-class.ts';
import {
  isLinkSaved,
  noteLinkSaved,
  ownClasses,
  recallOwnClass,
  rememberOwnClass,
} from '#client/accounts/instructor-credentials.ts';
import { currentKeyring, noteAccepted, noteRevoked, storeKeyring } from '#client/accounts/keyring.ts';
import { noteVisit, recentVisits } from '#client/accounts/recent-visits.ts';
import { classCredentials, recallVouched, rememberVouched } from '#client/accounts/student-credentials.ts';

const credential = (n: number, code = `K${String(n).padStart(5, '0')}`) => ({ code, token: `${n}-`.padEnd(32, 't') });
const namesIn = (code: string) => classCredentials.all(code).map(({ name }) => name);

function purgeAndRestore(): void {
  const keyring = currentKeyring();
  expect(fitsInCookie(keyring)).toBe(true);
  localStorage.clear();
  storeKeyring(keyring);
}

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

test('a keyring brings back taught and attended classes as they were listed, but no demo', () => {
  const [taught, typed, linked, demo] = [1, 2, 3, 4].map((n) => credential(n));
  rememberOwnClass(demo);
  markAsDemo(demo.code);
  rememberOwnClass(taught);
  noteClass(taught.code, '分布式系统', null);
  noteLinkSaved(taught);
  classCredentials.remember(typed, 'Ana María', true);
  noteVisit('class', typed.code);
  rememberVouched(linked, 'Bo');
  purgeAndRestore();
  expect([ownClasses(), recallOwnClass(taught.code), recallOwnClass(demo.code)]).toEqual([[taught.code], taught, null]);
  expect([recallClassNote(taught.code)?.name, isLinkSaved(taught)]).toEqual(['分布式系统', true]);
  expect(classCredentials.all(typed.code)).toEqual([{ ...typed, name: 'Ana María', namesake: true }]);
  expect(recallVouched(linked.code)).toEqual(linked);
  expect(recentVisits().map(({ code }) => code)).toEqual([typed.code, taught.code]);
});

test('a campus account comes back with its classes, but without its proof', () => {
  const account = { label: 'wu@example.edu', classes: [credential(1)], started: [credential(2)] };
  rememberAccount({ ...account, proof: 'p'.repeat(2000) });
  purgeAndRestore();
  expect(recallAccount()).toEqual({ ...account, proof: '' });
});

test('of more classes than fit, the latest are kept, through any number of purges', () => {
  const all = Array.from({ length: 60 }, (_, n) => credential(n));
  for (const one of all) {
    rememberOwnClass(one);
    noteClass(one.code, 'Distributed Systems', null);
  }
  const listed = ownClasses();
  purgeAndRestore();
  purgeAndRestore();
  expect(ownClasses()).toEqual(listed);
  expect(listed.filter((code) => recallOwnClass(code) === null)).toEqual([]);
  expect(all.filter(({ code }) => recallOwnClass(code) !== null).length).toBeGreaterThanOrEqual(30);
});

test('of a shared computer’s students, the last three in each class are kept', () => {
  for (let n = 1; n <= 50; n += 1) classCredentials.remember(credential(n, 'SHARED'), `Student ${n}`);
  purgeAndRestore();
  expect(namesIn('SHARED')).toEqual(['Student 48', 'Student 49', 'Student 50']);
});

test('a revoked token is left out until it works again', () => {
  const [taught, linked, tied] = [1, 2, 3].map((n) => credential(n));
  rememberOwnClass(taught);
  noteLinkSaved(taught);
  rememberVouched(linked, 'Bo');
  rememberAccount({ label: 'wu@example.edu', proof: '', classes: [tied], started: [tied] });
  const kept = () => [taught, linked, tied].filter(({ token }) => JSON.stringify(currentKeyring()).includes(token));
  for (const one of [taught, linked, tied]) noteRevoked(one);
  expect(kept()).toEqual([]);
  noteAccepted(linked);
  expect(kept()).toEqual([linked]);
});

test('a late restore keeps what has been stored since, and writes nothing but a keyring’s entries', () => {
  rememberOwnClass(credential(1, 'TAUGHT'));
  classCredentials.remember(credential(2, 'SHARED'), 'Ann');
  const keyring = currentKeyring();
  localStorage.clear();
  rememberOwnClass(credential(3, 'TAUGHT'));
  classCredentials.remember(credential(4, 'SHARED'), 'Bo');
  storeKeyring({ ...keyring, progress: '{}' });
  expect(recallOwnClass('TAUGHT')).toEqual(credential(3, 'TAUGHT'));
  expect(namesIn('SHARED')).toEqual(['Ann', 'Bo']);
  expect(localStorage.getItem('progress')).toBeNull();
});
