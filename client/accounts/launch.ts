/** A launch from an LMS. The tab comes to the launch page twice: with the LMS's login request, and then with what it has posted. */
import type { LaunchView } from '#shared/wire/lms-view.ts';
import { refused } from '#shared/wire/refusal.ts';
import { askToPersist, tabStorage } from '../platform/browser/storage.ts';
import { askOnce } from '../platform/net/ask-once.ts';
import { sharedRequester } from '../platform/net/kept-connections.ts';
import { withRetry, type Failure } from '../platform/net/retry-when-busy.ts';
import { adoptLink, recallOwnClass } from './instructor-credentials.ts';
import { endOthersAccess, noteLaunchAccess } from './launch-access.ts';
import { recallVouched } from './student-credentials.ts';
import { signIn, type SignInOutcome, type SignInWish } from './student-requests.ts';

/** Only the tab that began the launch has these, so nobody can plant their own launch with a link. */
const FLOW = 'launch-flow';
const LAUNCH = 'launch';

export function endLaunch(): void {
  for (const key of [FLOW, LAUNCH]) tabStorage.forget(key);
}

/** Resolves to who has come, or to null as the tab leaves for the LMS. A reload finds the same launch. */
export async function continueLaunch(): Promise<LaunchView | Failure | null> {
  const { dataset } = document.documentElement;
  const posted = dataset['launch'];
  const login = new URLSearchParams(location.search);
  delete dataset['launch'];
  // A reload then neither posts the launch again nor begins another.
  history.replaceState(history.state, '', location.pathname);
  if (posted !== undefined) return finish(new URLSearchParams(decodeURIComponent(posted)));
  if (login.has('iss')) return begin(login);
  const stored = tabStorage.recall(LAUNCH);
  // Release 0.12.0 didn't store the person.
  return stored === null ? refused('stale-launch') : ({ person: '', ...JSON.parse(stored) } as LaunchView);
}

async function begin(login: URLSearchParams): Promise<Failure | null> {
  const clientId = login.get('client_id');
  const messageHint = login.get('lti_message_hint');
  const asked = {
    issuer: login.get('iss') ?? '',
    loginHint: login.get('login_hint') ?? '',
    ...(clientId && { clientId }),
    ...(messageHint && { messageHint }),
  };
  const reply = await withRetry(() => askOnce(({ request }) => request('beginLaunch', asked)));
  if (!reply.ok) return reply;
  endLaunch();
  tabStorage.remember(FLOW, reply.flow);
  location.replace(reply.url);
  return null;
}

async function finish(posted: URLSearchParams): Promise<LaunchView | Failure> {
  const flow = tabStorage.recall(FLOW);
  const idToken = posted.get('id_token');
  endLaunch();
  // Moodle posts an error if its frame's button is pressed a second time, or the user has logged out.
  if (idToken === null) return refused('stale-launch');
  if (flow === null) return refused('bad-launch');
  const state = posted.get('state') ?? '';
  const reply = await withRetry(() => askOnce(({ request }) => request('finishLaunch', { flow, state, idToken })));
  // Somebody without a role in the course has come too, although the refusal doesn't say who.
  if (reply.ok || reply.code === 'no-course-role') await endOthersAccess(reply.ok ? reply.person : null);
  if (!reply.ok) return reply;
  const { proof, person, role, name, title, code } = reply;
  const launch = { proof, person, role, name, title, code };
  tabStorage.remember(LAUNCH, JSON.stringify(launch));
  return launch;
}

/** Gives this browser the student's or the teacher's way into the class. */
export async function enterCourse(launch: LaunchView, wish: Omit<SignInWish, 'by'>): Promise<SignInOutcome> {
  if (launch.role === 'teacher') return enterAsTeacher(launch, wish);
  const outcome = await signIn({ ...wish, by: { kind: 'launch', secret: launch.proof } });
  const credential = outcome === 'done' ? recallVouched(wish.code) : null;
  if (credential !== null) noteLaunchAccess(launch, credential);
  return outcome;
}

async function enterAsTeacher(
  launch: LaunchView,
  { code, again = false }: Omit<SignInWish, 'by'>,
): Promise<SignInOutcome> {
  const held = recallOwnClass(code)?.token;
  const request = { code, proof: launch.proof, again, ...(held && { token: held }) };
  const reply = await withRetry(() => sharedRequester(code)('enterCourse', request));
  if (!reply.ok) return reply;
  const { token } = reply;
  if (token === null) return 'waits';
  // A token that the browser had already may be the only copy of the teacher's own link.
  if (token !== held) noteLaunchAccess(launch, { code, token });
  const adopted = await adoptLink(code, token);
  askToPersist();
  return adopted.ok ? 'done' : adopted;
}
