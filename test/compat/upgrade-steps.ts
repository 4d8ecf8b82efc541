/** Turns the recorded requests that were never public, and have changed, into today's. See README.md in this folder. */
import { PIN } from '../support/by-name.ts';
import { tokenOf } from './recording.ts';
import { isBefore, type Action, type Release, type Step } from './transcript.ts';

/** Returns what is sent in place of a transcript's line. If it is null, only the line's time passes. */
export type Upgrade = (step: Step, line: number) => Action | null;

/** Before 0.11.0, nothing tied the token of a worksheet or an attempt to a browser. Its student goes on with her token for the class. */
const OWNERS_BEFORE_0_11_0 = new Map(
  Object.entries({
    good: 'ada',
    sheet: 'uma',
    begun: 'uma',
    half: 'vic',
    'leas-sheet': 'Lea',
    'Hana-1': 'Hana',
    'Ilya-2': 'Ilya',
  }).map(([work, student]) => [tokenOf(work), tokenOf(student)]),
);

function withToken(action: Action, browsers: ReadonlyMap<string, string>): Action {
  const token = browsers.get(action.payload?.token);
  return token === undefined ? action : { ...action, payload: { ...action.payload, token } };
}

/** Up to 0.12.0, an account or a launch yielded the student's link, which then served as the browser's token. */
function signingIn(): (step: Step) => Action {
  const vouchers = new Map<string, object>();
  let role: string | undefined;
  return (action) => {
    const { request, payload, answer } = action;
    const signIn = (fields: object) => ({ ...action, request: 'signIn', payload: fields });
    if (request === 'finishLaunch') role = answer.role;
    if (request === 'enterCourse' && role === 'student') {
      const by = { kind: 'launch', secret: payload.proof };
      vouchers.set(answer.token, by);
      return signIn({ code: payload.code, token: answer.token, by });
    }
    if (request === 'accountLink') {
      const { proof, ...rest } = payload;
      const by = { kind: 'account', secret: proof };
      vouchers.set(answer.link, by);
      return signIn({ ...rest, token: tokenOf(action.who), by, preview: true });
    }
    if (request !== 'signIn' || 'by' in payload) return action;
    const { link, token = link, ...rest } = payload;
    return signIn({ ...rest, token, by: vouchers.get(link) ?? { kind: 'link', secret: link } });
  };
}

/** The tokens that 0.11.0 and 0.12.0 gave to worksheets and attempts are sent as they are, because they must keep working. */
export function returnVisitUpgrade(release: Release): Upgrade {
  const signIn = signingIn();
  const browsers = isBefore(release, '0.11.0') ? OWNERS_BEFORE_0_11_0 : new Map();
  return (step) => withToken(signIn(step), browsers);
}

/** The first and last lines of what today's server has no requests for. */
const WITHDRAWN_LINES = [
  // The whole class in which devices are paired, approved, moved and deleted.
  [1765, 1885],
  // Eve, who was removed, makes an attempt under her name alone.
  [2070, 2075],
  // Gus's second device is let in and leaves, without his first.
  [2093, 2096],
  // Mia does homework with her link as the token.
  [2388, 2389],
  // Lev's pseudonyms are split.
  [2404, 2404],
  // Links are required.
  [2407, 2408],
];

/** Students choose a PIN, and do their homework with their token for the class. */
export function firstVisitUpgrade(): Upgrade {
  const signIn = signingIn();
  const browsers = new Map<string, string>();
  const rooms = new Map<string, string>();
  return (step, line) => {
    if (WITHDRAWN_LINES.some(([first, last]) => line >= first && line <= last)) return null;
    const action = withToken(signIn(step), browsers);
    const { request, payload } = action;
    const sent = (fields: object) => ({ ...action, payload: fields });
    if (request === 'attend') {
      const { returning, ...said } = payload;
      return sent({ ...said, [returning ? 'pin' : 'newPin']: PIN });
    }
    if (request === 'attemptEvidence') return sent({ ...payload, room: rooms.get(step.who) });
    if (request !== 'beginWorksheet' && request !== 'attempt') return action;
    const { worksheet, as = browsers.get(worksheet.token), token, ...rest } = step.payload;
    browsers.set(token, as);
    rooms.set(step.who, step.answer.code);
    return sent({ ...rest, token: as, lesson: worksheet?.lesson });
  };
}
