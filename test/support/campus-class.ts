/** A class on a server with campus sign-in. */
import { onTestFinished } from 'vitest';
import { signInSettingsFrom } from '#server/sign-in/settings.ts';
import { newToken } from '#server/system/random-ids.ts';
import type { Store } from '#shared/host/base/store.ts';
import { logIn, startCampus, verified, type CampusOptions } from './campus.ts';
import { accepted, TermClass } from './term-class.ts';

/** No browser visits it. */
export const HOME = 'http://127.0.0.1:9/paxos';

export async function campusClass(env: Record<string, string> = {}, store?: Store, options?: CampusOptions) {
  const people = {
    ada: verified('Ada', 'ada@example.edu'),
    bob: verified('Bob', 'bob@example.edu'),
    prof: verified('Prof', 'prof@staff.example.edu'),
  };
  const campus = await startCampus(`${HOME}/sign-in`, people, options);
  onTestFinished(campus.close);
  const term = await TermClass.open(store);
  onTestFinished(() => term.close());
  // The class is older than the operator's settings, which may not let just anybody start one.
  term.options = { signIn: signInSettingsFrom({ ...campus.env, ...env }, { base: '/paxos', publicUrl: null }) };
  await term.restart();
  const ask = (name, payload) => term.phone.request(name, payload);
  const begin = async () => accepted(await ask('beginSignIn', { to: `${HOME}/desk` }));

  async function finish(sub: string) {
    const { url, flow } = await begin();
    return ask('finishSignIn', { flow, response: await logIn(url, sub) });
  }

  const proofOf = async (sub: string): Promise<string> => accepted(await finish(sub)).proof;

  /** Signs a student's browser in with this proof. The answer has its token, or null while the account waits. */
  async function enter(secret: string, more = {}) {
    const request = { code: term.code, token: newToken(), by: { kind: 'account', secret }, mine: true, ...more };
    const answer = await ask('signIn', request);
    return answer.ok ? { ...answer, token: answer.waits ? null : request.token } : answer;
  }
  return { campus, term, ask, begin, finish, proofOf, enter };
}
