/**
 * Every request that a student may send, from each kind of browser that is or was Ana's. She has done homework 1, the
 * instructor has written her a note, and Ben has done homework too.
 */
import { expect, test } from 'vitest';
import { checkAccess } from '#server/socket/access.ts';
import { newToken } from '#server/system/random-ids.ts';
import { oneOfficer } from '#shared/protocols/paxos/lessons/ladder/one-officer.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { requestSchemas } from '#shared/wire/schemas.ts';
import { PIN } from '../../../../support/by-name.ts';
import { deviceClass, NOTE, RIGHT } from '../../../../support/device-class.ts';
import { LiveStudent } from '../../../../support/live-class.ts';
import { WELL_FORMED } from '../../../../support/hostile.ts';
import { accepted } from '../../../../support/term-class.ts';

const ANA = 'Ana García';

/** How each kind of browser comes about. `first` is the token of the one with which Ana joined. */
const BROWSERS = {
  first: ({ first }) => first,
  second: ({ term }) => term.attend(ANA),
  verified: ({ term }) => term.signIn('r1'),
  bareLink: ({ term }) => term.linkOf('r1'),
  wrongPin: async ({ join }) => {
    const token = newToken();
    await join(ANA, { token, pin: '480517' });
    return token;
  },
  signedOut: ({ ask, first }) => ask('revokeToken', { token: first }).then(() => first),
  beforeNewPin: async ({ term, ask, first }) => {
    await ask('setPin', { token: await term.attend(ANA), pin: '480517' });
    return first;
  },
  beforeVerification: ({ term, first }) => term.signIn('r1').then(() => first),
  beforeNewLink: ({ term, first }) => term.records({ type: 'replace-link', record: 'r1' }).then(() => first),
  beforeLeaving: async ({ term, first }) => {
    await term.study(first, { type: 'leave', keep: true });
    await term.attend(ANA);
    return first;
  },
  mergedAway: async ({ term }) => {
    const token = await term.attend('Annie');
    await term.records({ type: 'merge', from: 'rs3', into: 'r1' });
    return token;
  },
  stranger: () => newToken(),
};

const IN = ['first', 'second', 'verified'];
const ALL = Object.keys(BROWSERS);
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

/** The request or `study` command, its fields, and the browsers that are served. Those that change the browser come last. */
function table({ code, token, room, attempt }) {
  const act = (type) => ({ id: newToken(), command: { type } });
  return [
    ['look', { code }, ALL],
    ['open', { name: ANA }, ALL],
    ['openClass', { token: newToken() }, ALL],
    ['join', { code: room, name: ANA }, NONE],
    ['recover', { code, token, passphrase: 'a wrong guess' }, NONE],
    ['beginSignIn', { to: 'http://127.0.0.1/' }, NONE],
    ['finishSignIn', { flow: token, response: '' }, NONE],
    ['accountClasses', { proof: token }, NONE],
    ['beginLaunch', { issuer: 'forged', loginHint: '1' }, NONE],
    ['finishLaunch', { flow: token, state: '', idToken: token }, NONE],
    ['enterCourse', { code, proof: token }, NONE],
    ['signIn', { code, token, by: { kind: 'link', secret: token }, preview: true }, ['bareLink']],
    ['enterClass', { code, token }, IN],
    ['ownTerm', {}, IN],
    ['evidence', { scope: HOMEWORK_1, who: 'p1' }, IN],
    ['evidence', { scope: HOMEWORK_1, who: 'r1' }, IN],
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
    ['enter', { code: room, token, session: null, have: 0 }, IN],
    ['act', act('pause'), IN],
    ['arrange', act('fill'), IN],
    ['record', {}, IN],
    ['ending', {}, IN],
    ['answerClaim', { claim: 1, admit: true, room }, IN],
    ['claim', { code: room, name: ANA, token, again: false }, NONE],
    ['enter', { code: attempt, token, session: null, have: 0 }, IN],
    ['assignment', { code, ...HOMEWORK_1, as: token }, ALL],
    ['beginWorksheet', { code, ...HOMEWORK_1, token }, IN],
    ['worksheet', { code, ...HOMEWORK_1, token, command: { type: 'pose' } }, IN],
    ['attempt', { code, assignment: 3, role: 'P1', token }, IN],
    ['attemptEvidence', { code, token, room: attempt }, IN],
    ['attend', { code, name: ANA, token }, IN],
    ['dropName', { code, token }, IN],
    ['setPin', { code, token, pin: PIN }, IN],
    ['study leave', {}, IN],
    ['revokeToken', { code, token }, ALL],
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

test.each(ALL)('a browser of the kind %s is served what the table says, and is sent only its own', async (kind) => {
  const scene = await deviceClass();
  const { term, ask, adjust } = scene;
  await term.teach({ type: 'assign', lesson: oneOfficer.id, own: false, title: null, until: null });
  const first = await term.attend(ANA);
  await term.teach({ type: 'seat', all: true });
  await term.homework(1, { as: first }, RIGHT);
  await term.homework(1, { name: 'Ben Okafor' }, RIGHT);
  await adjust('r1', 'homework_2', { understanding: 83, note: NOTE });
  const { code: attempt } = accepted(await ask('attempt', { assignment: 3, role: 'P1', token: first }));
  const [room] = (await term.desk()).rooms;
  const token = await BROWSERS[kind]({ ...scene, first });

  const connections = [new LiveStudent(term.origin, kind)];
  const rows = table({ code: term.code, token, room, attempt });
  for (const [label, fields, served] of rows) {
    const [name, type] = label.split(' ');
    // Signing any of her browsers out closes the connections that are in her rooms.
    if (name === 'setPin') connections.unshift(new LiveStudent(term.origin, kind));
    if (type === 'leave') await connections[0].enterClass(term.code, token);
    const answer = await connections[0].request(name, type ? { id: newToken(), command: { type, ...fields } } : fields);
    expect.soft(answer.code, label).not.toBe('bad-request');
    expect
      .soft(answer.ok || NOTHING_TO_DO.includes(answer.code), JSON.stringify([label, answer.code]))
      .toBe(served.includes(kind));
  }
  for (const one of connections) one.close();

  const heard = JSON.stringify(connections.map(({ received }) => received));
  expect(heard.includes(NOTE), 'the note').toBe(kind === 'verified');
  expect(heard.includes('"understanding":100'), 'Ana’s mark').toBe(IN.includes(kind));
  expect(heard.includes('homework-1-p1'), 'Ana’s questions').toBe(IN.includes(kind));
  expect(heard).not.toMatch(/Ben|"001"/);
  const { marks } = accepted(await term.instructor.request('marks', { scope: HOMEWORK_1 }));
  expect(marks).toMatchObject({ p1: { understanding: 100 }, p2: { understanding: 100 } });
});
