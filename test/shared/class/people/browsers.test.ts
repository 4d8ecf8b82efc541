/** Which browsers and which PIN lead to a student, after each thing that changes them. */
import { describe, expect, test } from 'vitest';
import { mergeRecords, unmergeRecord } from '#shared/class/people/records/merges.ts';
import {
  isVerified,
  partWithLink,
  pinOf,
  recordOf,
  recordViews,
  withLinkReplaced,
} from '#shared/class/people/records/records.ts';
import { signedInWith, withBrowser, withNewPin } from '#shared/class/people/sign-in/browsers.ts';
import { withMiss } from '#shared/class/people/sign-in/pin.ts';
import { withVerifiedBrowser } from '#shared/class/people/sign-in/verification.ts';
import { NO_CLASS } from '#shared/class/whole/class.ts';
import { browsers, listed, pin, registerOf, tokensOf } from '../../../support/register.ts';

const ANA = { ...listed('Ana'), pseudonyms: ['s1', 'p1'], browsers: browsers('phone', 'laptop'), pin: pin('ana') };

function waysIn(register, id) {
  const record = recordOf(register, id);
  return [tokensOf(register, id), pinOf(record), isVerified(record)];
}

test('a student’s fifty-first browser signs out her first', () => {
  const tokens = Array.from({ length: 51 }, (_, i) => `token ${i}`);
  const register = tokens.reduce((now, token) => withBrowser(now, 'r1', { token }), registerOf(listed('Ana')));
  expect(tokens.filter((token) => signedInWith(NO_CLASS, register, token) === null)).toEqual(['token 0']);
});

test('a browser that signs in as another student is no longer the first', () => {
  const register = withBrowser(registerOf(ANA, listed('Ben', 1)), 'r2', { token: 'phone' });
  expect([tokensOf(register, 'r1'), signedInWith(NO_CLASS, register, 'phone').record.id]).toEqual([['laptop'], 'r2']);
});

test('a new PIN forgives the wrong ones, and signs out the other browsers except those that came by link or account', () => {
  const guessedAt = registerOf({ ...ANA, pin: withMiss(ANA.pin, 0) });
  const before = withBrowser(guessedAt, 'r1', { token: 'tablet', vouched: true });
  const after = withNewPin(before, signedInWith(NO_CLASS, before, 'laptop'), pin('new'));
  expect(waysIn(after, 'r1')).toEqual([['laptop', 'tablet'], pin('new'), false]);
});

test('replacing the link signs out every browser and clears the PIN, so the student is shown to need her link', () => {
  const before = withBrowser(registerOf({ ...ANA, verified: true, link: 'old' }), 'r1', {
    token: 'tablet',
    vouched: true,
  });
  const after = withLinkReplaced(before, recordOf(before, 'r1'), 'new');
  expect([waysIn(after, 'r1'), partWithLink(after, 'old')]).toEqual([[[], undefined, true], null]);
  const needsLink = (register) => recordViews(register, () => null, new Set())[0].needsLink;
  expect([before, after].map(needsLink)).toEqual([undefined, true]);
});

describe('a verification', () => {
  const verify = (fields, mine) => withVerifiedBrowser(registerOf(fields), { part: 'r1', token: 'tablet', mine });

  test('that is her first clears the PIN, signs out every other browser, and keeps the work that she says is hers', () => {
    const after = verify(ANA, true);
    expect([waysIn(after, 'r1'), recordOf(after, 'r1').pseudonyms]).toEqual([
      [['tablet'], undefined, true],
      ['s1', 'p1'],
    ]);
  });

  test('that is her first makes work that isn’t hers a separate student, with those browsers and that PIN', () => {
    const after = verify({ ...ANA, uploaded: { upload_1: 71 } }, false);
    expect(waysIn(after, 'r1')).toEqual([['tablet'], undefined, true]);
    expect(recordOf(after, 'r1')).toMatchObject({ pseudonyms: [], uploaded: { upload_1: 71 } });
    expect(waysIn(after, 'r2')).toEqual([['phone', 'laptop'], ANA.pin, false]);
    expect(recordOf(after, 'r2')).toMatchObject({ listed: null, pseudonyms: ['s1', 'p1'] });
  });

  test('that isn’t her first only adds the browser, so she can disown nothing', () => {
    const after = verify({ ...ANA, verified: true }, false);
    expect(waysIn(after, 'r1')).toEqual([['phone', 'laptop', 'tablet'], ANA.pin, true]);
    expect(recordOf(after, 'r1').pseudonyms).toEqual(['s1', 'p1']);
  });
});

describe('a merge', () => {
  const OTHER = { pseudonyms: ['s2'], browsers: browsers('other'), pin: pin('other'), link: 'other link' };

  function merged(stays, goes = OTHER) {
    const register = registerOf(stays, goes);
    return mergeRecords(register, recordOf(register, 'r2'), recordOf(register, 'r1'));
  }

  test.each([
    ['has a PIN', ANA, [['phone', 'laptop'], ANA.pin, false]],
    ['is verified', { ...ANA, pin: undefined, verified: true }, [['phone', 'laptop'], undefined, true]],
  ])('lets nobody in by the other’s browsers, PIN or link if the student who stays %s', (_, stays, ways) => {
    const after = merged(stays);
    expect([waysIn(after, 'r1'), partWithLink(after, 'other link')]).toEqual([ways, null]);
    expect(recordOf(after, 'r1').pseudonyms).toEqual(['s1', 's2', 'p1']);
  });

  test('doesn’t verify a student who has only typed her name, although the other was verified', () => {
    expect(isVerified(recordOf(merged(ANA, { ...OTHER, verified: true }), 'r1'))).toBe(false);
  });

  test('takes the other’s browsers and PIN if the student who stays has no PIN and isn’t verified', () => {
    expect(waysIn(merged(listed('Ana')), 'r1')).toEqual([['other'], OTHER.pin, false]);
  });

  test.each([
    ['was signed out', ANA, [['phone', 'laptop'], ANA.pin, false], []],
    ['was let in', listed('Ana'), [[], undefined, false], ['other']],
  ])('that is undone gives each their own PIN again, if the other %s', (_, stays, ways, tokens) => {
    const after = unmergeRecord(merged(stays), 'r2');
    expect([waysIn(after, 'r1'), waysIn(after, 'r2')]).toEqual([ways, [tokens, OTHER.pin, false]]);
  });
});

test('a link that a merge took over stops working when the student disowns the merged work', () => {
  const other = { id: 'r2', pseudonyms: ['s1'], pin: pin('other'), link: 'theirs' };
  const before = registerOf({ ...listed('Ana'), link: 'hers' }, other);
  const merged = mergeRecords(before, recordOf(before, 'r2'), recordOf(before, 'r1'));
  const after = withVerifiedBrowser(merged, { part: 'r1', token: 'phone', mine: false });
  expect([merged, after].map((register) => partWithLink(register, 'theirs')?.id)).toEqual(['r2', undefined]);
  expect(partWithLink(after, 'hers').id).toBe('r1');
});
