/**
 * Every request that a student may send, from each kind of device under Ana's name. Her own device has done homework 1, the
 * instructor has written a note, and Ben has done homework too.
 */
import { expect, test } from 'vitest';
import { checkAccess } from '#server/socket/access.ts';
import { newToken } from '#server/system/random-ids.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';
import { deviceClass, NOTE, RIGHT } from '../../../../support/device-class.ts';
import { LiveStudent } from '../../../../support/live-class.ts';
import { WELL_FORMED } from '../../../../support/hostile.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';

/** How each kind of device comes about. `first` is the token of Ana's first device. */
const DEVICES = {
  first: ({ first }) => first,
  paired: ({ term, first }) => term.pair(first),
  approved: ({ term, first }) => term.records({ type: 'approve', who: 's1' }).then(() => first),
  link: ({ term }) => term.signIn('r1'),
  pairedWithLink: async ({ term }) => term.pair(await term.signIn('r1')),
  unansweredLink: ({ term }) => term.linkOf('r1'),
  unknown: async ({ join }) => (await join(ANA)).token,
  pairedWithUnknown: async ({ term, join }) => term.pair((await join(ANA)).token),
  letIn: async ({ term, join }) => {
    await term.teach({ type: 'lock', on: true });
    const { token } = await join(ANA);
    await term.records({ type: 'let-in', students: ['s2'] });
    await term.teach({ type: 'lock', on: false });
    await term.restart();
    return token;
  },
  settled: async ({ term, join, settle }) => {
    const { token } = await join(ANA);
    await term.homework(1, { as: token }, [false]);
    await settle('r1', 'homework_1');
    await term.restart();
    return token;
  },
  signedOut: async ({ term, first }) => {
    const token = await term.pair(first);
    await term.study(token, { type: 'leave', keep: true });
    return token;
  },
  stranger: () => newToken(),
};

const PROVEN = ['approved', 'link', 'pairedWithLink'];
const OWN = ['first', 'paired', ...PROVEN];
const APART = ['unknown', 'pairedWithUnknown', 'letIn', 'settled'];
const IN = [...OWN, ...APART];
const ALL = Object.keys(DEVICES);
const NONE = [];

const HOMEWORK_1 = { assignment: 1 };
const PUZZLE = { puzzle: 'accept-everything', moves: [] };
/** A request gets these only after its sender has been recognised. */
const NOTHING_TO_DO = [
  'not-offered',
  'not-led',
  'no-game',
  'record-closed',
  'game-on',
  'vote-closed',
  'not-host',
  'claim-over',
  'reasons-closed',
  'not-your-act',
];

/** The request or `study` command, its fields, and the devices that are served. Those that change the device come last. */
function table({ code, token, room, sheet, attempt, pin }) {
  const as = token;
  const act = (type) => ({ id: newToken(), command: { type } });
  return [
    ['look', { code }, ALL],
    ['open', { name: ANA }, ALL],
    ['openClass', { token: newToken() }, ALL],
    ['join', { code: room, name: ANA }, NONE],
    ['recover', { code, token, passphrase: 'a wrong guess' }, NONE],
    ['revokeToken', { code, token }, ALL],
    ['beginSignIn', { to: 'http://127.0.0.1/' }, NONE],
    ['finishSignIn', { flow: token, response: '' }, NONE],
    ['accountLink', { code, proof: token }, NONE],
    ['accountClasses', { proof: token }, NONE],
    ['beginLaunch', { issuer: 'forged', loginHint: '1' }, NONE],
    ['finishLaunch', { flow: token, state: '', idToken: token }, NONE],
    ['enterCourse', { code, proof: token }, NONE],
    ['signIn', { code, link: token, preview: true }, ['link', 'unansweredLink']],
    ['enterClass', { code, token }, IN],
    ['ownTerm', {}, IN],
    ['evidence', { scope: HOMEWORK_1, who: 'p1' }, OWN],
    ['evidence', { scope: HOMEWORK_1, who: 'r1' }, PROVEN],
    ['evidence', { scope: HOMEWORK_1, who: 'p2' }, NONE],
    ['evidence', { scope: HOMEWORK_1, who: 'r2' }, NONE],
    ['stuck', { on: null }, IN],
    ['puzzleProgress', { ...PUZZLE, lost: false, hinted: false }, IN],
    ['reason', { discussion: 1, text: 'Because' }, IN],
    ['follow', { stance: 'follows' }, IN],
    ['debrief', {}, IN],
    ['lead', { cursor: null }, NONE],
    ['study raise-hand', { on: true }, IN],
    ['study pose', {}, IN],
    ['study pick', { question: 'ticket-1-s1-1', option: 'a' }, IN],
    ['study skip', { question: 'ticket-1-s1-1' }, IN],
    ['study solve', PUZZLE, IN],
    ['study try', PUZZLE, IN],
    ['study vote', { discussion: 1, option: 'a' }, IN],
    ['enter', { code: room, token, session: null, have: 0 }, OWN],
    ['act', act('pause'), OWN],
    ['arrange', act('fill'), OWN],
    ['record', {}, OWN],
    ['ending', {}, OWN],
    ['answerClaim', { claim: 1, admit: true, room }, OWN],
    ['assignment', { code, ...HOMEWORK_1, as }, ALL],
    ['worksheet', { code, ...HOMEWORK_1, token }, NONE],
    ['attemptEvidence', { code, token }, NONE],
    ['offerPin', { code, token }, IN],
    ['pinStatus', { code, token, pin: '00000000' }, ALL.filter((kind) => kind !== 'signedOut' && kind !== 'stranger')],
    ['beginWorksheet', { code, ...HOMEWORK_1, as, token: sheet }, [...IN, 'unansweredLink']],
    ['worksheet', { code, ...HOMEWORK_1, token: sheet, command: { type: 'pose' } }, [...IN, 'unansweredLink']],
    ['attempt', { code, assignment: 3, as, role: 'P1', token: attempt }, [...IN, 'unansweredLink']],
    ['attemptEvidence', { code, token: attempt }, [...IN, 'unansweredLink']],
    ['pair', { code, token, pin }, ['signedOut', 'stranger']],
    ['attend', { code, name: ANA, token }, ALL],
    ['claim', { code, name: ANA, token, again: false }, ALL],
    ['namesake', { code, token }, ALL],
    ['dropName', { code, token }, ALL],
    ['study leave', {}, IN],
  ];
}

test('the table has every request that needs no instructor, and every command of a student', () => {
  const schemas = requestSchemas(PROTOCOLS);
  const labels = table({}).flatMap(([label]) => [label, label.split(' ')[0]]);
  const needsInstructor = (name) => {
    const examples = [...WELL_FORMED.filter(([one]) => one === name), ...table({}).filter(([one]) => one === name)];
    return examples.length > 0 && examples.every(([, payload]) => checkAccess(name, payload, null) !== null);
  };
  const commands = schemas.study.entries.command.options.map(({ entries }) => `study ${entries.type.literal}`);
  const all = [...Object.keys(schemas).filter((name) => !needsInstructor(name)), ...commands];
  expect(all.filter((one) => !labels.includes(one))).toEqual([]);
});

test.each(ALL)('a device of the kind %s is served what the table says, and is sent only its own', async (kind) => {
  const scene = await deviceClass();
  const { term, ask, adjust } = scene;
  await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
  const first = await term.attend(ANA);
  await term.teach({ type: 'seat', all: true });
  await term.homework(1, { as: first }, RIGHT);
  const ben = await term.homework(1, { name: 'Ben Okafor' }, RIGHT);
  await adjust('r1', 'homework_2', { understanding: 83, note: NOTE });
  const token = await DEVICES[kind]({ ...scene, first });
  const { pin } = accepted(await ask('offerPin', { token: ben }));
  const [room] = (await term.desk()).rooms;

  const device = new LiveStudent(term.origin, kind);
  const rows = table({ code: term.code, token, room, sheet: newToken(), attempt: newToken(), pin });
  let heard = '';
  for (const [label, fields, served] of rows) {
    const [name, type] = label.split(' ');
    if (name === 'pair') heard = JSON.stringify(device.received);
    const answer = await device.request(name, type ? { id: newToken(), command: { type, ...fields } } : fields);
    expect.soft(answer.code, label).not.toBe('bad-request');
    expect
      .soft(answer.ok || NOTHING_TO_DO.includes(answer.code), JSON.stringify([label, answer.code]))
      .toBe(served.includes(kind));
  }
  device.close();

  expect(heard.includes(NOTE), 'the note').toBe(PROVEN.includes(kind));
  expect(heard.includes('"understanding":100'), 'Ana’s mark').toBe(OWN.includes(kind));
  expect(heard.includes('homework-1-p1'), 'Ana’s questions').toBe(OWN.includes(kind));
  expect(heard).not.toMatch(/Ben|"001"/);
  const { marks } = accepted(await term.instructor.request('marks', { scope: HOMEWORK_1 }));
  expect(marks).toMatchObject({ p1: { understanding: 100 }, p2: { understanding: 100 } });
});
