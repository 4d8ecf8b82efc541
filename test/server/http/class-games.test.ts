/** What Past games may list and open of a class. */
import { expect, test } from 'vitest';
import { gameTitles, listGames, openGame } from '#server/http/class-games.ts';
import { newToken } from '#server/system/random-ids.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { BattleClass } from '../../support/battle-class.ts';
import { post } from '../../support/sharing.ts';
import { GAMES, playedClass } from '../../support/taught-class.ts';
import { teamClass } from '../../support/team-class.ts';

test('students get their own room’s finished games, and only their own seat during a vote', async () => {
  const live = await BattleClass.open('past', { sets: true });
  const [ada] = await live.arrive(7);
  await live.next();
  await live.play(2);
  const { code, server } = live;
  const { rooms, classes } = server.host;
  const sharing = { protocols: PROTOCOLS, store: server.store, rooms, classes, clock: { soon: setImmediate } };
  const list = async (token: string) => (await listGames({ code, token }, sharing)).games;
  const open = (token: string, { session }) => openGame({ code, token, session }, sharing);

  await live.pass(60, () => live.rooms[0].state.series === 3);
  const all = await list(live.token);
  const own = await list(ada.token);
  expect(all.map(({ session }) => session)).not.toContain(live.rooms[0].state.session);
  expect(own.map(({ meeting, roomNumber, battle }) => [meeting, roomNumber, battle])).toEqual([
    [1, 1, 1],
    [1, 1, 2],
  ]);
  const other = all.find(({ roomNumber }) => roomNumber === 2);
  expect(await open(ada.token, other)).toMatchObject({ code: 'record-closed' });
  expect(await open(ada.token, own[0])).toMatchObject({ text: expect.any(String), place: 'P1' });
  expect(await open(ada.token, live.rooms[0].state)).toMatchObject({ code: 'game-on' });

  await live.next();
  await live.pass(5);
  await live.teach({ type: 'open-moment', ask: true });
  expect(live.classroom.hidesReplays).toBe(true);
  for (const game of await list(ada.token)) expect(await open(ada.token, game)).not.toHaveProperty('text');
  expect(await open(ada.token, own[0])).toMatchObject({ log: { seat: 'P1' } });
  expect(JSON.stringify([all, await open(live.token, own[0])])).toMatch(/^(?!.*Student s).*"text"/);
});

test('a game’s summary gives the red army’s tactic, times and result; only staff get names, and a vote hides the result', async () => {
  const live = await BattleClass.open('described', { sets: true });
  const [ada] = await live.arrive(7);
  await live.next();
  await live.play(2);
  const { code, server } = live;
  const sharing = { protocols: PROTOCOLS, store: server.store, ...server.host, clock: { soon: setImmediate } };
  const first = async (token: string, describe?: string) =>
    (await listGames({ code, token, describe }, sharing)).games.find(({ roomNumber }) => roomNumber === 1);

  expect(await first(live.token)).not.toHaveProperty('about');
  const { about } = await first(live.token, 'all');
  expect(about).toMatchObject({ trick: expect.any(String), quadrant: 'sound' });
  expect(about.times).toContainEqual(expect.stringMatching(/^\d\d:00$/));
  expect(about.players).toContainEqual({ name: expect.stringMatching(/^Student s/), typed: expect.any(String) });
  expect((await first(ada.token, 'latest')).about).toEqual({ ...about, players: [] });

  await live.next();
  await live.pass(5);
  await live.teach({ type: 'open-moment', ask: true });
  expect((await first(ada.token, 'latest')).about).toMatchObject({ quadrant: null, players: [] });
});

test('a game keeps its title when an earlier one is deleted, which then has none', async () => {
  const live = await playedClass('titles', GAMES.lessons, 6, 20);
  for (const to of [2, 1, 1]) await live.teach({ type: 'go', from: live.desk.view.agenda.at, to });
  const sessions = live.desk.view.played.map(({ session }) => session);
  const titlesFor = (token: string) => gameTitles({ code: live.code, token, sessions }, live.server.host);
  const titles = [1, 2].map((gameNumber) => ({ roomNumber: 1, gameNumber }));
  expect(await titlesFor(live.people[0].token)).toEqual({ titles });
  await live.desk.ask('deleteSession', { session: sessions[0] });
  expect(await titlesFor(live.token)).toEqual({ titles: titles.with(0, null) });
  expect(await titlesFor(newToken())).toMatchObject({ code: 'bad-token' });
});

test('an assistant gets only their sections’ games, and a withdrawn key gets none', async () => {
  const { term, owner, session, invite, team } = await teamClass();
  const open = async ({ token }) => (await post(term, '/shares/game', { code: term.code, token, session })).body;
  const list = async ({ token }) => (await post(term, '/shares/games', { code: term.code, token })).body;
  await term.teach({ type: 'add-section', section: 'Wed' });
  const mon = await invite('Mo', 'assistant', ['Mon']);
  const wed = await invite('We', 'assistant', ['Wed']);
  expect([await open(mon), await open(wed)]).toMatchObject([{ ok: true }, { code: 'record-closed' }]);
  expect(await list(wed)).toMatchObject({ games: [] });
  await team({ type: 'revoke', colleague: mon.desk.you.id });
  for (const asker of [mon, { token: newToken() }])
    expect([await open(asker), await list(asker)]).toMatchObject([{ code: 'bad-token' }, { code: 'bad-token' }]);
  expect(await open(owner)).toMatchObject({ ok: true });
});

test('every browser of a student gets her games, until it is signed out', async () => {
  const { term, session, tokens } = await teamClass(undefined, { isPlayed: true });
  const laptop = await term.attend('Ada');
  async function gamesOf(token: string) {
    const { games } = (await post(term, '/shares/games', { code: term.code, token })).body;
    const { ok, place } = (await post(term, '/shares/game', { code: term.code, token, session })).body;
    return { listed: games?.map((game) => game.session), ok, place };
  }
  const own = { listed: [session], ok: true, place: 'P1' };
  await term.nextMeeting();
  await term.restart();
  for (const token of [tokens[0], laptop]) expect(await gamesOf(token)).toEqual(own);
  await term.phone.request('revokeToken', { code: term.code, token: laptop });
  expect([await gamesOf(tokens[0]), await gamesOf(laptop)]).toEqual([own, { ok: false }]);
});

test('in a game that mixes sections, an assistant gets the names of their own section only', async () => {
  const live = await BattleClass.open('mixed', { sets: true });
  await live.arrive(3);
  await live.next();
  await live.play(1);
  const { code, server, desk } = live;
  const sharing = { protocols: PROTOCOLS, store: server.store, ...server.host, clock: { soon: setImmediate } };
  const namesFor = async (token: string) =>
    (await listGames({ code, token, describe: 'all' }, sharing)).games[0].about.players.map(({ name }) => name).sort();

  for (const section of ['Mon', 'Tue']) await live.teach({ type: 'add-section', section });
  await live.teach({ type: 'move-to-section', records: ['rs1'], section: 'Mon' });
  await live.teach({ type: 'move-to-section', records: ['rs2', 'rs3'], section: 'Tue' });
  const token = newToken();
  await desk.ask('team', { command: { type: 'invite', token, name: 'Mo', role: 'assistant', sections: ['Mon'] } });

  expect(await namesFor(live.token)).toEqual(['Student s1', 'Student s2', 'Student s3']);
  expect(await namesFor(token)).toEqual(['Student s1']);
});

test('a game that ended before anybody moved isn’t listed', async () => {
  const live = await BattleClass.open('unplayed');
  await live.arrive(6, 'correct', { pace: [60_000, 60_000] });
  await live.next();
  await live.next();
  await live.pass(5);
  const { code, token, server } = live;
  const sharing = { protocols: PROTOCOLS, store: server.store, ...server.host, clock: { soon: setImmediate } };
  expect([live.desk.view.played.length, live.rooms[0].state.phase]).toEqual([1, 'over']);
  expect(await listGames({ code, token }, sharing)).toMatchObject({ games: [] });
});
