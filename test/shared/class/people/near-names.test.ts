import { expect, test } from 'vitest';
import { recordOf } from '#shared/class/people/records/records.ts';
import { nearNames } from '#shared/class/people/roster/near-names.ts';
import { registerOf } from '../../../support/register.ts';

const ROSTER = ['Eva García López', 'Eva Green', 'Robert Lee', 'Ann Lee', 'Ann Lee', '欧阳小明', '王伟'].map(
  (name, line) => ({
    entry: { name, id: `202400${line + 1}`, email: `user${line + 1}@example.edu`, username: null },
    line,
  }),
);

test.each([
  ['Eva Garcia', ['r1']],
  ['garcia-lopez, e.', ['r1']],
  ['LOPEZ EVA', ['r1']],
  ['Eva Gracia', ['r1']],
  ['Rob Lee', ['r3']],
  ['Robert James Lee', ['r3']],
  ['Robert Lee (2)', ['r3']],
  ['小明', ['r6']],
  ['王伟2024007', ['r7']],
  ['Ann Lee 2024005', ['r5']],
  ['user3', ['r3']],
  ['Eva', ['r1', 'r2']],
  ['Eva G', ['r1', 'r2']],
  ['Ann Lee', ['r4', 'r5']],
  ['Lee', ['r3', 'r4', 'r5']],
  ['Maria Garcia', []],
  ['王芳', []],
  ['E', []],
])('somebody off the roster who typed %s may be %j', (name, ids) => {
  const register = registerOf(...ROSTER, { pseudonyms: ['s1'] });
  expect(nearNames(register, () => name)(recordOf(register, 's1')).map(({ id }) => id)).toEqual(ids);
});
