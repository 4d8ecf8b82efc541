/** A class on a real server, which is registered at a stand-in LMS. */
import { onTestFinished } from 'vitest';
import { storeRegistration } from '#server/lms/platforms.ts';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import type { Store } from '#shared/host/base/store.ts';
import { eventually } from './eventually.ts';
import { person, StandInLms } from './stand-in-lms.ts';
import { accepted, DAY, TermClass } from './term-class.ts';

export const TOVE = '3';
export const RAVI = '4';
export const ADA = '11';
export const BOB = '12';
export const CY = '13';
export const LMS_LIMITS = { requestsAtOnce: 1e6, roomsPerConnection: 1e6, lmsPauseMs: 1, sendingLeaseMs: 150 };

export async function unregisteredClass(store?: Store) {
  const term = await TermClass.open(store);
  const lms = await new StandInLms(() => term.now).start();
  onTestFinished(async () => {
    await term.close();
    lms.close();
  });
  term.options = { port: Number(new URL(term.origin).port), limits: LMS_LIMITS };
  await term.restart();
  lms.people = {
    [TOVE]: person('Tove', 'Lindqvist', { role: 'teacher' }),
    [ADA]: person('Ada', 'Byron', { number: '0011' }),
    [BOB]: person('Bob', 'Lee'),
    [CY]: person('Cy', 'Oz'),
  };
  /** Returns the address for the LMS's administrator. */
  async function invite(origins = [lms.origin]): Promise<string> {
    const secret = newToken();
    const invitation = { id: 'LMS234', origins, site: term.origin, secret: hashToken(secret), until: term.now + DAY };
    await storeRegistration(term.store, invitation);
    return `${term.origin}/lti/register/${secret}`;
  }
  return { term, lms, invite };
}

export async function registeredClass(store?: Store) {
  const { term, lms, invite } = await unregisteredClass(store);
  await fetch(lms.registrationAddress(await invite()));
  const { code } = term;
  const ask = (name, payload) => term.phone.request(name, payload);
  const teach = (name, payload = {}) => term.instructor.request(name, payload);

  /** Goes as far as the LMS's post, and returns the request that finishes the launch. */
  async function posted(sub: string, changes = {}, key?) {
    const { url, flow } = accepted(
      await ask('beginLaunch', { issuer: lms.origin, clientId: lms.clientId, loginHint: sub }),
    );
    const { state, nonce } = Object.fromEntries(new URL(url).searchParams);
    return { flow, state, idToken: await lms.idToken(sub, nonce, changes, key) };
  }
  const launch = async (sub: string, changes = {}) => accepted(await ask('finishLaunch', await posted(sub, changes)));
  /** Comes from the course, as a teacher or a student. The answer has the browser's token, or null while the account waits. */
  async function enter(sub: string, more = {}) {
    const { proof: secret } = await launch(sub);
    if (lms.people[sub].role !== 'student') return ask('enterCourse', { code, proof: secret, ...more });
    const request = { code, token: newToken(), by: { kind: 'launch', secret }, mine: true, ...more };
    const answer = await ask('signIn', request);
    return answer.ok ? { ...answer, token: answer.waits ? null : request.token } : answer;
  }
  const connect = async (changes = {}, sub = TOVE) =>
    teach('course', { command: { type: 'connect', proof: (await launch(sub, changes)).proof } });
  const importRoster = async () => term.upload(accepted(await teach('courseRoster')).students, 'add');
  return { term, lms, code, ask, teach, posted, launch, enter, connect, importRoster };
}

export async function connectedClass(store?: Store) {
  const all = await registeredClass(store);
  const { term, teach } = all;
  accepted(await all.connect());
  await all.importRoster();
  const preview = async (again = false) => accepted(await teach('previewGrades', { again })).preview;
  const progress = async () => accepted(await teach('sentGrades')).sending;
  const press = async (again = false) =>
    accepted(await teach('sendGrades', { again, seen: (await preview(again)).digest }));
  async function ended() {
    await eventually(async () => (await progress()).end !== undefined, 'the sending to end');
    await eventually(async () => (await term.store.lengths([`sending/${term.code}`])).size === 0, 'its lease to end');
    return progress();
  }
  /** Presses Send grades a minute later, and waits for the end. */
  async function send(again = false) {
    term.now += 60_000;
    await press(again);
    return ended();
  }
  /** Adds an uploaded column with these marks, in the roster's order. */
  async function addColumn(title: string, marks: readonly number[], more = {}): Promise<string> {
    const records = await term.records();
    return term.uploads({
      type: 'add',
      title,
      marks: marks.map((mark, i) => ({ record: records[i].record, mark })),
      ...more,
    });
  }
  const adjust = async (name: string, column: string, adjustment: object) =>
    term.records({ type: 'adjust', record: await term.recordOf(name), columns: [column], adjustment });
  return { ...all, preview, progress, press, ended, send, addColumn, adjust };
}
