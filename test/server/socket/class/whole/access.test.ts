/** Every request and command against every kind of sender. The expectations follow docs/instructors/team.md, not the server's table. */
import { expect, test } from 'vitest';
import { hashToken, newToken } from '#server/system/random-ids.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { PIN } from '../../../../support/by-name.ts';
import { QUICK } from '../../../../support/live-class.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';

const DENIALS = ['not-entered', 'not-instructor', 'not-permitted', 'other-section'];

/** By what they need. A command is named `request type`. Student `n` is their target, and those that destroy come last. */
function requests({ code = '', room = '', session = '', n = 1 }) {
  const student = `s${n}`;
  const record = `r${n}`;
  const column = 'meeting_1';
  const on = false;
  const person = hashToken('somebody');
  const steps = [{ kind: 'arrive', minutes: 3 }];
  const stranger = { code: 'BBBBBB', token: newToken() };
  return {
    nothing: {
      open: { name: 'Eve' },
      look: { code },
      join: { code: room, name: 'Eve' },
      enter: { ...stranger, session: null, have: 0 },
      claim: { code, token: newToken(), name: 'Eve', again: false },
      openClass: { token: newToken() },
      attend: { code, token: newToken(), name: '' },
      signIn: { code, token: newToken(), by: { kind: 'link', secret: newToken() } },
      setPin: { code, token: newToken(), pin: PIN },
      dropName: { code, token: newToken() },
      beginSignIn: { to: 'http://127.0.0.1/' },
      finishSignIn: { flow: 'forged', response: '' },
      accountClasses: { proof: 'forged' },
      beginLaunch: { issuer: 'forged', loginHint: '1' },
      finishLaunch: { flow: newToken(), state: '', idToken: 'forged' },
      enterCourse: { code, proof: 'forged' },
      enterClass: stranger,
      recover: { code, token: newToken(), passphrase: 'a wrong guess' },
      revokeToken: stranger,
      assignment: { code, assignment: 1 },
      attempt: { code, token: newToken(), assignment: 9, role: 'red' },
      attemptEvidence: { code, token: newToken(), room },
      beginWorksheet: { code, token: newToken(), assignment: 9 },
      worksheet: { code, token: newToken(), assignment: 1 },
    },
    class: {
      'study pose': {},
      stuck: { on: null },
      puzzleProgress: { puzzle: 'accept-everything', moves: ['s10'], lost: false, hinted: false },
      reason: { discussion: 1, text: 'Because' },
      ownTerm: {},
      follow: { stance: 'follows' },
    },
    room: {
      'act pause': {},
      'arrange fill': {},
      record: {},
      ending: {},
      debrief: {},
      answerClaim: { claim: 1, admit: false, room },
    },
    read: {
      records: {},
      gradebook: {},
      tieAccount: {},
      meeting: { meeting: 1 },
      marks: { scope: { meeting: 1 } },
      standings: { scope: { meeting: 1 } },
      results: { assignment: 1 },
      recap: { meeting: 1 },
      gameResults: {},
      trend: {},
      breaches: { sessions: [session] },
      deeds: { sessions: [session] },
      lesson: { lesson: 'ours' },
    },
    readGame: { session: { session } },
    readStudent: {
      evidence: { scope: { meeting: 1 }, who: record },
      studentWork: { record },
      markHistory: { record, column },
      'records let-in': { students: [student] },
    },
    // These name no student, and cover only those whom the sender teaches.
    send: {
      previewGrades: { again: false },
      sendGrades: { again: false, seen: '' },
      sentGrades: {},
      unclear: {},
      'unclear merge-all': { records: ['r1', 'r2'] },
      'unclear keep-all-apart': { records: ['r1', 'r2'] },
    },
    mark: {
      'uploads add': { title: 'Lab', marks: [{ record, mark: 50 }] },
      'uploads update': { column: 'upload_1', marks: [{ record, mark: 60 }] },
      'records settle': { record, column, seen: [student], counts: student },
      mergeTries: { from: record, into: record },
      'unclear merge': { from: record, into: record },
      'unclear keep-apart': { record },
      'records excuse': { record, meeting: 1, activity: 'ticket', on: true },
      'records adjust': { record, columns: [column], adjustment: { understanding: 70 } },
      'records edit': { record, cells: [{ column, seen: {}, changes: { excused: true } }] },
    },
    run: {
      discussion: {},
      shortlist: {},
      ticketAnswers: {},
      lead: { cursor: { session, seq: 0, at: 0, eyes: 'all' } },
      'teach go': { from: 9, to: 0 },
      'teach slide': { slide: 0 },
      'teach next-meeting': { from: 9 },
      'teach hold-meeting': { from: 9, meeting: 2, section: 'Mon' },
      'teach settle': { settings: QUICK },
      'teach lock': { on },
      'teach seat': { all: false },
      'teach hold-nights': { on },
      'teach count-activity': { activity: 'ticket', on },
      'teach hold-wall': { scene: null },
      puzzleAttempts: {},
      'teach show-attempt': { puzzle: 'accept-everything', attempt: { moves: ['s10'], at: 0 } },
      'teach show-solution': { on },
      'teach discuss': { after: 0 },
      'teach advance-discussion': { discussion: 1, stage: 'talk' },
      'teach show-shortlist': { after: 0 },
      'teach open-moment': {},
      'teach take-reasons': { discussion: 1, on },
      'teach show-shot': { discussion: 1, shot: null },
      'teach close': { room },
    },
    runStudent: {
      nudge: { student },
      hint: { student },
      showReason: { discussion: 1, student, line: null },
      'teach move': { student, place: null },
      'teach swap': { students: ['s1', student] },
      'teach dismiss': { student },
      'teach deal-with': { student },
    },
    manage: {
      links: {},
      courseRoster: {},
      waitingAccounts: {},
      'waitingAccounts match': { person, record },
      'waitingAccounts add': { person },
      'waitingAccounts decline': { person },
      sheets: {},
      nameStudent: { student, name: 'Eve' },
      deleteSession: { session },
      'teach set-steps': { steps: [{ ...steps[0], id: 'a' }] },
      'teach name-class': { name: 'Distributed systems' },
      'teach add-meeting': { id: 'next', topic: null, protocol: 'paxos', steps },
      'teach set-topic': { meeting: 'next', topic: 'Quorums' },
      'teach set-dates': { dates: [{ meeting: 'next', section: null, at: 1 }] },
      'teach move-meeting': { meeting: 'next', before: null },
      'teach swap-meeting': { meeting: 'next', current: 1 },
      'teach remove-meeting': { meeting: 'next' },
      'teach correct-key': { meeting: 1, question: 0, key: 'a' },
      'teach release-keys': { meeting: 1 },
      'teach grade-by': { mark: 'participation' },
      'teach count-column': { column, on },
      'teach set-joining': { joining: 'roster' },
      'teach assign': { lesson: crossingLesson.id, own: false, title: null, until: null },
      'teach set-assignment': { assignment: 1, open: false, until: null },
      'teach move-assignment': { assignment: 1, meeting: 1 },
      'teach drop-assignment': { assignment: 2 },
      'teach save-draft': { homework: { lesson: crossingLesson.id, own: false, title: null, until: null } },
      draft: { draft: 1 },
      'teach drop-draft': { draft: 1 },
      material: { part: 0 },
      'teach add-material': { material: { lessons: [], meetings: [], homework: [] } },
      'teach keep-lesson': { lesson: { ...crossingLesson, id: 'ours' } },
      'teach drop-lesson': { lesson: 'ours' },
      'teach keep': { days: 7 },
      'teach end-rehearsal': {},
      'teach add-section': { section: 'Thu' },
      'teach rename-section': { section: 'Thu', to: 'Fri' },
      'teach move-to-section': { records: [record], section: 'Mon' },
      'teach label-sitting': { sitting: 1, section: 'Tue' },
      'teach set-section-deadline': { assignment: 1, section: 'Mon', until: null },
      'uploads set': { column: 'upload_1', changes: { weight: 2 } },
      'uploads drop': { column: 'upload_1' },
      'teach remove': { student },
      'records restart': { record, assignment: 1 },
      'records merge': { from: record, into: record },
      'records unmerge': { record },
      'records keep': { record },
      'records restored': { record },
      'records replace-link': { record },
      'records delete': { record },
      roster: { students: [], only: false },
    },
    own: {
      course: {},
      'course connect': { proof: 'forged' },
      'course approve': { person, as: 'marker' },
      'course decline': { person },
      'course set-address': { address: 'https://lms.example.edu/' },
      'course disconnect': {},
      'team invite': { token: newToken(), name: 'Eve', role: 'co-instructor', sections: null },
      'team change': { colleague: 't1', name: 'Eve', role: 'co-instructor', sections: null },
      'team relink': { colleague: 't1', token: newToken() },
      'team revoke': { colleague: 't1' },
      'team forget': { colleague: 't1' },
      passphrase: { passphrase: 'a new passphrase' },
      relink: { token: newToken() },
      deleteClass: { code },
    },
  };
}

function send(sender, label, fields) {
  const [name, type] = label.split(' ');
  const id = ['teach', 'study', 'act', 'arrange'].includes(name) && { id: newToken() };
  return sender.request(name, type === undefined ? fields : { ...id, command: { type, ...fields } });
}

test('the cases cover every request, and every command of the teaching team', () => {
  const schemas = requestSchemas(PROTOCOLS);
  const labels = Object.values(requests({})).flatMap((group) => Object.keys(group));
  const commands = ['teach', 'records', 'unclear', 'uploads', 'team', 'waitingAccounts', 'course'].flatMap((name) => {
    const { command } = schemas[name].entries;
    const types = (command.getter?.() ?? command.wrapped ?? command).options.flatMap(
      ({ entries: { type } }) => type.options ?? type.literal,
    );
    return types.map((type) => `${name} ${type}`);
  });
  const covered = new Set([...labels, ...labels.map((label) => label.split(' ')[0])]);
  expect([...Object.keys(schemas), ...commands].filter((one) => !covered.has(one))).toEqual([]);
});

const MEETING = ['class', 'room', 'read', 'readGame', 'run'];
const ASSISTANT = [...MEETING, 'readStudent', 'runStudent'];

test.each([
  { who: 'the owner', may: [...ASSISTANT, 'send', 'mark', 'manage', 'own'], token: ({ owner }) => owner.token },
  { who: 'a co-instructor', role: 'co-instructor', may: [...ASSISTANT, 'send', 'mark', 'manage'] },
  { who: 'an assistant who may mark', role: 'marker', may: [...ASSISTANT, 'send', 'mark'] },
  { who: 'an assistant', role: 'assistant', may: ASSISTANT },
  { who: 'an assistant, in their section', role: 'assistant', sections: ['Mon'], may: ASSISTANT },
  { who: 'a marker, in their section', role: 'marker', sections: ['Mon'], may: [...ASSISTANT, 'send', 'mark'] },
  { who: 'a marker, about a visitor', role: 'marker', sections: ['Mon'], n: 2, may: [...MEETING, 'send'] },
  { who: 'a marker of another section', role: 'marker', sections: ['Wed'], may: ['class', 'read', 'send'] },
  {
    who: 'a demoted co-instructor',
    role: 'co-instructor',
    next: { type: 'change', name: 'Tam', role: 'assistant', sections: null },
    may: ASSISTANT,
  },
  { who: 'a revoked link', role: 'co-instructor', next: { type: 'revoke' }, may: [] },
  { who: 'a replaced link', role: 'co-instructor', next: { type: 'relink', token: newToken() }, may: [] },
  { who: 'a student', n: 2, may: ['class', 'room'], token: ({ tokens }) => tokens[0] },
  { who: 'a stranger', may: [], token: () => newToken() },
])(
  '$who is served the requests that their access allows, and refused all others',
  async ({ role, sections, next, token, may, n = 1 }) => {
    const scene = await teamClass();
    const { term, room, session } = scene;
    const { code } = term;
    await term.homework(1, { name: ['Ada', 'Zebulon'][n - 1] }, [true]);
    const sender = await (role ? scene.invite('Tam', role, sections) : scene.connect(token(scene)));
    if (next) await scene.team({ ...next, colleague: 't1' });

    const body = JSON.stringify({ code, token: sender.token, data: 'AAAA' });
    const upload = await fetch(`${term.origin}/pictures`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body,
    });
    expect
      .soft(['bad-token', ...DENIALS].includes((await upload.json()).code), 'pictures')
      .toBe(!may.includes('manage'));

    for (const [need, group] of Object.entries(requests({ code, room, session, n }))) {
      for (const [label, fields] of Object.entries(group)) {
        const answer = await send(sender, label, fields);
        expect.soft(['bad-request', 'too-fast', 'store-down'], label).not.toContain(answer.code);
        expect
          .soft(!DENIALS.includes(answer.code), `${label}: ${answer.code}`)
          .toBe(need === 'nothing' || may.includes(need));
        if (label === 'relink' && answer.ok) await sender.enterClass(fields.token);
      }
    }

    const heard = JSON.stringify(sender.received);
    if (sections) expect(heard.match(/.{0,80}([Zz]ebulon|"[spr]2")/)?.[0]).toBeUndefined();
    else if (may.includes('read')) expect(heard).toContain('Zebulon');
    for (const secret of [scene.owner.token, hashToken(scene.owner.token), hashToken(sender.token)])
      expect(heard).not.toContain(secret);
  },
);
