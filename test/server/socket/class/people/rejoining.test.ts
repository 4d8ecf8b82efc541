/** A whole class joins again from new devices, as it does when the server's address has changed. */
import { expect, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { BattleClass } from '../../../../support/battle-class.ts';

/** Its students have lost their connections, and with them their tokens. */
async function strandedClass(size, prepare = async (_) => {}) {
  const live = await BattleClass.open('rejoining');
  await live.arrive(size, 'idle');
  await prepare(live);
  for (const person of live.people) live.disconnect(person);
  /** Joins on a new device, which stays connected. */
  async function rejoin({ name }) {
    const line = live.server.connect();
    const token = newToken();
    await line.ask('attend', { code: live.code, name, token });
    await line.ask('enterClass', { code: live.code, token });
    await live.pass(1);
    return token;
  }
  return { live, rejoin };
}

test('thirty students are back in their own records with nobody doing anything, and nothing is flagged', async () => {
  const { live, rejoin } = await strandedClass(30, (one) => one.next());
  for (const person of live.people) await rejoin(person);
  const { gradebook } = await live.desk.ask('gradebook', {});
  expect(gradebook.rows.map(({ name, aliases }) => [name, aliases.length])).toEqual(
    live.people.map(({ name }) => [name, 2]),
  );
  const { students, absent, flagged } = live.desk.view;
  expect(students.slice(-30).map(({ record, place }) => [record, place !== null])).toEqual(
    live.people.map(({ student }) => [`r${student}`, true]),
  );
  expect([absent, flagged]).toEqual([[], undefined]);
});

test('at the next meeting, each student is listed once, whether absent or present', async () => {
  const { live, rejoin } = await strandedClass(3);
  const tokens = [];
  for (const person of live.people) tokens.push(await rejoin(person));
  await live.next();
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.server.connect().ask('enterClass', { code: live.code, token: tokens[0] });
  await live.pass(1);
  const { students, absent } = live.desk.view;
  expect([students, absent].map((all) => all.map(({ record }) => record))).toEqual([['rs1'], ['rs2', 'rs3']]);
});

test.each(['before', 'during'])(
  'a student who pairs her laptop %s the battles, and leaves both devices open, has one seat',
  async (when) => {
    const live = await BattleClass.open('one seat');
    const [phone] = await live.arrive(3, 'idle');
    const laptop = { ...phone, student: 's4', token: newToken(), received: [] };
    live.people.push(laptop);
    live.connect(laptop);
    await live.pass(2);
    if (when === 'during') await live.next();
    const ask = (name, fields) => live.server.connect().ask(name, { code: live.code, ...fields });
    const { pin } = await ask('offerPin', { token: phone.token });
    expect(await ask('pair', { token: laptop.token, pin })).toMatchObject({ ok: true });
    await live.pass(2);
    if (when === 'before') await live.next();
    await live.pass(5);
    const seated = live.desk.view.students.filter(({ record, place }) => record === 'rs1' && place !== null);
    expect(seated).toHaveLength(1);
    for (const { token } of [phone, laptop])
      expect((await ask('enterClass', { token })).class).toMatchObject({ place: seated[0].place });
    const members = live.rooms.flatMap(({ state }) => [...state.members.values()]);
    expect(members.length - live.rooms.length, 'the people in the rooms, apart from their host').toBe(3);
  },
);
