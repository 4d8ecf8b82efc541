/** Why a request is not carried out. Codes are stable; each has a sentence in every language. */
import type { ClassRefusal } from '../class/base/decision.ts';
import type { RefusalCode } from '../engine/game/refusal.ts';
import type { RoomRefusal } from '../engine/room/commands.ts';
import { isNamesake, sameName } from '../engine/room/names.ts';

export type WireRefusal =
  /** The request does not match the schema of this wire version. `at` names the field. */
  | 'bad-request'
  /** The claim was answered or replaced, or has expired. */
  | 'claim-over'
  | 'unknown-request'
  /** The request has no acknowledgement callback. */
  | 'no-answer'
  /** This socket has entered no room yet. */
  | 'not-entered'
  | 'unknown-room'
  /** The token belongs to no member of this room. */
  | 'bad-token'
  /** A name needs at least one letter or digit, and at most 60 characters. */
  | 'bad-name'
  | 'name-taken'
  /** Joining needs the host's approval during a game, and after the host has removed somebody. `claim` requests it. */
  | 'ask-host'
  /** The logs of this room or class have reached their size limit. They can still be read. */
  | 'log-full'
  /** The server is near its disk budget. It opens nothing new, and existing classes go on. */
  | 'storage-full'
  /** Too many rooms or classes were opened, or too many people are joining at once. Retry in `seconds`. */
  | 'too-many'
  /** The server cannot write at the moment: nothing was done, send it again. */
  | 'store-down'
  /** The stored data for this request is damaged and is not trusted. Everything else keeps working. */
  | 'damaged'
  /** The room was taken over elsewhere: enter it again, then send again. */
  | 'moved'
  /** The game that the request targets is not running. */
  | 'no-game'
  /** The game or step that the request names is no longer the current one. */
  | 'too-late'
  /** The seat has moved or been raided since the events that the sender had seen. */
  | 'overtaken'
  /** Only a seat's player may act for it. */
  | 'no-seat'
  /** A partner can see a seat's log but cannot act. */
  | 'partner-writes'
  /** A bot plays this seat. Take the seat back first. */
  | 'bot-plays'
  /** Only the host may have the record until it is released. There is no record before the game ends. */
  | 'record-closed'
  | 'unknown-class'
  | 'not-instructor'
  /** The sender's role in the teaching team doesn't allow it. */
  | 'not-permitted'
  /** The student, game or meeting is outside the assistant's sections. */
  | 'other-section'
  /** An assistant's sitting would cut another section's short. */
  | 'still-meeting'
  | 'colleague-exists'
  /** The class has reached its limit of `most` colleagues, counting former ones. */
  | 'team-full'
  | 'not-student'
  /** This question takes no reasons at the moment. */
  | 'reasons-closed'
  /** A reason needs its student's second vote. */
  | 'not-voted'
  /** The student has changed the reason or the vote that the instructor picked. */
  | 'reason-changed'
  /** The projector shows `most` reasons already. */
  | 'too-many-reasons'
  /** This server requires its password to open a class. */
  | 'wrong-password'
  /** A rehearsal that was opened without the password stores no pictures. */
  | 'no-pictures-in-rehearsal'
  | 'wrong-passphrase'
  /** A passphrase needs at least `least` characters. */
  | 'short-passphrase'
  | 'not-on-roster'
  /** Several students on the roster have this name: send an `identifier`. */
  | 'which-student'
  /** The identifier belongs to no student of this name. */
  | 'wrong-identifier'
  /** The roster would have more than `most` students. */
  | 'roster-full'
  /** Two students on the roster can't be merged. */
  | 'both-listed'
  /** The personal link is incomplete, or was replaced or deleted. */
  | 'bad-personal-link'
  /** Nobody has used this `name`: send a `newPin`. */
  | 'choose-pin'
  /** The student with this `name` has a PIN: send it. */
  | 'enter-pin'
  | 'wrong-pin'
  /** This name has had too many wrong PINs. It takes another in `minutes`. */
  | 'too-many-pins'
  /** The student with this `name` has no PIN, so they need a browser that is signed in, their link or their account. */
  | 'no-pin'
  /** A PIN has `least` to `most` digits. */
  | 'bad-pin'
  | 'common-pin'
  /** Nobody may join under a new name. */
  | 'names-closed'
  /** The student hasn't begun this worksheet, or has to begin it again. */
  | 'no-worksheet'
  /** Both students have a try in a column, and the merge doesn't say which counts. */
  | 'two-tries'
  /** The list of students who may be somebody else concerns a column that would be sent. */
  | 'unclear-students'
  /** The address isn't a web address, or it holds a session key. */
  | 'bad-address'
  | 'no-sign-in'
  | 'provider-down'
  /** The server's settings or the provider's are wrong. The server's log says how. */
  | 'sign-in-misconfigured'
  /** The user cancelled, or the provider doesn't admit them. */
  | 'sign-in-denied'
  /** The provider's response isn't for this flow, this client or from this issuer, or it was used before. */
  | 'sign-in-failed'
  /** The flow or the proof is too old, or isn't this server's. */
  | 'sign-in-expired'
  /** The provider was told to make the user log in again, but reused an earlier login. */
  | 'old-login'
  /** Sign-in returns only to pages under `address`. */
  | 'foreign-return'
  /** The account belongs to another organisation. */
  | 'other-tenant'
  /** The instructor has turned down the account that waited. */
  | 'account-declined'
  /** Starting a class needs a `proof` on this server. */
  | 'sign-in-required'
  /** The request has `mustTie`, but no valid `proof`. */
  | 'cannot-tie'
  /** The operator doesn't let the account `label` start a class. */
  | 'not-a-teacher'
  /** The operator hasn't registered this LMS, or has removed it. */
  | 'unknown-lms'
  /** The launch is forged or incomplete, or was begun in another tab. */
  | 'bad-launch'
  /** The launch or its proof is too old, or has been used. */
  | 'stale-launch'
  /** The account is neither a student nor a teacher of the course, or isn't a teacher where one is needed. */
  | 'no-course-role'
  | 'lms-down'
  /** The LMS has refused a request, and `reason` says why. */
  | 'lms-refused'
  /** The LMS doesn't offer its roster or its gradebook to this tool. */
  | 'no-lms-service'
  /** The class isn't connected to a course, or to this one. */
  | 'no-course'
  /** The course is connected to another class, or the class to the course `title`. */
  | 'course-taken'
  | 'class-connected'
  | 'rehearsal-not-connected'
  | 'still-sending'
  | 'not-assigned'
  | 'unknown-session'
  /** Nobody is presenting a debrief here. */
  | 'not-led'
  /** The text is not a session record. `line` is the first faulty line, and `reason` says why. */
  | 'not-a-record'
  /** The record can be judged, but not continued. `line` holds something that no player could have sent. */
  | 'not-playable'
  | 'foreign-page'
  /** The request is larger than `bytes`. */
  | 'too-large'
  | 'not-a-picture'
  | 'picture-damaged'
  | 'picture-too-large'
  /** The pictures that the class uses take up its `limit`, in megabytes. */
  | 'pictures-full'
  /** The body of an HTTP request is neither UTF-8 nor UTF-16. */
  | 'not-utf8'
  /** The replay link is invalid: truncated, changed, or made with another key. */
  | 'bad-link'
  | 'link-expired'
  /** The game of this link or share request is no longer stored. */
  | 'session-gone'
  | ClassRefusal
  | RoomRefusal
  | RefusalCode;

export interface Refused {
  readonly ok: false;
  readonly code: WireRefusal;
  readonly params: Readonly<Record<string, string | number>>;
}

export function refused(code: WireRefusal, params: Refused['params'] = {}): Refused {
  return { ok: false, code, params };
}

/**
 * `holders`: the names of those whom the newcomer may be. If namesakes are among them, the parameter `names` lists them,
 * one per line. `only`: the newcomer cannot join as a namesake.
 */
export function nameTakenRefusal(name: string, holders: readonly string[]): Refused {
  const names = holders.filter((other) => isNamesake(other, name));
  const isNumbered = names.some((other) => !sameName(other, name));
  return refused('name-taken', { name, ...(isNumbered && { names: names.join('\n') }) });
}

/** A student's vote, answer or solution gets one of these if it arrives after its activity or round has closed. */
export const CLOSED_CODES: ReadonlySet<string> = new Set<WireRefusal>(['vote-closed', 'not-offered']);

/** After these codes, the client should retry the same command unchanged. */
export const RETRY_CODES: ReadonlySet<WireRefusal> = new Set(['store-down', 'moved', 'too-fast', 'not-entered']);
