import { expect, test } from 'vitest';
import { projectedNames, withRosterNames } from '#client/class/people/roster-names.ts';
import { dashboardView, student } from '../../support/dashboard.ts';

/** The names on the projector. Student `i` is matched to entry `i` of the roster, if there is one. */
function projected(roster, typed, rest = {}) {
  const view = dashboardView({
    roster: roster.map((name, i) => ({ name, id: `40${i}`, email: `s${i}@x.edu`, username: null })),
    students: typed.map((name, i) =>
      student(`s${i}`, name, null, { record: `r${i}`, key: i < roster.length ? `id:40${i}` : 'none', ...rest }),
    ),
  });
  return withRosterNames(view, projectedNames(view)).students.map(({ name }) => name);
}

test.each([
  ['ana garcia', 'Ana García'],
  ['Ana Garcia', 'García, Ana'],
  ['sean odell', 'Seán O’Dell'],
  ['王 伟', '王伟'],
])('a student who typed "%s" is projected as the roster’s "%s"', (typed, listed) => {
  expect(projected([listed], [typed])).toEqual([listed]);
});

test.each(['400', 'S0@x.edu'])('the projector never says whose identifier %s is', (typed) => {
  expect(projected(['Ana García'], [typed])).toEqual([typed]);
  expect(projected(['Ana García'], [typed], { merged: true })).toEqual([typed]);
});

test('a nickname gives way to the roster’s name after a merge, but one that the instructor gave stays', () => {
  expect(projected(['Ana García'], ['Annie'], { merged: true })).toEqual(['Ana García']);
  expect(projected(['Ana García'], ['Annie'])).toEqual(['Annie']);
});

test('namesakes stay apart on the projector, without their identifiers', () => {
  const roster = ['Wang Wei', 'Wang Wei'];
  expect(projected(roster, ['wang wei', 'wang wei (2)'])).toEqual(['Wang Wei', 'Wang Wei (2)']);
  expect(projected(roster, ['Wang Wei', 'wei wang'])).toEqual(['Wang Wei', 'wei wang']);
});

test('a guest keeps their name, and a deleted name stays deleted', () => {
  expect(projected(['Ana García'], [null, 'guest'])).toEqual([null, 'guest']);
});
