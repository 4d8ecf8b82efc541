/** The part of the scenario for campus sign-in. */
import { HOME } from './provider.ts';
import { clientsOf, tokenOf, type Client, type Recording } from './recording.ts';
import { hangUp } from './scenario-rooms.ts';

const ROSTER = ['Ana', 'Ben', 'Cho', 'Dua'].map((name, i) => ({
  name,
  id: `60${i}`,
  email: `${name.toLowerCase()}@example.edu`,
}));

const verified = (email: string) => ({ email, email_verified: true });

/** The claims of each `sub`. The roster matches Ana's address and Ben's number, and the other students have to wait. */
const PEOPLE: Readonly<Record<string, object>> = {
  owner: verified('owner@staff.example.edu'),
  helper: verified('helper@staff.example.edu'),
  leaver: verified('leaver@staff.example.edu'),
  ana: { name: 'Ana', ...verified('Ana@example.edu') },
  ben: { name: 'Ben', campus: { number: 601 } },
  cho: { name: 'Cho', email: 'cho@example.edu' },
  'cho-again': { name: 'Cho', ...verified('cho@example.edu') },
  guest: { given_name: '明', family_name: '李', ...verified('guest@example.edu') },
  unwanted: { name: 'Una', ...verified('una@example.edu') },
  patient: { name: 'Dua', ...verified('d.lee@example.edu') },
};

async function signIn(browser: Client, sub: string, changes: object = {}, refusal?: string): Promise<string> {
  const { url, flow } = await browser.send('beginSignIn', { to: `${HOME}/desk`, fresh: sub === 'helper' });
  const { response } = await browser.send('log in', {
    url,
    claims: { sub, hd: 'example.edu', ...PEOPLE[sub], ...changes },
  });
  return (await browser.send('finishSignIn', { flow, response }, refusal)).proof;
}

/** Leaves the owner and an assistant tied to the class, and the account of another whose link was revoked. */
async function team(recording: Recording): Promise<{ code: string; proof: string }> {
  const { founder, browser } = clientsOf(recording, 'founder', 'browser');
  const { token } = founder;
  const proof = await signIn(founder, 'owner');
  const opening = { token, proof, mustTie: true, plan: [{ kind: 'arrive', minutes: null }] };
  await founder.send('openClass', { ...opening, proof: 'x'.repeat(proof.length) }, 'cannot-tie');
  const { code } = await founder.send('openClass', opening);
  await founder.send('enterClass', { code, token });
  await founder.teach('name-class', { name: 'CS 438' });
  for (const name of ['helper', 'leaver']) {
    const invitation = { type: 'invite', token: tokenOf(name), name, role: 'assistant', sections: null };
    await founder.send('team', { command: invitation });
    await browser.send('enterClass', { code, token: tokenOf(name) });
    await browser.send('tieAccount', { proof: await signIn(browser, name) });
    await hangUp({ browser });
  }
  const desk = (await founder.send('enterClass', { code, token })).class;
  await founder.send('team', { command: { type: 'revoke', colleague: desk.team.at(-1)?.id } });
  await founder.send('accountClasses', { proof });
  return { code, proof };
}

const byAccount = (browser: Client, code: string, secret: string, fields: object = {}, refusal?: string) =>
  browser.send('signIn', { code, token: browser.token, by: { kind: 'account', secret }, ...fields }, refusal);

export async function signInFirstVisit(recording: Recording) {
  const { founder, browser } = clientsOf(recording, 'founder', 'browser');
  const { code, proof } = await team(recording);
  await founder.send('roster', { students: ROSTER, only: false });
  await signIn(browser, 'ana', { hd: 'example.org' }, 'other-tenant');
  const ask = async (sub: string) => byAccount(browser, code, await signIn(browser, sub));
  const answer = async (sub: string, command: object) => {
    await ask(sub);
    const { accounts } = await founder.send('waitingAccounts', {});
    await founder.send('waitingAccounts', { command: { ...command, person: accounts[0]?.person } });
  };
  for (const sub of ['ana', 'ben']) await ask(sub);
  await answer('cho', { type: 'match', record: 'r3' });
  await answer('cho-again', { type: 'match', record: 'r3', replace: true });
  await answer('guest', { type: 'add' });
  await answer('unwanted', { type: 'decline' });
  await ask('patient');
  await founder.send('links', {});
  await hangUp({ founder, browser });
  return { code, proof };
}

/** Everybody signs in on a new device. No roster would match their claims now, so only the stored accounts can. */
export async function signInReturnVisit(recording: Recording, stored: Awaited<ReturnType<typeof signInFirstVisit>>) {
  const { founder, browser } = clientsOf(recording, 'founder', 'browser');
  const { code } = stored;
  const proofOf = (sub: string) => signIn(browser, sub, { ...verified(`${sub}@new.example.edu`), campus: {} });
  await browser.send('accountClasses', { proof: stored.proof }, 'sign-in-expired');
  for (const [sub, device] of Object.entries({ leaver: browser, helper: browser, owner: founder })) {
    const { classes } = await device.send('accountClasses', { proof: await proofOf(sub) });
    for (const { token } of classes) await device.send('enterClass', { code, token });
  }
  await founder.send('tieAccount', {});
  await hangUp({ browser });

  const { accounts } = await founder.send('waitingAccounts', {});
  await founder.send('waitingAccounts', { command: { type: 'match', person: accounts[0]?.person, record: 'r4' } });
  for (const sub of ['ana', 'ben', 'cho-again', 'guest', 'patient'])
    await byAccount(browser, code, await proofOf(sub), { again: true });
  for (const sub of ['cho', 'unwanted'])
    await byAccount(browser, code, await proofOf(sub), { again: true }, 'account-declined');
  await founder.send('records', {});
  await hangUp({ founder, browser });
}
