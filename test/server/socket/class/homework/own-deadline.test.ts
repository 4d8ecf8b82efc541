/** Whose deadline the server gives to a student, and to everybody else. */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { accepted, DAY, entry, TermClass } from '../../../../support/term-class.ts';

let term: TermClass;
let due: number;
beforeEach(async () => {
  term = await TermClass.open();
  due = term.now + 5 * DAY;
  await term.upload([
    { ...entry('Mei Lin'), section: 'A' },
    { ...entry('Bo Lee'), section: 'B' },
  ]);
  await term.assign(due);
  await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: due });
});
afterEach(() => term.close());

const cardOf = async (assignment, as?) =>
  accepted(await term.phone.request('assignment', { code: term.code, assignment, ...(as && { as }) })).assignment;

async function extend(until) {
  const record = await term.recordOf('Mei Lin');
  await term.records({ type: 'adjust', record, columns: ['homework_1', 'homework_2'], adjustment: { until } });
}

async function moveSection(until) {
  for (const assignment of [1, 2]) await term.teach({ type: 'set-section-deadline', assignment, section: 'A', until });
}

async function beginWorksheet(name) {
  return accepted(await term.begin(1, { name })).token;
}

test.each([
  ['a later extension', 2, 2, extend],
  ['an earlier extension, which never shortens her time', -2, 0, extend],
  ['her section’s later deadline', 2, 2, moveSection],
  ['her section’s earlier deadline', -2, -2, moveSection],
])('a student’s browser is given her own deadline after %s', async (_, set, own, change) => {
  const mei = await beginWorksheet('Mei Lin');
  const bo = await beginWorksheet('Bo Lee');
  await change(due + set * DAY);
  for (const days of [-1, 1, 3]) {
    term.now = due + days * DAY;
    const deadline = { until: due + own * DAY, open: days < own, now: term.now };
    for (const card of [await cardOf(1, mei), await cardOf(2, mei)])
      expect(card).toMatchObject({ ...deadline, yours: true, name: 'Mei Lin' });
    const request = { code: term.code, assignment: 1, token: mei };
    expect(accepted(await term.phone.request('worksheet', request)).deadline).toEqual(deadline);
    expect(await cardOf(1, bo)).toMatchObject({ until: due, open: days < 0, yours: true });
  }
});

test('a stranger and a signed-out browser get only the class’s deadline', async () => {
  const mei = await beginWorksheet('Mei Lin');
  await extend(due + DAY);
  const strangers = await cardOf(1);
  expect(strangers).toMatchObject({ until: due, now: term.now });
  expect(strangers).not.toHaveProperty('yours');
  accepted(await term.phone.request('revokeToken', { code: term.code, token: mei }));
  for (const as of [newToken(), mei]) expect(await cardOf(1, as)).toEqual(strangers);
});
