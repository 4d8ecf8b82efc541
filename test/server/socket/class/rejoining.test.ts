/** A whole class joins again from new devices, as it does when the server's address has changed. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { BattleClass } from '../../../support/battle-class.ts';

/** Its students have lost their connections, and with them their tokens. */
async function strandedClass(size, prepare = async (_) => {}) {
  const live = await BattleClass.open('rejoining');
  await live.arrive(size, 'idle');
  await prepare(live);
  for (const person of live.people) live.disconnect(person);
  /** Returns a function that fetches the new device's view. */
  async function rejoin({ name }) {
    const line = live.server.connect();
    const token = newToken();
    await line.ask('attend', { code: live.code, name, token });
    await live.pass(1);
    return async () => (await line.ask('enterClass', { code: live.code, token })).class;
  }
  const listed = () => live.desk.view.claims.map(({ claim, student }) => ({ claim, student }));
  const doubts = () => live.desk.view.claims.map(({ student, doubt }) => [student, doubt]);
  async function admit(claims = listed()) {
    const { admitted } = await live.desk.ask('admitClaims', { claims });
    await live.pass(1);
    return admitted;
  }
  return { live, rejoin, listed, doubts, admit };
}

test('one request puts thirty students back in their own records, under their own names, and lists each once', async () => {
  const { live, rejoin, admit } = await strandedClass(30, (one) => one.next());
  const views = [];
  for (const person of live.people) views.push(await rejoin(person));
  expect(await admit()).toBe(30);
  for (const [i, view] of views.entries()) {
    const { name, provisional, proven } = await view();
    expect([name, provisional, proven]).toEqual([live.people[i].name, undefined, undefined]);
  }
  const { students, absent, claims } = live.desk.view;
  expect(students.map(({ record }) => record)).toEqual(live.people.map(({ student }) => `r${student}`));
  expect([absent, claims]).toEqual([[], []]);
});

test('admitting all skips a claim that is newer than the list, mismatched, contested, or for a student who is back', async () => {
  const { live, rejoin, listed, doubts, admit } = await strandedClass(5);
  const [ann, bob, cem, dan, eve] = live.people;
  for (const person of [ann, bob, cem, dan]) await rejoin(person);
  const seen = listed().map((one) => (one.student === dan.student ? { ...one, student: eve.student } : one));
  for (const person of [bob, eve]) await rejoin(person);
  live.connect(cem);
  await live.pass(1);
  expect(await admit(seen)).toBe(1);
  expect(doubts()).toEqual([
    ['s2', 'contested'],
    ['s3', 'connected'],
    ['s4', undefined],
    ['s2', 'contested'],
    ['s5', undefined],
  ]);
  expect(await admit(seen)).toBe(0);
});

test('admitting all skips a student who has used a personal link, and admits one who never opened theirs', async () => {
  const { live, rejoin, doubts, admit } = await strandedClass(2, async ({ desk, server, code }) => {
    const [{ link }] = (await desk.ask('links', {})).links;
    await server.connect().ask('signIn', { code, link, mine: true });
  });
  for (const person of live.people) await rejoin(person);
  expect([await admit(), doubts()]).toEqual([1, [['s1', 'personal']]]);
});
