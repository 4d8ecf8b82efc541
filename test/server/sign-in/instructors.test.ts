import { expect, onTestFinished, test } from 'vitest';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import { personStream, teamAccountsStream } from '#shared/host/base/stream-names.ts';
import { campusClass } from '../../support/campus-class.ts';
import { eventually } from '../../support/eventually.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { accepted } from '../../support/term-class.ts';

async function scene(env = {}) {
  const all = await campusClass(env);
  const { term, ask, campus } = all;
  async function device(token: string) {
    const one = Object.assign(new LiveInstructor(term.origin, newToken().slice(0, 8)), { code: term.code });
    onTestFinished(() => one.close());
    return Object.assign(one, { entered: await one.enterClass(token) });
  }
  const classesOf = async (proof: string) => accepted(await ask('accountClasses', { proof })).classes;
  const rowsAbout = async (sub: string) => {
    const person = hashToken(hashToken(JSON.stringify([campus.issuer, sub])));
    return (
      (await term.store.names(personStream(person))).size + (await term.store.names(teamAccountsStream(term.code))).size
    );
  };
  return { ...all, device, classesOf, rowsAbout };
}

test('a new passphrase leaves a campus account tied and signed in', async () => {
  const { term, proofOf, device, classesOf } = await scene();
  const proof = await proofOf('prof');
  accepted(await term.instructor.request('tieAccount', { proof }));
  const [{ token }] = await classesOf(proof);
  for (const passphrase of ['the first passphrase', 'the second passphrase'])
    accepted(await term.instructor.request('passphrase', { passphrase }));
  expect((await device(token)).entered).toMatchObject({ ok: true });
});

test('an owner finds a class that is tied to their account on any device, until its link is replaced', async () => {
  const { term, proofOf, device, classesOf, rowsAbout } = await scene();
  const proof = await proofOf('prof');
  expect(await classesOf(proof)).toEqual([]);
  await term.teach({ type: 'name-class', name: 'Systems' });
  for (let times = 0; times < 2; times += 1)
    expect(await term.instructor.request('tieAccount', { proof })).toEqual({
      ok: true,
      labels: ['prof@staff.example.edu'],
    });
  await term.restart();
  const [found, ...others] = await classesOf(await proofOf('prof'));
  expect([found, others]).toEqual([{ code: term.code, name: 'Systems', token: expect.any(String) }, []]);
  expect(await classesOf(await proofOf('ada'))).toEqual([]);
  expect((await device(found.token)).entered.class).not.toHaveProperty('you');
  expect(JSON.stringify([...(await term.store.names(teamAccountsStream(term.code)))])).not.toContain(found.token);
  expect(await rowsAbout('prof')).toBe(2);

  const token = newToken();
  accepted(await term.instructor.request('relink', { token }));
  expect(await classesOf(proof)).toEqual([]);
  await eventually(async () => (await rowsAbout('prof')) === 0, 'the rows to go');
  accepted(await (await device(token)).request('tieAccount', { proof }));
  expect((await device(found.token)).entered).toMatchObject({ code: 'bad-token' });
});

test('replacing the instructor link while the server is stopped detaches the owner’s account from the class', async () => {
  const { term, proofOf, classesOf } = await scene();
  const proof = await proofOf('prof');
  accepted(await term.instructor.request('tieAccount', { proof }));
  const stream = `class/${term.code}`;
  const token = newToken();
  term.instructor.token = token;
  await term.restart(async () => {
    const after = (await term.store.lengths([stream])).get(stream);
    await term.store.commit([
      { stream, after, lines: [JSON.stringify({ type: 'relinked', link: hashToken(token) })], commands: [] },
    ]);
    return term.store;
  });
  expect(await classesOf(proof)).toEqual([]);
  expect(await term.instructor.request('tieAccount', {})).toEqual({ ok: true, labels: [] });
});

test('tying an account fails if the instructor’s link is replaced while the tie is being stored', async () => {
  const { term, proofOf, classesOf } = await scene();
  const proof = await proofOf('prof');
  const { setName } = term.store;
  term.store.setName = async (stream, ...row) => {
    if (stream.startsWith('ties/')) accepted(await term.instructor.request('relink', { token: newToken() }));
    return setName(stream, ...row);
  };
  await term.restart();
  expect(await term.instructor.request('tieAccount', { proof })).toMatchObject({ code: 'bad-token' });
  expect(await classesOf(proof)).toEqual([]);
});

test.each(['revoke', 'forget', 'relink'])(
  'a colleague’s account signs in with their own role, until the team command “%s” ends their access',
  async (type) => {
    const { term, proofOf, device, classesOf, rowsAbout } = await scene();
    const team = async (command) => accepted(await term.instructor.request('team', { command }));
    const token = newToken();
    const proof = await proofOf('ada');
    const position = { name: 'Ada', sections: null };
    await team({ type: 'invite', token, role: 'co-instructor', ...position });
    accepted(await (await device(token)).request('tieAccount', { proof }));
    expect(await term.instructor.request('tieAccount', {})).toEqual({ ok: true, labels: [] });
    await team({ type: 'change', colleague: 't1', role: 'assistant', ...position });
    const [found] = await classesOf(proof);
    const phone = await device(found.token);
    expect(phone.entered.class.you).toMatchObject({ id: 't1', role: 'assistant' });

    await team({ type, colleague: 't1', ...(type === 'relink' && { token: newToken() }) });
    expect(await phone.request('gradebook', {})).toMatchObject({ code: 'not-entered' });
    await eventually(async () => (await rowsAbout('ada')) === 0, 'the rows to go');
    await team({ type: 'relink', colleague: 't1', token });
    expect(await classesOf(proof)).toEqual([]);
    expect((await device(found.token)).entered).toMatchObject({ code: 'bad-token' });
  },
);

test('deleting a class deletes its ties to accounts', async () => {
  const { term, proofOf, rowsAbout } = await scene();
  accepted(await term.instructor.request('tieAccount', { proof: await proofOf('prof') }));
  accepted(await term.instructor.request('deleteClass', { code: term.code }));
  expect(await rowsAbout('prof')).toBe(0);
});

test('only a listed account starts a class or a rehearsal, with the password too if there is one', async () => {
  const { term, ask, proofOf, classesOf } = await scene({ OIDC_INSTRUCTORS: '@staff.example.edu' });
  const proof = await proofOf('prof');
  const ada = await proofOf('ada');
  const open = (fields = {}) => ask('openClass', { token: newToken(), ...fields });
  for (const rehearsal of [false, true]) {
    expect(await open({ rehearsal })).toMatchObject({ code: 'sign-in-required' });
    expect(await open({ rehearsal, proof: 'forged' })).toMatchObject({ code: 'sign-in-required' });
    expect(await open({ rehearsal, proof: ada })).toMatchObject({ code: 'not-a-teacher' });
  }

  expect(accepted(await open({ proof, rehearsal: true }))).not.toHaveProperty('tied');
  const { code, tied } = accepted(await open({ proof }));
  expect([tied, await classesOf(proof)]).toMatchObject([true, [{ code }]]);

  term.options = { ...term.options, classPassword: 'sesame' };
  await term.restart();
  expect(await open({ proof })).toMatchObject({ code: 'wrong-password' });
  expect(await open({ password: 'sesame' })).toMatchObject({ code: 'sign-in-required' });
  accepted(await open({ proof, password: 'sesame' }));
});

test('with an expired sign-in, a new class belongs to no account, or is refused if the request sets mustTie', async () => {
  const { term, ask, proofOf } = await scene();
  const proof = await proofOf('prof');
  const open = (fields) => ask('openClass', { token: newToken(), ...fields });
  term.now += 59 * 60_000;
  expect(await open({ proof, mustTie: true })).toMatchObject({ tied: true });
  term.now += 2 * 60_000;
  expect(await open({ proof, mustTie: true })).toMatchObject({ code: 'cannot-tie' });
  accepted(await open({ proof, mustTie: true, rehearsal: true }));
  expect(accepted(await open({ proof }))).not.toHaveProperty('tied');
  expect(await open({ proof: await proofOf('prof'), mustTie: true })).toMatchObject({ tied: true });
});

test('where only listed accounts start a class, an instructor whose sign-in has expired must sign in again', async () => {
  const { term, ask, proofOf } = await scene({ OIDC_INSTRUCTORS: '@staff.example.edu' });
  const proof = await proofOf('prof');
  term.now += 61 * 60_000;
  for (const fields of [{ mustTie: true }, {}, { rehearsal: true }])
    expect(await ask('openClass', { token: newToken(), proof, ...fields })).toMatchObject({ code: 'sign-in-required' });
});
