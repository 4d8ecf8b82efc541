/** Colleagues' links over time, the authors of changes to marks, and deleting a class. */
import { expect, onTestFinished, test } from 'vitest';
import { newToken } from '#server/system/random-ids.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { startServer } from '../../../../support/live-server.ts';
import { teamClass } from '../../../../support/team-class.ts';
import { accepted, DAY } from '../../../../support/term-class.ts';

const dismissals = ({ received }) =>
  received.filter(({ name }) => name.startsWith('out')).map(({ name, data }) => `${name} ${data}`);
const enter = (one, code) => one.request('enter', { code, token: one.token, session: null, have: 0 });

test('revoking a link closes its class and rooms at once and for good, and disturbs nobody else', async () => {
  const { term, owner, room, invite, team, connect } = await teamClass();
  const tam = await invite('Tam', 'assistant');
  const uma = await invite('Uma', 'assistant');
  await team({ type: 'revoke', colleague: 't1' });
  expect(await enter(tam, room)).toMatchObject({ code: 'bad-token' });
  expect(dismissals(tam)).toEqual(['outOfClass removed', 'out removed']);
  for (const one of [owner, uma]) {
    accepted(await one.request('record', { room }));
    expect(dismissals(one)).toEqual([]);
  }
  // A late retry of the invitation doesn't bring the link back.
  await team({ type: 'invite', token: tam.token, name: 'Tam', role: 'assistant', sections: null });
  await term.restart();
  expect((await connect(tam.token)).class).toBeNull();
  expect((await connect(uma.token)).desk.team).toMatchObject([{ name: 'Tam', revoked: true }, { name: 'Uma' }]);
});

test('limiting an assistant to another section closes the rooms that they have open', async () => {
  const { room, invite, team } = await teamClass();
  const tam = await invite('Tam', 'assistant');
  await team({ type: 'change', colleague: 't1', name: 'Tam', role: 'assistant', sections: ['Wed'] });
  expect(await tam.request('record', { room })).toMatchObject({ code: 'not-entered' });
  await tam.until(() => tam.desk.otherSection === true, 'the narrower view');
  expect(tam.desk).toMatchObject({ students: [], roster: [], rooms: [], played: [] });
});

test('colleagues keep their links when the owner replaces theirs', async () => {
  const { owner, room, invite, connect } = await teamClass();
  const { token } = await invite('Tam', 'assistant');
  accepted(await owner.request('relink', { token: newToken() }));
  expect(await enter(await connect(token), room)).toMatchObject({ room: { you: { host: true } } });
});

test.each(['revocation', 'deletion'])(
  'a colleague who is connected to another server is signed out after a %s',
  async (what) => {
    const { term, owner, room, invite, team, connect } = await teamClass();
    const { token } = await invite('Tam', 'assistant');
    const other = await startServer({
      store: { ...term.store, close: async () => {} },
      wallTime: () => term.now,
      shared: true,
    });
    onTestFinished(() => other.close());
    const tam = await connect(token, other.origin);
    accepted(
      await (what === 'deletion'
        ? owner.request('deleteClass', { code: term.code })
        : team({ type: 'revoke', colleague: 't1' })),
    );
    await tam.until(() => dismissals(tam).length > 0, 'being dismissed');
    const again = await connect(token, other.origin);
    expect(again.class).toBeNull();
    expect(await enter(again, room)).toMatchObject({ code: 'bad-token' });
  },
);

test('an assistant cannot host an attempt at homework', async () => {
  const { term, tokens, invite } = await teamClass();
  await term.teach({ type: 'assign', lesson: crossingLesson.id, own: false, title: null, until: null });
  const attempt = { code: term.code, assignment: 2, token: tokens[0], role: crossingLesson.seats[0] };
  const { code } = accepted(await term.phone.request('attempt', attempt));
  expect(await enter(await invite('Tam', 'marker'), code)).toMatchObject({ code: 'bad-token' });
  accepted(await enter(await invite('Uma', 'co-instructor'), code));
});

test('over HTTP, a colleague can share only the games that they may see', async () => {
  const { term, room, session, invite, team } = await teamClass();
  const own = await invite('Tam', 'assistant', ['Mon']);
  const other = await invite('Uma', 'assistant', ['Wed']);
  const share = async ({ token }, code) => {
    const body = JSON.stringify({ code, token, session, seat: null, days: 7 });
    const headers = { 'content-type': 'application/json' };
    return (await fetch(`${term.origin}/shares`, { method: 'POST', headers, body })).status;
  };
  for (const code of [term.code, room]) expect([await share(own, code), await share(other, code)]).toEqual([200, 403]);
  await team({ type: 'revoke', colleague: 't1' });
  for (const code of [term.code, room]) expect(await share(own, code)).toBe(403);
});

test('a bad invitation is refused, and adds nobody', async () => {
  const { term, owner, tokens, invite, team } = await teamClass();
  await invite('Tam', 'assistant');
  for (const [fields, code] of [
    [{ name: ' ' }, 'bad-name'],
    [{ name: 'tam' }, 'colleague-exists'],
    [{ role: 'owner' }, 'bad-request'],
    [{ role: 'co-instructor', sections: ['Mon'] }, 'bad-request'],
    [{ token: owner.token }, 'bad-request'],
    [{ token: tokens[0] }, 'bad-request'],
  ]) {
    const command = { type: 'invite', token: newToken(), name: 'Uma', role: 'marker', sections: null, ...fields };
    expect(await team(command)).toMatchObject({ code });
  }
  expect((await term.desk()).team).toHaveLength(1);
});

test('a colleague’s name is not in the class log, does not block a student of the same name, and can be deleted', async () => {
  const { term, invite, team } = await teamClass();
  await invite('Tamsin', 'assistant');
  expect((await term.enter(await term.attend('Tamsin'))).name).toBe('Tamsin');
  expect(JSON.stringify(await term.store.read(`class/${term.code}`))).not.toContain('Tamsin');
  await team({ type: 'forget', colleague: 't1' });
  expect((await term.store.names(`class/${term.code}`)).has('t1')).toBe(false);
});

test('each change to a mark keeps its author and time, even after it is undone', async () => {
  const { term, invite } = await teamClass();
  const tam = await invite('Tam', 'marker');
  const at = term.now;
  const adjust = (adjustment) => ({ type: 'adjust', record: 'r1', columns: ['homework_1'], adjustment });
  for (let tries = 0; tries < 2; tries += 1)
    await tam.request('records', { command: adjust({ understanding: 80, note: 'Ill' }) });
  term.now += DAY;
  await term.records(adjust({}));
  await term.records({ type: 'restart', record: 'r1', assignment: 1 });
  await term.attend('Addy');
  await term.records({ type: 'merge', from: await term.recordOf('Addy'), into: 'r1' });
  await term.restart();
  expect((await term.instructor.request('markHistory', { record: 'r1', column: 'homework_1' })).changes).toEqual([
    { by: 't1', at, understanding: 80, note: true },
    { by: 'owner', at: at + DAY, understanding: null, note: null },
    { by: 'owner', at: at + DAY, action: 'restart' },
    { by: 'owner', at: at + DAY, action: 'merge' },
  ]);
});

test('deleting a class needs its code, dismisses everyone, and leaves only other classes in the store', async () => {
  const { term, owner, room, invite } = await teamClass();
  const tam = await invite('Tam', 'assistant');
  await term.nextMeeting();
  await term.attend('Late');
  await term.teach({ type: 'seat', all: true });
  await owner.begin((await term.desk()).rooms[0]);
  const { code: other } = await term.phone.request('openClass', { token: newToken() });
  expect(await owner.request('deleteClass', { code: other })).toMatchObject({ code: 'bad-request' });
  accepted(await owner.request('deleteClass', { code: term.code }));
  expect(await tam.enterClass(tam.token)).toMatchObject({ code: 'bad-token' });
  expect(dismissals(tam)).toContain('outOfClass removed');
  expect(await term.store.idleSince(Number.MAX_SAFE_INTEGER)).toEqual([`class/${other}`]);
  for (const stream of [`room/${room}`, ...['class', 'roster', 'snapshot'].map((kind) => `${kind}/${term.code}`)])
    expect((await term.store.names(stream)).size, stream).toBe(0);
  expect(term.logged).toEqual([]);
});
