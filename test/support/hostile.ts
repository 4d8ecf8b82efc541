/** Requests as they should be, and what a hostile program puts in the place of each of their fields, as JSON text. */
import { CLASS_DEFAULTS } from './class-state.ts';
import type { RequestName } from '#shared/wire/schemas.ts';
import { ROOM_DEFAULTS } from '#shared/protocols/paxos/play/room-settings.ts';

const ID = 'a-command-id';
const MATCH = { from: 'P1', to: 'A2', kind: 'prepare', n: 1, nth: 1 };

/** One of each form that the wire knows. */
const TOKEN = 'x'.repeat(32);
const PLACE = { room: 'ZZZZ99', seat: 'A1', role: 'player' };

/** These ask for nothing in particular: an empty object is all they need. */
export const BARE: readonly string[] = [
  'tieAccount',
  'waitingAccounts',
  'course',
  'courseRoster',
  'sentGrades',
  'gradebook',
  'standings',
  'trend',
  'gameResults',
  'ownTerm',
  'records',
  'unclear',
  'links',
  'record',
  'ending',
  'debrief',
  'puzzleAttempts',
  'discussion',
  'shortlist',
  'ticketAnswers',
  'sheets',
];

export const WELL_FORMED: readonly (readonly [RequestName, object])[] = [
  ['open', { name: 'Ann', settings: ROOM_DEFAULTS }],
  ['look', { code: 'ZZZZ99' }],
  ['openClass', { token: TOKEN, settings: CLASS_DEFAULTS, passphrase: 'words', password: 'words' }],
  ['attend', { code: 'ZZZZ99', name: 'Ann', token: TOKEN, newPin: '480516', fromHome: true }],
  ['attend', { code: 'ZZZZ99', name: 'Ann', token: TOKEN, pin: '480516' }],
  ['claim', { code: 'ZZZZ99', name: 'Ann', token: TOKEN, again: false }],
  ['answerClaim', { claim: 1, admit: true, room: 'ZZZZ99' }],
  ['enterClass', { code: 'ZZZZ99', token: TOKEN }],
  ['teach', { id: ID, command: { type: 'settle', settings: CLASS_DEFAULTS } }],
  ['teach', { id: ID, command: { type: 'lock', on: true } }],
  ['teach', { id: ID, command: { type: 'end-rehearsal' } }],
  ['teach', { id: ID, command: { type: 'keep', days: 90 } }],
  ['teach', { id: ID, command: { type: 'seat', all: true } }],
  ['teach', { id: ID, command: { type: 'move', student: 's1', place: PLACE } }],
  ['teach', { id: ID, command: { type: 'swap', students: ['s1', 's2'] } }],
  ['teach', { id: ID, command: { type: 'remove', student: 's1' } }],
  ['teach', { id: ID, command: { type: 'close', room: 'ZZZZ99' } }],
  ['teach', { id: ID, command: { type: 'go', from: 0, to: 1 } }],
  ['teach', { id: ID, command: { type: 'set-steps', steps: [{ kind: 'brief', minutes: 1 }] } }],
  ['study', { id: ID, command: { type: 'leave' } }],
  ['teach', { id: ID, command: { type: 'discuss', after: 1 } }],
  ['teach', { id: ID, command: { type: 'advance-discussion', discussion: 1, stage: 'talk' } }],
  ['study', { id: ID, command: { type: 'vote', discussion: 1, option: 'yes' } }],
  ['discussion', {}],
  ['teach', { id: ID, command: { type: 'take-reasons', discussion: 1, on: true } }],
  ['reason', { discussion: 1, text: 'Because' }],
  ['showReason', { discussion: 1, student: 's1', line: { option: 'yes', text: 'Because' } }],
  ['shortlist', {}],
  ['recap', { meeting: 1 }],
  ['ticketAnswers', { cell: { student: 's1', column: 0 } }],
  ['teach', { id: ID, command: { type: 'show-shortlist', after: 0 } }],
  ['teach', { id: ID, command: { type: 'open-moment' } }],
  ['teach', { id: ID, command: { type: 'show-shot', discussion: 1, shot: 1 } }],
  ['puzzleProgress', { puzzle: 'accept-everything', moves: ['s10'], lost: false, hinted: false }],
  ['puzzleAttempts', {}],
  [
    'teach',
    { id: ID, command: { type: 'show-attempt', puzzle: 'accept-everything', attempt: { moves: ['s10'], at: 0 } } },
  ],
  ['stuck', { on: { session: 'a-session', rule: 'O4', since: 1000 } }],
  ['relink', { token: TOKEN }],
  ['revokeToken', { code: 'ZZZZ99', token: TOKEN }],
  ['recover', { code: 'ZZZZ99', passphrase: 'words', token: TOKEN }],
  ['passphrase', { passphrase: 'words' }],
  ['gradebook', {}],
  ['ownTerm', {}],
  ['links', {}],
  ['markHistory', { record: 'r1', column: 'meeting_1' }],
  ['team', { command: { type: 'revoke', colleague: 't1' } }],
  ['deleteClass', { code: 'ZZZZ99' }],
  ['beginSignIn', { to: 'http://127.0.0.1/', fresh: true }],
  ['finishSignIn', { flow: 'words', response: 'code=a&state=b' }],
  ['accountClasses', { proof: 'words' }],
  ['tieAccount', { proof: 'words' }],
  ['waitingAccounts', { command: { type: 'match', person: 'p'.repeat(43), record: 'r1' } }],
  ['beginLaunch', { issuer: 'words', loginHint: 'words' }],
  ['finishLaunch', { flow: TOKEN, state: 'words', idToken: 'words' }],
  ['enterCourse', { code: 'ZZZZ99', proof: 'words' }],
  ['course', { command: { type: 'approve', person: 'p'.repeat(43), as: 'marker' } }],
  ['courseRoster', {}],
  ['previewGrades', { again: false }],
  ['sendGrades', { again: false, seen: 'words' }],
  ['sentGrades', {}],
  ['signIn', { code: 'ZZZZ99', token: TOKEN, by: { kind: 'link', secret: TOKEN }, mine: true }],
  ['signIn', { code: 'ZZZZ99', token: TOKEN, by: { kind: 'account', secret: 'words' }, again: true }],
  ['setPin', { code: 'ZZZZ99', token: TOKEN, pin: '480516' }],
  ['teach', { id: ID, command: { type: 'set-joining', joining: 'roster' } }],
  ['dropName', { code: 'ZZZZ99', token: TOKEN }],
  ['uploads', { command: { type: 'add', title: 'Lab', marks: [{ record: 'r1', mark: 80, seen: null }] } }],
  ['records', { command: { type: 'settle', record: 'r1', column: 'meeting_1', seen: ['s1', 's2'], counts: 's2' } }],
  ['unclear', { command: { type: 'merge', from: 'rs2', into: 'r1', counts: [{ column: 'meeting_1', who: 's2' }] } }],
  ['unclear', { command: { type: 'keep-apart', record: 'rs2' } }],
  ['unclear', { command: { type: 'merge-all', records: ['rs2'] } }],
  ['mergeTries', { from: 'rs2', into: 'r1' }],
  ['records', { command: { type: 'let-in', students: ['s2'] } }],
  ['records', { command: { type: 'merge', from: 'rs2', into: 'r1' } }],
  ['teach', { id: ID, command: { type: 'next-meeting', from: 1 } }],
  ['teach', { id: ID, command: { type: 'add-section', section: 'A' } }],
  ['teach', { id: ID, command: { type: 'hold-meeting', from: 1, meeting: 1, section: 'A' } }],
  ['nameStudent', { student: 's1', name: 'Ann' }],
  ['roster', { students: [{ name: 'Ann', id: '0012', email: 'ann@x.edu', username: 'ann' }], only: true }],
  ['nudge', { student: 's1' }],
  ['hint', { student: 's1' }],
  ['session', { session: 'a-session' }],
  ['breaches', { sessions: ['a-session'] }],
  ['deeds', { sessions: ['a-session'] }],
  ['marks', { scope: { meeting: 1 } }],
  ['standings', { scope: { meeting: 1 } }],
  ['trend', {}],
  ['gameResults', {}],
  ['studentWork', { record: 'r1' }],
  ['teach', { id: ID, command: { type: 'deal-with', student: 's1' } }],
  ['study', { id: ID, command: { type: 'raise-hand', on: true } }],
  ['evidence', { scope: { assignment: 1 }, who: 'p1' }],
  ['teach', { id: ID, command: { type: 'grade-by', mark: 'participation' } }],
  ['arrange', { id: ID, command: { type: 'stopped', command: { type: 'order', value: '06:00' } } }],
  ['arrange', { id: ID, command: { type: 'helped', re: null } }],
  ['lesson', { lesson: 'a-lesson' }],
  ['teach', { id: 'command-1', command: { type: 'drop-lesson', lesson: 'a-lesson' } }],
  ['teach', { id: ID, command: { type: 'assign', lesson: 'a-lesson', own: true, title: 'Week 3', until: 1_000_000 } }],
  ['teach', { id: ID, command: { type: 'set-assignment', assignment: 1, open: true, until: 1_000_000 } }],
  ['teach', { id: ID, command: { type: 'set-dates', dates: [{ meeting: 1, section: null, at: 1 }] } }],
  ['teach', { id: ID, command: { type: 'move-assignment', assignment: 1, meeting: 1 } }],
  ['teach', { id: ID, command: { type: 'drop-assignment', assignment: 1 } }],
  [
    'teach',
    {
      id: ID,
      command: { type: 'save-draft', homework: { lesson: 'a-lesson', own: true, title: 'Week 3', until: 1_000_000 } },
    },
  ],
  ['teach', { id: ID, command: { type: 'drop-draft', draft: 1 } }],
  ['draft', { draft: 1 }],
  ['material', { part: 0 }],
  ['meeting', { meeting: 1 }],
  ['teach', { id: ID, command: { type: 'add-material', material: { lessons: [], meetings: [], homework: [] } } }],
  ['assignment', { code: 'ZZZZ99', assignment: 1 }],
  ['attemptEvidence', { code: 'ZZZZ99', token: TOKEN, room: 'ZZZZ99' }],
  ['attempt', { code: 'ZZZZ99', assignment: 1, role: 'P1', token: TOKEN }],
  ['sheets', {}],
  ['roster', { names: ['Ann'], only: false }],
  ['results', { assignment: 1 }],
  ['teach', { id: ID, command: { type: 'show-solution', on: true } }],
  ['study', { id: ID, command: { type: 'pose' } }],
  ['study', { id: ID, command: { type: 'skip', question: 'ticket-1-s1-1' } }],
  ['study', { id: ID, command: { type: 'pick', question: 'ticket-1-s1-1', option: 'yes' } }],
  ['study', { id: ID, command: { type: 'solve', puzzle: 'no-report', moves: ['s10'] } }],
  ['beginWorksheet', { code: 'ZZZZ99', assignment: 1, token: TOKEN }],
  ['worksheet', { code: 'ZZZZ99', assignment: 1, token: TOKEN, command: { type: 'pose' } }],
  ['deleteSession', { session: 'a-session' }],
  ['lead', { cursor: { session: 'a-session', seq: 1, at: 1000, eyes: 'A1' } }],
  ['lead', { cursor: null }],
  ['follow', { stance: 'follows' }],
  ['debrief', {}],
  ['join', { code: 'ZZZZ99', name: 'Ann' }],
  ['enter', { code: 'ZZZZ99', token: 'x'.repeat(32), session: 'a-session', have: 1 }],
  ['act', { id: ID, command: { type: 'choose', step: 1, option: 'a' } }],
  ['act', { id: ID, command: { type: 'prepare', to: ['A1'], n: 1 } }],
  ['act', { id: ID, command: { type: 'accept', to: ['A1'], n: 1, value: '06:00' } }],
  [
    'act',
    {
      id: ID,
      command: {
        type: 'answer',
        re: 'letter',
        entry: { promised: 1, accepted: { n: 1, value: '06:00' } },
        reply: { kind: 'promise', accepted: { n: 1, value: '06:00' } },
      },
    },
  ],
  ['act', { id: ID, command: { type: 'answer', re: 'letter', entry: {}, reply: { kind: 'reject', promised: 1 } } }],
  ['act', { id: ID, command: { type: 'write', entry: { promised: 1 } } }],
  ['act', { id: ID, command: { type: 'claim', n: 1, value: '06:00', evidence: ['letter'] } }],
  ['act', { id: ID, command: { type: 'announce', to: ['A1', 'P2'], value: '06:00' } }],
  ['act', { id: ID, command: { type: 'order', value: '06:00' } }],
  ['act', { id: ID, command: { type: 'capture', letter: 'letter', copy: 1 } }],
  ['act', { id: ID, command: { type: 'delay', letter: 'letter', copy: 1, by: 1 } }],
  ['act', { id: ID, command: { type: 'pause' } }],
  ['act', { id: ID, command: { type: 'dawn', within: 1 } }],
  ['arrange', { id: ID, command: { type: 'sit', seat: 'A1' } }],
  ['arrange', { id: ID, command: { type: 'stand' } }],
  ['arrange', { id: ID, command: { type: 'speed', speed: 2 } }],
  ['arrange', { id: ID, command: { type: 'bot', seat: 'A1', on: true } }],
  ['arrange', { id: ID, command: { type: 'remove', member: 'm2' } }],
  ['arrange', { id: ID, command: { type: 'reply', question: 1, answer: ['A1'] } }],
  [
    'arrange',
    {
      id: ID,
      command: {
        type: 'settle',
        settings: {
          ...ROOM_DEFAULTS,
          valley: {
            ...ROOM_DEFAULTS.valley,
            script: [
              { match: MATCH, do: 'capture' },
              { match: MATCH, do: 'delay', by: 1 },
              { match: MATCH, do: 'copy', after: 1 },
              { match: MATCH, do: 'hold', until: { type: 'sent', from: 'P1', to: 'A2', kind: 'prepare', n: 1 } },
            ],
          },
        },
      },
    },
  ],
  ['record', {}],
  ['ending', {}],
];

/** JSON that is right in no field. */
export const HOSTILE: readonly string[] = [
  '9007199254740992',
  '-1',
  '1.5',
  '1e400',
  '-0.1',
  '"NaN"',
  '"\\u0000"',
  JSON.stringify('x'.repeat(10_000)),
  '{}',
  '{"__proto__":{"n":1}}',
  '{"constructor":{"prototype":{}}}',
  '[[]]',
  '{"length":1,"0":"A1"}',
  '["__proto__"]',
];

/** Keys that belong to no request. */
export const ALIEN_KEYS = ['__proto__', 'constructor', 'prototype', 'toString', 'hasOwnProperty', 'actor', 'role', ''];

/** The text of a JSON value with one of its places changed, each in its turn; `change` says null where it has nothing to do. */
export function* withEach(value: unknown, change: (value: unknown) => string | null): Generator<string> {
  const changed = change(value);
  if (changed !== null) yield changed;
  if (typeof value !== 'object' || value === null) return;
  const members = Object.entries(value as Readonly<Record<string, unknown>>);
  for (const [i, [, member]] of members.entries()) {
    for (const text of withEach(member, change)) {
      const parts = members.map(([key, other], j) => [key, i === j ? text : JSON.stringify(other)] as const);
      yield Array.isArray(value)
        ? `[${parts.map(([, part]) => part).join(',')}]`
        : `{${parts.map(([key, part]) => `${JSON.stringify(key)}:${part}`).join(',')}}`;
    }
  }
}

/** An object's text with one more key in it; null for what is no object, or has the key by right. */
export function extended(value: unknown, key: string): string | null {
  if (typeof value !== 'object' || value === null || Array.isArray(value) || Object.hasOwn(value, key)) return null;
  const rest = JSON.stringify(value).slice(1);
  return `{${JSON.stringify(key)}:1${rest === '}' ? '' : ','}${rest}`;
}
