import { expect, test } from 'vitest';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { campusClass } from '../../support/campus-class.ts';
import { verified } from '../../support/campus.ts';
import { accepted, entry } from '../../support/term-class.ts';

const ROSTER = [entry('Ada', '0011', 'Ada@Example.edu'), entry('Bob', '0012', 'bob@example.edu'), entry('Cy', '0013')];

async function scene(env = {}) {
  const all = await campusClass(env);
  const { term, proofOf, enter } = all;
  const { code } = term;
  await term.upload(ROSTER);
  const askAs = async (sub: string, again = false) => enter(await proofOf(sub), { again });
  /** The name of the student whom the account signs in. Null while it waits. */
  const nameOf = async (sub: string, again = false) => accepted(await askAs(sub, again)).name ?? null;
  const run = (command?) => term.instructor.request('waitingAccounts', command ? { command } : {});
  const waiting = async () => accepted(await run()).accounts;
  const answer = async (command) => run({ person: (await waiting())[0].person, ...command });
  const stored = async () => JSON.stringify([...(await term.store.names(rosterStream(code)))]);
  return { ...all, code, askAs, nameOf, waiting, answer, stored };
}

test('a verified email signs the student in even if the class is locked and takes no names, and later sign-ins match by sub alone', async () => {
  const { campus, term, ask, askAs, nameOf } = await scene();
  await term.assign();
  await term.teach({ type: 'lock', on: true });
  await term.teach({ type: 'set-joining', joining: 'nobody' });
  const { token } = accepted(await askAs('ada'));
  await term.homework(1, { as: token }, [true]);
  expect(await term.enter(token)).not.toHaveProperty('lockedOut');
  expect(accepted(await ask('ownTerm', {})).gradebook.rows).toMatchObject([{ record: 'r1' }]);

  campus.people.ada = verified('Bob', 'bob@example.edu');
  await term.restart();
  expect(await nameOf('ada')).toBe('Ada');
  expect(await nameOf('bob')).toBe('Bob');
});

test('an account waits for the instructor if it has only a name, or an unverified, look-alike, shared or taken email', async () => {
  const { campus, term, nameOf, waiting } = await scene();
  await term.upload([entry('Di', '1', 'twins@example.edu'), entry('Ed', '2', 'twins@example.edu')], 'add');
  await nameOf('ada');
  const people = {
    name: { name: 'Bob' },
    unverified: { email: 'bob@example.edu', preferred_username: 'bob@example.edu', number: '0012' },
    lookAlike: verified('Bob', 'ｂob@example.edu'),
    shared: verified('Di', 'twins@example.edu'),
    second: verified('Ada', 'ada@example.edu'),
  };
  Object.assign(campus.people, people);
  for (const sub of [...Object.keys(people), 'name']) expect(await nameOf(sub), sub).toBeNull();
  await term.restart();
  expect((await term.desk()).waitingAccounts).toBe(5);
  expect((await waiting()).map(({ verified: isVerified, fits }) => [isVerified, fits])).toEqual([
    [false, []],
    [false, []],
    [true, []],
    [true, ['r4', 'r5']],
    [true, ['r1']],
  ]);
});

test('the claim in OIDC_MATCH_CLAIM is compared with the roster field in OIDC_MATCH_FIELD', async () => {
  const { campus, term, nameOf } = await scene({ OIDC_MATCH_CLAIM: 'number', OIDC_MATCH_FIELD: 'id' });
  await term.upload([{ ...entry('Di', '0014'), username: '0099' }], 'add');
  Object.assign(campus.people, { cy: { number: '0013' }, other: { number: '0099' } });
  campus.people.torn = { ...verified('Ada', 'ada@example.edu'), number: '0012' };
  expect(await nameOf('cy')).toBe('Cy');
  expect([await nameOf('other'), await nameOf('torn')]).toEqual([null, null]);
});

test('an account that isn’t on the roster waits until the instructor or a later roster matches, adds or refuses it', async () => {
  const { campus, term, askAs, nameOf, answer, stored } = await scene();
  Object.assign(campus.people, { cy: { name: 'Cy' }, guest: { name: 'Flo' }, eve: { name: 'Evangeline' } });
  await nameOf('cy');
  expect(await answer({ type: 'match', record: 'r3' })).toEqual({ ok: true, accounts: [] });
  expect(await nameOf('cy', true)).toBe('Cy');

  await nameOf('guest');
  accepted(await answer({ type: 'add' }));
  const record = await term.recordOf('Flo');
  await term.upload([entry('Flo', '0020')], 'add');
  expect((await term.ownTerm(accepted(await askAs('guest')).token)).rows).toMatchObject([{ record }]);
  expect((await term.records()).find((one) => one.record === record)).toMatchObject({ id: null, accounts: ['Flo'] });

  await nameOf('eve');
  accepted(await answer({ type: 'decline' }));
  expect(await askAs('eve', true)).toMatchObject({ code: 'account-declined' });
  expect(await stored()).not.toContain('Evangeline');

  await nameOf('prof');
  await term.upload([entry('Auditor', null, 'prof@staff.example.edu')], 'add');
  expect(await nameOf('prof', true)).toBe('Auditor');
  expect(await term.desk()).not.toHaveProperty('waitingAccounts');
});

test('replacing a student’s link, or matching them to another account, sends the old account back to waiting', async () => {
  const { term, code, askAs, nameOf, answer } = await scene();
  const { token: first } = accepted(await askAs('ada'));
  await term.records({ type: 'replace-link', record: 'r1' });
  expect(await nameOf('ada')).toBeNull();
  accepted(await answer({ type: 'match', record: 'r1' }));
  const { token: second } = accepted(await askAs('ada'));
  expect(second).not.toBeNull();

  await nameOf('prof');
  expect(await answer({ type: 'match', record: 'r1' })).toMatchObject({ code: 'changed-meanwhile' });
  accepted(await answer({ type: 'match', record: 'r1', replace: true }));
  for (const token of [first, second]) expect((await term.phone.enterClass(code, token)).code).toBe('bad-token');
  expect([await nameOf('prof'), await nameOf('ada')]).toEqual(['Ada', null]);
});

test('an account stays with its student through a merge and its undoing, and when they disown the work under their name', async () => {
  const { term, enter, proofOf, askAs, nameOf, answer } = await scene();
  await term.attend('Nick');
  const nick = await term.recordOf('Nick');
  await nameOf('prof');
  accepted(await answer({ type: 'match', record: nick }));
  // No upload takes an account to a line of the roster by name.
  await term.upload([entry('Nick', '0030')], 'add');
  await term.records({ type: 'merge', from: nick, into: 'r3' });
  expect(await nameOf('prof')).toBe('Cy');
  await term.records({ type: 'unmerge', record: nick });
  expect((await term.records()).filter(({ accounts }) => accounts)).toMatchObject([{ record: nick, id: null }]);

  await term.assign();
  await term.homework(1, { name: 'Bob' }, [false]);
  accepted(await enter(await proofOf('bob'), { mine: false }));
  expect((await term.ownTerm(accepted(await askAs('bob')).token)).rows).toMatchObject([
    { record: 'r2', marks: [null] },
  ]);
});

test('deleting a student deletes their accounts, tied or waiting, and exported material has no accounts', async () => {
  const { campus, term, nameOf, stored } = await scene();
  campus.people.second = verified('Ada', 'ada@example.edu');
  for (const sub of ['ada', 'second']) await nameOf(sub);
  expect((await stored()).match(/person/g)).toHaveLength(2);
  expect(JSON.stringify(accepted(await term.instructor.request('material', { part: 0 })))).not.toMatch(/person|ada@/);
  await term.records({ type: 'delete', record: 'r1' });
  expect(await stored()).not.toMatch(/person|ada@/i);
  expect(await nameOf('ada')).toBeNull();
});

test('two accounts that race for one entry don’t both get it', async () => {
  const { campus, enter, proofOf } = await scene();
  campus.people.second = verified('Ada', 'ada@example.edu');
  const proofs = [await proofOf('ada'), await proofOf('second')];
  const answers = await Promise.all(proofs.map((proof) => enter(proof)));
  expect(answers.map(({ token }) => token === null).toSorted()).toEqual([false, true]);
});
