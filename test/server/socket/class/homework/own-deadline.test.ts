/** Whose deadline the server gives to a student who has only typed a name, and to everybody else. */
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

async function beginBoth(name) {
  const as = await term.attend(name);
  const { token: sheet } = accepted(await term.begin(1, { as }));
  const wish = { code: term.code, assignment: 2, as, role: oneOfficer.seats[0], token: newToken() };
  return { sheet, attempt: accepted(await term.phone.request('attempt', wish)).token };
}

test.each([
  ['a later extension', 2, 2, extend],
  ['an earlier extension, which never shortens her time', -2, 0, extend],
  ['her section’s later deadline', 2, 2, moveSection],
  ['her section’s earlier deadline', -2, -2, moveSection],
])('a worksheet’s or an attempt’s token gives a student’s own deadline after %s', async (_, set, own, change) => {
  const mei = await beginBoth('Mei Lin');
  const bo = await beginBoth('Bo Lee');
  await change(due + set * DAY);
  for (const days of [-1, 1, 3]) {
    term.now = due + days * DAY;
    const deadline = { until: due + own * DAY, open: days < own, now: term.now };
    for (const card of [await cardOf(1, mei.sheet), await cardOf(2, mei.attempt)]) {
      expect(card).toMatchObject({ ...deadline, yours: true });
      expect(card).not.toHaveProperty('name');
    }
    const request = { code: term.code, assignment: 1, token: mei.sheet };
    expect(accepted(await term.phone.request('worksheet', request)).deadline).toEqual(deadline);
    expect(await cardOf(1, bo.sheet)).toMatchObject({ until: due, open: days < 0, yours: true });
  }
});

test('a stranger, another homework’s token and a signed-out token get only the class’s deadline', async () => {
  const mei = await beginBoth('Mei Lin');
  await extend(due + DAY);
  const strangers = await cardOf(1);
  expect(strangers).toMatchObject({ until: due, now: term.now });
  expect(strangers).not.toHaveProperty('yours');
  for (const as of [newToken(), mei.attempt]) expect(await cardOf(1, as)).toEqual(strangers);
  await term.teach({ type: 'require-links', on: true });
  expect(await cardOf(1, mei.sheet)).toEqual(await cardOf(1));
  expect(await cardOf(2, mei.attempt)).toEqual(await cardOf(2));
});
