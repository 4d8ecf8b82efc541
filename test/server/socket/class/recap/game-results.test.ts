/** How each meeting's games ended, for the Meetings tab. */
import { expect, test } from 'vitest';
import { digestsStream } from '#shared/host/base/stream-names.ts';
import { assistantOf, GAMES, playedClass, recapOf } from '../../../../support/taught-class.ts';

const countsOf = ({ games }) =>
  Object.fromEntries(
    ['agreed', 'failed', 'broken'].map((kind) => [kind, games.filter(({ result }) => result === kind).length]),
  );

test('a meeting’s results come once it is over, agree with its replay, and leave out a deleted game', async () => {
  const live = await playedClass('results');
  const results = async () => (await live.desk.ask('gameResults', {})).meetings;
  expect(await results()).toEqual({});
  await live.teach({ type: 'next-meeting', from: 1 });
  const recap = await recapOf(live);
  expect(recap.games.length).toBeGreaterThan(1);
  expect(await results()).toEqual({ 1: countsOf(recap) });
  await live.desk.ask('deleteSession', { session: recap.games[0].session });
  expect(await results()).toEqual({ 1: countsOf({ games: recap.games.slice(1) }) });
});

test('without stored digests each request judges one sitting, and an assistant gets none of another section’s games', async () => {
  const live = await playedClass('unstored', GAMES.battles, 4, 60);
  await live.teach({ type: 'next-meeting', from: 1 });
  await live.teach({ type: 'set-steps', steps: live.classroom.state.taughtAgendas.get(1) });
  await live.arrive(4);
  await live.next();
  await live.pass(60);
  await live.teach({ type: 'next-meeting', from: 2 });
  await live.classroom.recaps.settled();
  for (const sitting of [1, 2]) await live.server.store.remove(digestsStream(live.code, sitting));
  await live.restart();
  const ask = async () => {
    const { meetings, partial } = await live.desk.ask('gameResults', {});
    return [Object.keys(meetings), partial];
  };
  expect([await ask(), await ask()]).toEqual([
    [['2'], true],
    [['1', '2'], undefined],
  ]);
  await live.teach({ type: 'add-section', section: 'A' });
  expect((await (await assistantOf(live, ['A'])).ask('gameResults', {})).meetings).toEqual({});
});
