/** A whole class asks to rejoin, as it does when the server's address has changed. */
import { expect, test } from 'vitest';
import { newToken } from '../../../../server/system/random-ids.ts';
import { BattleClass } from '../../../support/battle-class.ts';

/** Its students have lost their connections, and with them their tokens. */
async function strandedClass(size, prepare = async (_) => {}) {
  const live = await BattleClass.open('rejoining');
  await live.arrive(size, 'idle');
  await prepare(live);
  for (const person of live.people) live.disconnect(person);
  async function ask({ name }) {
    const line = live.server.connect();
    const token = newToken();
    const claim = (again) => line.ask('claim', { code: live.code, name, token, again });
    const first = await claim(false);
    await live.pass(1);
    const student = async () => (await line.ask('enterClass', { code: live.code, token })).class?.student ?? null;
    return { first, retry: () => claim(true), student };
  }
  const listed = () => live.desk.view.claims.map(({ claim, student }) => ({ claim, student }));
  const doubts = () => live.desk.view.claims.map(({ student, doubt }) => [student, doubt]);
  const admit = async (claims = listed()) => (await live.desk.ask('admitClaims', { claims })).admitted;
  return { live, ask, listed, doubts, admit };
}

test('one request puts thirty students back in their own records and seats', async () => {
  const { live, ask, admit } = await strandedClass(30, (one) => one.next());
  const places = live.people.map((person) => live.placeOf(person));
  const askers = [];
  for (const person of live.people) askers.push(await ask(person));
  expect(await admit()).toBe(30);
  for (const [i, { retry, student }] of askers.entries())
    expect([await retry(), await student()]).toEqual([{ ok: true, in: true }, `s${i + 1}`]);
  expect(live.people.map((person) => live.placeOf(person))).toEqual(places);
  expect(live.classroom.state.students.size).toBe(30);
});

test('admitting all skips a request that is newer than the list, mismatched, or from a student who is back', async () => {
  const { live, ask, listed, admit } = await strandedClass(5);
  const [ann, bob, cem, dan, eve] = live.people;
  const askers = [await ask(ann), await ask(bob), await ask(cem), await ask(dan)];
  const seen = listed().map((one) => (one.student === dan.student ? { ...one, student: eve.student } : one));
  askers.push(await ask(bob), await ask(eve));
  live.connect(cem);
  await live.pass(1);
  expect(await admit(seen)).toBe(1);
  expect(await Promise.all(askers.map(({ student }) => student()))).toEqual(['s1', null, null, null, null, null]);
  expect(await admit(seen)).toBe(0);
});

test('two requests for one name are a conflict, however often they are repeated, until the instructor answers', async () => {
  const { live, ask, listed, doubts, admit } = await strandedClass(1);
  const first = await ask(live.people[0]);
  const second = await ask(live.people[0]);
  expect(await first.retry()).toMatchObject({ code: 'claim-over' });
  for (let i = 0; i < 3; i += 1) await Promise.all([second.retry(), live.pass(100)]);
  expect([doubts(), await admit()]).toEqual([[['s1', 'contested']], 0]);
  await live.desk.ask('answerClaim', { claim: listed()[0].claim, admit: true });
  expect(await second.student()).toBe('s1');
});

test('admitting all skips a student who is absent from this meeting, and leaves the request to the instructor', async () => {
  const { live, ask, doubts, admit } = await strandedClass(2, async (one) => {
    await one.next();
    for (const person of one.people) one.disconnect(person);
    await one.teach({ type: 'next-meeting', from: 1 });
    one.connect(one.people[0]);
    await one.pass(2);
  });
  for (const person of live.people) await ask(person);
  expect(doubts()).toEqual([
    ['s1', undefined],
    ['s2', 'absent'],
  ]);
  expect(await admit()).toBe(1);
});

test('admitting all skips a student who has used a personal link, and admits one who never opened theirs', async () => {
  let link;
  const { live, ask, doubts, admit } = await strandedClass(2, async ({ desk, server, code }) => {
    [{ link }] = (await desk.ask('links', {})).links;
    expect(await server.connect().ask('signIn', { code, link })).toMatchObject({ ok: true });
  });
  const answers = [(await ask(live.people[0])).first, (await ask(live.people[1])).first];
  expect(answers.map(({ personal }) => personal)).toEqual([true, undefined]);
  expect([doubts()[0], await admit()]).toEqual([['s1', 'personal'], 1]);
  const back = await live.server.connect().ask('enterClass', { code: live.code, token: link });
  expect(back.class.student).toBe('s1');
});

test('a request leaves the dashboard two minutes after its last retry, and no later', async () => {
  const { live, ask, listed } = await strandedClass(1);
  const { retry } = await ask(live.people[0]);
  await live.pass(10);
  await retry();
  await live.pass(119);
  expect(listed()).toHaveLength(1);
  await live.pass(2);
  expect(listed()).toEqual([]);
});

test('admitting all skips a contested request, which the instructor can then approve by itself', async () => {
  const { live, ask, listed, admit } = await strandedClass(2);
  const [ann, bob] = live.people;
  const askers = [await ask(ann), await ask(bob), await ask(bob)];
  const [, { claim }] = listed();
  expect(await admit()).toBe(1);
  const program = live.server.connect();
  await program.ask('enterClass', { code: live.code, token: live.token });
  expect(await program.ask('answerClaim', { claim, admit: true })).toEqual({ ok: true });
  expect(await Promise.all(askers.map(({ student }) => student()))).toEqual(['s1', null, 's2']);
});
