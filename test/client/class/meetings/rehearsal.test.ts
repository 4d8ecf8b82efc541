/** Which class a projector shows while its instructor rehearses. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { projectRehearsal, projectedClass, rehearsalOf } from '#client/class/meetings/rehearsal/rehearsal.ts';
import { rememberOwnClass } from '#client/accounts/instructor-credentials.ts';

const place = (code: string) => ({ code, token: code.padEnd(32, '-') });
const shown = () => ['REAL22', 'FIRST2'].map((code) => projectedClass(place(code)).code);

beforeEach(() => {
  vi.useFakeTimers();
  localStorage.clear();
  for (const code of ['REAL22', 'FIRST2', 'SECOND']) rememberOwnClass(place(code));
  for (const code of ['FIRST2', 'SECOND']) localStorage.setItem(`rehearsal/${code}`, 'REAL22');
});
afterEach(() => vi.useRealTimers());

test('projectors at both addresses show the rehearsal for as long as its dashboard is open', () => {
  const stop = projectRehearsal('FIRST2', 'REAL22');
  vi.advanceTimersByTime(600_000);
  expect(shown()).toEqual(['FIRST2', 'FIRST2']);
  stop();
  expect(shown()).toEqual(['REAL22', 'REAL22']);
});

test.each([
  ['is closed', () => dispatchEvent(new Event('pagehide')), 5000],
  ['crashes', () => undefined, 100_000],
])('projectors return to the real class soon after the rehearsal’s tab %s', (_, end, ms) => {
  const stop = projectRehearsal('FIRST2', 'REAL22');
  end();
  vi.clearAllTimers();
  expect(shown()).toEqual(['FIRST2', 'FIRST2']);
  vi.setSystemTime(Date.now() + ms);
  expect(shown()).toEqual(['REAL22', 'REAL22']);
  stop();
});

test('with two rehearsals open, projectors show the later one, and the earlier one once that closes', () => {
  const stops = [projectRehearsal('FIRST2', 'REAL22')];
  vi.advanceTimersByTime(500);
  stops.push(projectRehearsal('SECOND', 'REAL22'));
  vi.advanceTimersByTime(1800);
  expect(shown()).toEqual(['SECOND', 'SECOND']);
  stops.pop()?.();
  vi.advanceTimersByTime(2000);
  expect(shown()).toEqual(['FIRST2', 'FIRST2']);
  stops.pop()?.();
});

test('a rehearsal that an earlier release stored in this browser is still recognised as a rehearsal', () => {
  expect([rehearsalOf({ code: 'FIRST2' }), rehearsalOf({ code: 'REAL22' })]).toEqual(['on', undefined]);
});
