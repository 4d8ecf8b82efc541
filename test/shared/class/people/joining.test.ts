import { describe, expect, test } from 'vitest';
import { recordOf, recordsIn } from '#shared/class/people/records/records.ts';
import { withRoster } from '#shared/class/people/roster/identify.ts';
import { joiningAfterUpload, placeName } from '#shared/class/people/sign-in/joining.ts';
import { NameIndex } from '#shared/host/class/people/typed-names.ts';
import { listed, pin, registerOf } from '../../../support/register.ts';

const RULES = ['anybody', 'roster', 'nobody', 'no-pin'];

describe('a typed name', () => {
  /** Ana, Ben and Cy are on the roster. Ana and Guest have joined with a PIN, and Cy has only come by his link. */
  const register = registerOf(
    { ...listed('Ana García', 0), pseudonyms: ['s1'], pin: pin('480516') },
    listed('Ben', 1),
    { ...listed('Cy', 2), pseudonyms: ['s2'], verified: true },
    { pseudonyms: ['s3'], pin: pin('480516') },
  );
  const names = new NameIndex(new Map(Object.entries({ s1: 'Ana García', s2: 'Cy', s3: 'Guest' })));

  function outcome(said, rule) {
    const placed = placeName(register, names, said, rule);
    if (placed.is === 'taken') return `ask ${placed.by.map(({ id }) => id).join()}`;
    return placed.is === 'new' ? `new ${placed.entry?.id ?? 'student'}` : placed.is;
  }

  test.each([
    ['Ben', false, ['new r2', 'new r2', 'closed', 'new r2']],
    ['Stranger', false, ['new student', 'unlisted', 'closed', 'new student']],
    ['garcia ana', false, ['ask r1', 'ask r1', 'ask r1', 'ask r1']],
    ['Guest', false, ['ask r4', 'ask r4', 'ask r4', 'ask r4']],
    ['Cy', false, ['ask r3', 'ask r3', 'ask r3', 'new student']],
    ['Ana García', true, ['new student', 'new student', 'closed', 'new student']],
    ['Guest', true, ['new student', 'unlisted', 'closed', 'new student']],
  ])('%s (namesake: %s) leads to %j for anybody, the roster, nobody and no PIN', (name, namesake, outcomes) => {
    expect(RULES.map((rule) => outcome({ name, namesake }, rule))).toEqual(outcomes);
  });
});

test.each([
  [true, ['roster', 'roster', 'nobody', 'roster']],
  [false, ['anybody', 'anybody', 'nobody', 'no-pin']],
])('an upload with `only` %s turns anybody, the roster, nobody and no PIN into %j', (only, rules) => {
  expect(RULES.map((rule) => joiningAfterUpload(rule, only))).toEqual(rules);
});

describe('a roster’s upload', () => {
  const { entry } = listed('Ana');
  const upload = (register, names) => withRoster(register, (who) => names[who] ?? null, [entry], 'replace');

  test('gives an entry to the student who has its name, with her PIN, and leaves her numbered namesake off it', () => {
    const before = registerOf({ pseudonyms: ['s1'], pin: pin('480516') }, { pseudonyms: ['s2'] });
    const after = upload(before, { s1: 'ana', s2: 'Ana (2)' });
    expect(recordOf(after, 's1')).toMatchObject({ listed: { entry }, parts: [{ pin: pin('480516') }] });
    expect(recordOf(after, 's2').listed).toBeNull();
  });

  test.each([
    ['has joined under', { pseudonyms: ['s1'] }],
    ['has come by the link of', { verified: true }],
  ])('matches nobody to an entry that somebody %s', (_, fields) => {
    const after = upload(registerOf({ entry, line: 0, ...fields }, { pseudonyms: ['s2'] }), { s1: 'Annie', s2: 'Ana' });
    expect(recordsIn(after).map(({ id }) => id)).toEqual(['r1', 'r2']);
  });
});
