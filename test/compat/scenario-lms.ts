/** The part of the scenario for a class that is connected to a course in an LMS. */
import { PLATFORM } from './lms.ts';
import { clientsOf, tokenOf, type Client, type Recording } from './recording.ts';
import { beginSheet } from './scenario-mastery.ts';
import { hangUp } from './scenario-rooms.ts';

/** Returns the proof of a launch by the course's member `sub`. */
async function launch(browser: Client, sub: string): Promise<string> {
  const { issuer, clientId } = PLATFORM;
  const { url, flow } = await browser.send('beginLaunch', { issuer, clientId, loginHint: sub });
  const { state, idToken } = await browser.send('open activity', { url });
  return (await browser.send('finishLaunch', { flow, state, idToken })).proof;
}

/** Returns a teacher's token, or null while they wait. */
async function enterCourse(browser: Client, code: string, sub: string): Promise<string> {
  return (await browser.send('enterCourse', { code, proof: await launch(browser, sub) })).token;
}

/** The student says that any work under their name is theirs. */
export async function signInByLaunch(browser: Client, code: string, sub: string): Promise<void> {
  const by = { kind: 'launch', secret: await launch(browser, sub) };
  await browser.send('signIn', { code, token: browser.token, by, mine: true });
}

async function connect(owner: Client): Promise<void> {
  await owner.send('course', { command: { type: 'connect', proof: await launch(owner, 'owner') } });
}

/** Registers the LMS, connects the class that `owner` has entered, and takes the course's roster. */
export async function connectWithRoster(owner: Client): Promise<void> {
  await owner.send('register LMS');
  await connect(owner);
  const { students } = await owner.send('courseRoster', {});
  await owner.send('roster', { students, only: false, mode: 'add' });
}

export async function sendGrades(owner: Client): Promise<void> {
  const { preview } = await owner.send('previewGrades', { again: false });
  await owner.send('sendGrades', { again: false, seen: preview.digest });
  await owner.send('sentGrades', {});
}

export async function lmsFirstVisit(recording: Recording): Promise<string> {
  const { convenor, portal } = clientsOf(recording, 'convenor', 'portal');
  const { token } = convenor;
  const { code } = await convenor.send('openClass', { token, plan: [{ kind: 'arrive', minutes: null }] });
  await convenor.send('enterClass', { code, token });
  await connectWithRoster(convenor);
  await convenor.send('course', { command: { type: 'disconnect' } });
  await connect(convenor);
  const answers = { helper: { type: 'approve', as: 'assistant' }, stranger: { type: 'decline' } };
  for (const [sub, answer] of Object.entries(answers)) {
    await enterCourse(portal, code, sub);
    const { teachers } = await convenor.send('course', {});
    await convenor.send('course', { command: { ...answer, person: teachers[0].person } });
  }

  await convenor.send('course', { command: { type: 'set-address', address: 'https://lms.example.edu/course/7' } });
  await signInByLaunch(portal, code, 'launched');
  const task = { kind: 'questions', concepts: ['choosing'], count: 2 };
  await convenor.teach('assign', { task, title: 'Quiz', until: null, scheme: 2 });
  const sheet = await beginSheet(recording, code, 1, portal.who);
  await sheet.answer('rw');
  await sendGrades(convenor);
  await hangUp({ convenor, portal });
  return code;
}

/** The stored accounts still lead to the class. The LMS has restarted too, and has no columns. */
export async function lmsReturnVisit(recording: Recording, code: string): Promise<void> {
  const { convenor, portal } = clientsOf(recording, 'convenor', 'portal');
  await portal.send('enterClass', { code, token: await enterCourse(portal, code, 'helper') });
  await portal.send('gradebook', {});
  await hangUp({ portal });
  await signInByLaunch(portal, code, 'launched');
  await portal.send('enterClass', { code, token: portal.token });
  await portal.send('ownTerm', {});
  await hangUp({ portal });
  await convenor.send('enterClass', { code, token: tokenOf('convenor') });
  for (const request of ['course', 'courseRoster', 'sentGrades']) await convenor.send(request, {});
  await hangUp({ convenor });
}
