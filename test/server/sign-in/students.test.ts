import { expect, test } from 'vitest';
import { rosterStream } from '#shared/host/base/stream-names.ts';
import { campusClass } from '../../support/campus-class.ts';
import { verified } from '../../support/campus.ts';
import { accepted, entry } from '../../support/term-class.ts';

const ROSTER = [entry('Ada', '0011', 'Ada@Example.edu'), entry('Bob', '0012', 'bob@example.edu'), entry('Cy', '0013')];

async function scene(env = {}) {
  const all = await campusClass(env);
  const { term, ask, proofOf } = all;
  const { code } = term;
  await term.upload(ROSTER);
  const askAs = async (sub: string, again = false) => ask('accountLink', { code, proof: await proofOf(sub), again });
  const linkOf = async (sub: string) => accepted(await askAs(sub)).link;
  const run = (command?) => term.instructor.request('waitingAccounts', command ? { command } : {});
  const waiting = async () => accepted(await run()).accounts;
  const answer = async (command) => run({ person: (await waiting())[0].person, ...command });
  const stored = async () => JSON.stringify([...(await term.store.names(rosterStream(code)))]);
  return { ...all, code, askAs, linkOf, waiting, answer, stored };
}

test('a verified email gets the student’s personal link even in a locked class, and later sign-ins match by sub alone', async () => {
  const { campus, term, ask, code, linkOf } = await scene();
  const sent = await term.linkOf('r1');
  await term.assign();
  await term.teach({ type: 'lock', on: true });
  await term.teach({ type: 'require-links', on: true });
  const link = await linkOf('ada');
  expect(link).toBe(sent);
  accepted(await ask('signIn', { code, link }));
  await term.homework(1, { as: link }, [true]);
  await term.enter(link);
  expect(accepted(await ask('ownTerm', {})).gradebook.rows).toMatchObject([{ record: 'r1' }]);

  campus.people.ada = verified('Bob', 'bob@example.edu');
  await term.restart();
  expect(await linkOf('ada')).toBe(sent);
  expect(await linkOf('bob')).toBe(await term.linkOf('r2'));
});

test('an account waits for the instructor if it has only a name, or an unverified, look-alike, shared or taken email', async () => {
  const { campus, term, linkOf, waiting } = await scene();
  await term.upload([entry('Di', '1', 'twins@example.edu'), entry('Ed', '2', 'twins@example.edu')], 'add');
  await linkOf('ada');
  const people = {
    name: { name: 'Bob' },
    unverified: { email: 'bob@example.edu', preferred_username: 'bob@example.edu', number: '0012' },
    lookAlike: verified('Bob', 'ｂob@example.edu'),
    shared: verified('Di', 'twins@example.edu'),
    second: verified('Ada', 'ada@example.edu'),
  };
  Object.assign(campus.people, people);
  for (const sub of [...Object.keys(people), 'name']) expect(await linkOf(sub), sub).toBeNull();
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
  const { campus, term, linkOf } = await scene({ OIDC_MATCH_CLAIM: 'number', OIDC_MATCH_FIELD: 'id' });
  await term.upload([{ ...entry('Di', '0014'), username: '0099' }], 'add');
  Object.assign(campus.people, { cy: { number: '0013' }, other: { number: '0099' } });
  campus.people.torn = { ...verified('Ada', 'ada@example.edu'), number: '0012' };
  expect(await linkOf('cy')).toBe(await term.linkOf('r3'));
  expect([await linkOf('other'), await linkOf('torn')]).toEqual([null, null]);
});

test('an account that isn’t on the roster waits until the instructor or a later roster matches, adds or refuses it', async () => {
  const { campus, term, askAs, linkOf, answer, stored } = await scene();
  Object.assign(campus.people, { cy: { name: 'Cy' }, guest: { name: 'Flo' }, eve: { name: 'Evangeline' } });
  await linkOf('cy');
  expect(await answer({ type: 'match', record: 'r3' })).toEqual({ ok: true, accounts: [] });
  expect(await askAs('cy', true)).toEqual({ ok: true, link: await term.linkOf('r3') });

  await linkOf('guest');
  accepted(await answer({ type: 'add' }));
  const record = await term.recordOf('Flo');
  await term.upload([entry('Flo', '0020')], 'add');
  expect(await linkOf('guest')).toBe(await term.linkOf(record));
  expect((await term.records()).find((one) => one.record === record)).toMatchObject({ id: null, accounts: ['Flo'] });

  await linkOf('eve');
  accepted(await answer({ type: 'decline' }));
  expect(await askAs('eve', true)).toMatchObject({ code: 'account-declined' });
  expect(await stored()).not.toContain('Evangeline');

  await linkOf('prof');
  await term.upload([entry('Auditor', null, 'prof@staff.example.edu')], 'add');
  expect(await askAs('prof', true)).toEqual({ ok: true, link: await term.linkOf(await term.recordOf('Auditor')) });
  expect(await term.desk()).not.toHaveProperty('waitingAccounts');
});

test('replacing a student’s link, or matching them to another account, sends the old account back to waiting', async () => {
  const { term, ask, code, linkOf, answer } = await scene();
  const first = await linkOf('ada');
  await term.records({ type: 'replace-link', record: 'r1' });
  expect(await linkOf('ada')).toBeNull();
  accepted(await answer({ type: 'match', record: 'r1' }));
  const second = await linkOf('ada');
  expect([first, null]).not.toContain(second);

  await linkOf('prof');
  expect(await answer({ type: 'match', record: 'r1' })).toMatchObject({ code: 'changed-meanwhile' });
  accepted(await answer({ type: 'match', record: 'r1', replace: true }));
  expect(await ask('signIn', { code, link: second })).toMatchObject({ code: 'bad-personal-link' });
  expect([await linkOf('prof'), await linkOf('ada')]).toEqual([await term.linkOf('r1'), null]);
});

test('an account stays with its student through a merge and its undoing, and when somebody else is split off', async () => {
  const { term, ask, code, linkOf, answer } = await scene();
  const nameOf = async (sub: string) =>
    accepted(await ask('signIn', { code, link: await linkOf(sub), preview: true })).name;
  await term.attend('Nick');
  const nick = await term.recordOf('Nick');
  await linkOf('prof');
  accepted(await answer({ type: 'match', record: nick }));
  // No upload takes an account to a line of the roster by name.
  await term.upload([entry('Nick', '0030')], 'add');
  await term.records({ type: 'merge', from: nick, into: 'r3' });
  expect(await nameOf('prof')).toBe('Cy');
  await term.records({ type: 'unmerge', record: nick });
  expect((await term.records()).filter(({ accounts }) => accounts)).toMatchObject([{ record: nick, id: null }]);

  await term.attend('Bob');
  const link = await linkOf('bob');
  await term.records({ type: 'split', who: 's2' });
  expect([await linkOf('bob'), await term.linkOf('r2')]).toEqual([link, link]);
});

test('deleting a student deletes their accounts, tied or waiting, and exported material has no accounts', async () => {
  const { campus, term, linkOf, stored } = await scene();
  campus.people.second = verified('Ada', 'ada@example.edu');
  for (const sub of ['ada', 'second']) await linkOf(sub);
  expect((await stored()).match(/person/g)).toHaveLength(2);
  expect(JSON.stringify(accepted(await term.instructor.request('material', { part: 0 })))).not.toMatch(/person|ada@/);
  await term.records({ type: 'delete', record: 'r1' });
  expect(await stored()).not.toMatch(/person|ada@/i);
  expect(await linkOf('ada')).toBeNull();
});

test('two accounts that race for one entry don’t both get it', async () => {
  const { campus, ask, code, proofOf } = await scene();
  campus.people.second = verified('Ada', 'ada@example.edu');
  const proofs = [await proofOf('ada'), await proofOf('second')];
  const answers = await Promise.all(proofs.map((proof) => ask('accountLink', { code, proof })));
  expect(answers.map(({ link }) => link === null).toSorted()).toEqual([false, true]);
});
