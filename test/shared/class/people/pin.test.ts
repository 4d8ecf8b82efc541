import { describe, expect, test } from 'vitest';
import { DAY_MS, HOUR_MS } from '#shared/class/base/calendar-day.ts';
import { salvagedRegister } from '#shared/class/people/records/damaged-records.ts';
import { recordOf } from '#shared/class/people/records/records.ts';
import { tryPin } from '#shared/class/people/sign-in/joining.ts';
import { pinFault, tidyPin, waitForPin, withMiss } from '#shared/class/people/sign-in/pin.ts';
import { hash, pin, registerOf } from '../../../support/register.ts';

const NOW = 1000 * DAY_MS;

test.each([
  ['480516', null],
  ['048 051 6', null],
  ['４８０５１６', null],
  ['48051648051648051649', null],
  ['', 'bad-pin'],
  ['48051', 'bad-pin'],
  ['48051a', 'bad-pin'],
  ['480516480516480516499', 'bad-pin'],
  ['000000', 'common-pin'],
  ['121212', 'common-pin'],
  ['20272027', 'common-pin'],
  ['123456', 'common-pin'],
  ['7890123', 'common-pin'],
  ['654321', 'common-pin'],
  ['5201314', 'common-pin'],
])('the fault of a new PIN that is typed as "%s" is %s', (typed, fault) => {
  expect(pinFault(tidyPin(typed))).toBe(fault);
});

describe('wrong PINs', () => {
  const missed = (times: number, at = NOW, stored = pin('480516')) =>
    Array.from({ length: times }).reduce((now) => withMiss(now, at), stored);

  test('are allowed ten times, and then once an hour', () => {
    expect([9, 10].map((times) => waitForPin(missed(times), NOW))).toEqual([0, HOUR_MS]);
    expect(waitForPin(missed(10), NOW + HOUR_MS)).toBe(0);
    expect(waitForPin(missed(1, NOW + HOUR_MS, missed(10)), NOW + HOUR_MS)).toBe(HOUR_MS);
  });

  test('are all forgiven in time, and waiting longer saves up no more than ten', () => {
    const later = NOW + 30 * DAY_MS;
    expect([9, 10].map((times) => waitForPin(missed(times, later, missed(10)), later))).toEqual([0, HOUR_MS]);
  });

  test('that were typed while the clock was a year ahead keep nobody out once it is put right', () => {
    expect(waitForPin(missed(1, NOW + 365 * DAY_MS), NOW)).toBe(0);
  });
});

describe('a PIN that is tried on two namesakes', () => {
  const namesakes = registerOf({ pin: pin('first') }, { pin: pin('second') });
  const attempt = (register, typed) => tryPin(register, ['r1', 'r2'], typed, { now: NOW, hash });
  const misses = ({ register }) =>
    ['r1', 'r2'].map((id) => ((recordOf(register, id).parts[0].pin.forgivenAt ?? NOW) - NOW) / HOUR_MS);

  test.each([
    ['first', 'r1', [0, 0]],
    ['second', 'r2', [1, 0]],
    ['neither', undefined, [1, 1]],
  ])('counts against each whom it was tried on in vain, if it is the %s', (typed, id, counts) => {
    const tried = attempt(namesakes, typed);
    expect([tried.record?.id, misses(tried)]).toEqual([id, counts]);
  });

  test('still lets the second in while the first takes no more', () => {
    const blocked = Array.from({ length: 10 }).reduce((now) => attempt(now, 'second').register, namesakes);
    expect(attempt(blocked, 'first')).toMatchObject({ record: null, waitMs: HOUR_MS });
    expect(attempt(blocked, 'second').record.id).toBe('r2');
  });
});

test.each([
  ['elsewhere', (text) => text.replace('pseudonyms', 'pseudo#yms')],
  ['in the name of the hash', (text) => text.replace('hash', 'h#sh')],
  ['in the hash', (text) => text.replace('HHHH', 'HH#H')],
])('what the instructor may read of a record that is damaged %s has no hash of a PIN', (_, damage) => {
  const row = { id: 'r1', pseudonyms: [], pin: { salt: 'salt', hash: 'H'.repeat(43) }, uploaded: { upload_1: 71 } };
  const roster = { intact: new Map(), damaged: new Map([['record r1', damage(JSON.stringify(row))]]) };
  const { damaged } = salvagedRegister(roster, { intact: new Map(), damaged: new Map() }, []).stored.get('r1');
  expect(damaged).toContain('"upload_1":71');
  expect(damaged).not.toContain('HH');
});
