/** A scene on a real server: it goes on through restarts, pauses and changes of players, and can be forked. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import type { Store } from '#shared/host/base/store.ts';
import { lostNotebook } from '#shared/protocols/paxos/lessons/ladder/lost-notebook.ts';
import { accept, announce, ask, prepare } from '#shared/protocols/paxos/lessons/ladder/notation.ts';
import { retryLesson } from '#shared/protocols/paxos/lessons/ladder/retry.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import type { Seat } from '#shared/engine/game/seats.ts';
import type { RoomSettings } from '#shared/engine/room/settings.ts';
import { fakeClock, type FakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { openFork } from '../../support/forking.ts';
import { instructorAt, ONE_GAME, studentsAt } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { endAndRead } from '../../support/live-record.ts';
import { allHeard, comeBack } from '../../support/live-return.ts';
import { startServer, type LiveServer } from '../../support/live-server.ts';
import { settingsWith } from '../../support/live-table.ts';
import { passTime } from '../../support/pass-time.ts';
import { redacted } from '../../support/redacted.ts';
import { lessonHeader, modelMove, sceneHeader, SceneTable } from '../../support/scene-table.ts';
import { scriptLesson } from '../../support/script-lesson.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const ALL = ['A1', 'A2', 'A3'] as const;
const RETRY = lessonRoomSettings(paxos, retryLesson, false);
const WON = { outcome: 'consensus', violations: [], battle: { outcome: 'victory', value: '06:00' } };

let store: Store;
let clock: FakeClock;
let server: LiveServer;
const open: LivePlayer[] = [];

beforeEach(async () => {
  store = memoryStore(Date.now);
  clock = fakeClock();
  server = await startServer({ store, clock });
});
afterEach(async () => {
  for (const player of open.splice(0)) player.close();
  await server.close();
});

function closedLater(player: LivePlayer): LivePlayer {
  open.push(player);
  return player;
}

async function alone(seat: Seat, settings: RoomSettings): Promise<LivePlayer> {
  const player = closedLater(new LivePlayer(server.origin, 'Ada'));
  await player.open(settings);
  for (const command of [{ type: 'sit', seat }, { type: 'fill' }, { type: 'start' }] as const) {
    expect(await player.arrange(command)).toMatchObject({ ok: true });
  }
  await player.until(() => player.room?.phase === 'playing', 'the game');
  await player.enter(true);
  return player;
}

/** The players do what is asked of them, and a second passes whenever nothing is. */
async function follow(players: readonly LivePlayer[], stop: () => boolean): Promise<void> {
  for (let turns = 0; !stop(); turns += 1) {
    if (turns > 100) throw new Error('the scene is stuck');
    const player = players.find(({ view }) => modelMove(view) !== null);
    const move = player === undefined ? null : modelMove(player.view);
    await (move === null ? passTime(clock, 1000, players) : player?.do(move));
    await allHeard(...players);
  }
}

/** Plays until the scene ends the game, and returns the verdict. */
async function finish(player: LivePlayer, ...others: readonly LivePlayer[]) {
  await follow([player, ...others], () => player.view.ended);
  await player.until(() => player.verdict !== null, 'the verdict');
  return player.verdict?.verdict;
}

describe('the ending of a scene', () => {
  const toQuestion = (player: LivePlayer) => follow([player], () => player.view.cue?.task === 'ask');
  const WINNING = [prepare('P1'), accept('P1'), announce('P1')];
  const playing = (...steps) => alone('P1', settingsWith({}, { scene: { officers: ['P1'], steps } }));

  test('can be fetched before the closing questions, and equals the verdict that follows them', async () => {
    const player = await playing(...WINNING, ask('majorities'), ask('chosen'));
    expect(await player.request('ending', {})).toMatchObject({ code: 'game-on' });
    await toQuestion(player);
    const ending = await player.request('ending', {});
    expect([player.view.ended, player.verdict]).toEqual([false, null]);
    expect(ending).toMatchObject({ verdict: WON, text: expect.stringContaining('"ended"') });
    expect(await finish(player)).toEqual(ending.verdict);
  });

  test.each([
    ['a move is still to come', [prepare('P1'), ask('majorities'), accept('P1')]],
    ['it would give an answer away', [...WINNING, ask('majorities'), ask('is-chosen')]],
  ])('is kept back while %s', async (_, steps) => {
    const player = await playing(...steps);
    await toQuestion(player);
    expect(await player.request('ending', {})).toMatchObject({ code: 'game-on' });
  });

  test('is told only to the player who is asked, and without a record that the host has yet to release', async () => {
    const [host, guest] = ['Ada', 'Ben'].map((name) => closedLater(new LivePlayer(server.origin, name)));
    await host.open(settingsWith({}, { scene: { officers: ['P1'], steps: [...WINNING, ask('majorities')] } }));
    await guest.join(host.code);
    await guest.arrange({ type: 'sit', seat: 'P1' });
    for (const type of ['fill', 'start']) await host.arrange({ type });
    await guest.until(() => guest.room?.phase === 'playing', 'the game');
    await guest.enter(true);
    await toQuestion(guest);
    expect(await host.request('ending', {})).toMatchObject({ code: 'game-on' });
    expect(await guest.request('ending', {})).toMatchObject({ verdict: WON, text: null });
  });
});

describe('a scripted scene can still be finished', () => {
  test('after a restart with letters under way, and after another at a question', async () => {
    const restart = async (player: LivePlayer, name: string): Promise<LivePlayer> => {
      await server.close();
      server = await startServer({ store, clock });
      return closedLater(await comeBack(server.origin, player, name));
    };
    const first = await alone('P1', RETRY);
    await first.do({ type: 'prepare', to: ALL, n: 2 });
    const second = await restart(first, 'Ada again');
    await follow([second], () => second.view.cue?.task === 'ask');
    const third = await restart(second, 'Ada once more');
    expect(third.view.cue).toEqual(second.view.cue);
    expect(await finish(third)).toMatchObject(WON);
    expect(third.log).toEqual(redacted(await endAndRead(third), { role: 'player', seat: 'P1' }));
  });

  test('after a restart while the player’s seat is crashed', async () => {
    const steps = [prepare('P1'), { do: 'raid', on: 'P1' }, ask('chosen'), { do: 'recover', on: 'P1' }] as const;
    const scene = { officers: ['P1'], steps: [...steps, accept('P1'), announce('P1')] } as const;
    const player = await alone('P1', settingsWith({}, { scene }));
    await follow([player], () => player.view.down);
    await server.close();
    server = await startServer({ store, clock });
    const again = closedLater(await comeBack(server.origin, player, 'Ada again'));
    expect(await again.act({ type: 'prepare', to: ALL, n: 2 })).toMatchObject({ code: 'seat-down' });
    expect(await finish(again)).toMatchObject({ ...WON, chosen: [{ n: 2 }] });
  });

  test('after a pause, during which nothing happens', async () => {
    const player = await alone('P1', RETRY);
    await player.do({ type: 'prepare', to: ALL, n: 2 });
    await player.do({ type: 'pause' });
    await passTime(clock, 60_000, [player], 20_000);
    expect(player.log.at(-1)?.type).toBe('paused');
    await player.do({ type: 'resume' });
    expect(await finish(player)).toMatchObject(WON);
  });

  test('when a bot takes over from the person whose turn it is', async () => {
    const player = await alone('P1', RETRY);
    expect(player.view.cue).toMatchObject({ task: 'prepare' });
    expect(await player.arrange({ type: 'bot', seat: 'P1', on: true })).toEqual({ ok: true });
    await passTime(clock, 20_000, [player], 5000);
    await player.until(() => player.verdict !== null, 'the verdict');
    expect(player.verdict?.verdict).toMatchObject(WON);
  });

  test('when a latecomer takes over from a bot', async () => {
    const player = await alone('P1', RETRY);
    const late = closedLater(await new LivePlayer(server.origin, 'Bob').joinLate(player));
    await late.sit('A1');
    await late.enter(true);
    expect(late.view.notebook).toEqual({ promised: 1, accepted: { n: 1, value: '06:00' } });
    await player.do({ type: 'prepare', to: ALL, n: 2 });
    await passTime(clock, 30_000, [player, late], 10_000);
    expect(promptedMove(late.view)).toMatchObject({ type: 'answer' });
    expect(await finish(player, late)).toMatchObject(WON);
  });

  test('after its class has paused the games', async () => {
    // The dashboard is updated on a timer, so this server needs the real clock.
    await server.close();
    server = await startServer();
    const room = settingsWith({}, { scene: retryLesson.scene });
    const instructor = instructorAt(server);
    open.push(instructor);
    const [student = expect.fail()] = await studentsAt(server, await instructor.openClass(), 1);
    open.push(student);
    await instructor.rule({ type: 'settle', settings: { leftovers: 'bots', room } });
    await instructor.rule({ type: 'set-steps', steps: ONE_GAME });
    await instructor.go(1);
    await student.enterRoom();
    await student.until(() => student.room?.phase === 'playing', 'the game');
    await student.enter(true);
    await instructor.go(0);
    await student.until(() => student.room?.frozen === true, 'the pause');
    expect(await student.act({ type: 'prepare', to: ALL, n: 2 })).toMatchObject({ code: 'paused' });
    await instructor.go(1);
    await student.until(() => student.room?.frozen === false, 'the game to resume');
    expect(await finish(student)).toMatchObject(WON);
  });
});

describe('a fork of a scene is an ordinary game', () => {
  const forkOf = async ({ play }: SceneTable, seat: Seat | null): Promise<LivePlayer> => {
    const text = [play.header, ...play.events].map((line) => JSON.stringify(line)).join('\n');
    const host = closedLater(await openFork(server, text, seat));
    await host.do({ type: 'resume' });
    return host;
  };

  test('letters that the script held back arrive, and the crashed seat recovers and plays on', async () => {
    const held = { ...prepare('P1'), letters: [{ match: { kind: 'promise' }, do: 'hold' }] } as const;
    const scene = { officers: ['P1'], steps: [held, { do: 'raid', on: 'P1' }, ask('chosen')] } as const;
    const host = await forkOf(new SceneTable(sceneHeader(scene), 'P1').followToQuestion(), 'P1');
    await passTime(clock, 1000, [host]);
    expect(host.view).toMatchObject({ down: false, cue: null });
    expect(host.view.proposer.promises.get(1)?.size).toBe(3);
    await host.do({ type: 'accept', to: ALL, n: 1, value: '06:00' });
    await passTime(clock, 10_000, [host]);
    await host.letter('accepted', 'A2', 1);
    expect((await endAndRead(host)).header).not.toHaveProperty('scene');
  });

  test('violations caused by a notebook that the script erased are still not blamed on the player', async () => {
    const table = new SceneTable(lessonHeader(lostNotebook), 'A2');
    const host = await forkOf(
      table.follow(() => table.view.mishap === 'rain'),
      null,
    );
    await passTime(clock, 10_000, [host]);
    await endAndRead(host);
    await host.until(() => host.verdict !== null, 'the verdict');
    expect(host.verdict?.verdict.violations.filter(({ by }) => by === 'A2')).toMatchObject([
      { rule: 'G10', world: true },
      { rule: 'G4', world: true },
    ]);
  });
});

test('a room plays a lesson of format version 1, with no events but those of its letters', async () => {
  const player = await alone('P2', lessonRoomSettings(paxos, scriptLesson('one-after-another'), false));
  await passTime(clock, 60_000, [player], 2000);
  expect(player.room?.you.part).toMatchObject({ done: 0, due: true });
  await player.do({ type: 'prepare', to: ALL, n: 2 });
  await passTime(clock, 20_000, [player], 2000);
  expect(player.view.knowledge.known.has('06:00')).toBe(true);
  expect(new Set(player.log.map(({ type }) => type))).toEqual(new Set(['sent', 'delivered']));
});
