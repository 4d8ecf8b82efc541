/** A real program in a room of a real server. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, connect } from 'node:net';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { playCommand } from '#server/commands/play.ts';
import { LivePlay } from '#server/programs/live-play.ts';
import { Program } from '#server/programs/program.ts';
import { actRows } from '#shared/class/marks/games/acts-spreadsheet.ts';
import { CLASS_DEFAULTS } from '../../support/class-state.ts';
import { memoryStore } from '#shared/host/base/memory-store.ts';
import { findBuiltInLesson } from '#shared/learning/lessons/built-in.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { outline as march } from '#shared/protocols/paxos/march/outline.ts';
import { campaignSettings } from '#shared/engine/room/campaign.ts';
import { eventually } from '../../support/eventually.ts';
import { LiveInstructor } from '../../support/live-class.ts';
import { LivePlayer } from '../../support/live-player.ts';
import { startServer } from '../../support/live-server.ts';
import { settingsWith } from '../../support/live-table.ts';
import { PATIENCE_MS } from '../../support/patience.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { readOutput } from '#shared/protocols/paxos/programs/lines.ts';

const ROOT = path.join(import.meta.dirname, '../../..');
const PAXOS = [process.execPath, 'test/support/programs/paxos.mjs'];
const NEVER = [600_000, 600_000];

let store;
let server;
const cleanups = [];
beforeEach(async () => {
  store = memoryStore(Date.now);
  server = await startServer({ store });
});
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
  await server.close();
});

async function hostOf(settings = settingsWith({}, { pace: NEVER }), seat = '') {
  const host = await new LivePlayer(server.origin, 'host').open(settings);
  cleanups.push(() => host.close());
  if (seat !== '') await host.sit(seat);
  return host;
}

function launch(code, seat, { traits = [], origin = server.origin, command = [...PAXOS, ...traits] } = {}) {
  const inputs = [];
  const said = [];
  const stop = new AbortController();
  const program = new Program(command, {
    readOutput,
    cwd: ROOT,
    log: console.error,
    trace: (line) => line.startsWith('←') && inputs.push(JSON.parse(line.slice(2))),
    patience: { first: PATIENCE_MS, later: PATIENCE_MS, grace: 0 },
  });
  const to = { server: new URL(origin), code, seat, name: 'Program' };
  const ended = new LivePlay(to, program, (text) => said.push(text)).run(stop.signal).then(
    () => 'stopped',
    (error) => error.message,
  );
  const quit = async () => {
    stop.abort();
    await ended;
    program.stop();
  };
  cleanups.push(quit);
  const says = (text) =>
    eventually(() => said.join('\n').includes(text), `"${text}"`).catch(() => expect(said).toContain(text));
  return { inputs, said, says, ended, quit, types: () => inputs.map(({ type }) => type) };
}

async function seated(host, seat, options) {
  const program = launch(host.code, seat, options);
  await program.says('Seated as');
  return program;
}

async function start(host) {
  const before = host.room.game?.session;
  await host.arrange({ type: 'fill' });
  expect(await host.arrange({ type: 'start' })).toEqual({ ok: true });
  await host.until(() => host.room.game !== null && host.room.game.session !== before, 'the game');
  await host.enter(true);
}

const repliesTo = (host) => host.log.filter(({ type }) => type === 'delivered').map(({ letter }) => letter);
const quickLesson = (id) => {
  const settings = lessonRoomSettings(paxos, findBuiltInLesson(PROTOCOLS, id), false);
  return { ...settings, valley: { ...settings.valley, walk: [0, 0] } };
};

describe('a game', () => {
  test('programs of both roles reach consensus, game after game, and their moves count for no person', async () => {
    const host = await hostOf();
    const [proposer, ...acceptors] = await Promise.all(['P2', 'A1', 'A2', 'A3'].map((seat) => seated(host, seat)));
    for (const games of [1, 2]) {
      await start(host);
      await host.until(
        () => new Set(host.log.flatMap((one) => (one.type === 'ordered' ? [one.army] : []))).size === 3,
        'orders',
      );
      // A majority is enough for the orders, so the third program may not have read its letter yet.
      const accepts = (program) => program.types().filter((type) => type === 'accept').length;
      await eventually(() => acceptors.every((program) => accepts(program) >= games), 'every program to read accept');
      await host.do({ type: 'end' });
      await host.until(() => host.verdict?.session === host.session, 'the verdict');
      expect(host.verdict.verdict).toMatchObject({ violations: [], battle: { outcome: 'victory', earned: true } });
      const init = {
        type: 'init',
        id: 'P2',
        acceptors: ['A1', 'A2', 'A3'],
        stored: null,
        value: '07:00',
        first: 2,
        step: 3,
      };
      expect(proposer.inputs.filter(({ type }) => type === 'init')).toEqual(Array(games).fill(init));
    }
    await proposer.says('Verdict: consensus on 07:00. The battle was a victory.\nP2 broke no rule.');
    for (const { types } of acceptors)
      expect(types()).toEqual(['init', 'prepare', 'accept', 'init', 'prepare', 'accept']);
    const rows = actRows({ header: {}, events: host.log }, []);
    expect(rows.length).toBeGreaterThan(10);
    expect(rows.filter(({ bot }) => !bot)).toEqual([]);
  });

  test('a duplicate reaches the program, and a pause holds its answer back', async () => {
    const script = [{ match: { kind: 'prepare' }, do: 'copy', after: 0 }];
    const host = await hostOf(settingsWith({ script }, { pace: NEVER }), 'P1');
    const program = await seated(host, 'A2');
    await start(host);
    await Promise.all([host.do({ type: 'prepare', to: ['A2'], n: 1 }), host.do({ type: 'pause' })]);
    await program.says('paused');
    await host.do({ type: 'resume' });
    await eventually(() => program.said.filter((line) => line.startsWith('→ promise')).length === 2, 'two answers');
    expect(program.types()).toEqual(['init', 'prepare', 'prepare']);
  });

  test('a proposer whose letters were lost gets another timeout', async () => {
    const script = [{ match: { kind: 'prepare', n: 1 }, do: 'capture' }];
    const host = await hostOf(settingsWith({ script }, { pace: NEVER }));
    const [program] = await Promise.all(['P1', 'A2', 'A3'].map((seat) => seated(host, seat)));
    await host.arrange({ type: 'speed', speed: 8 });
    await start(host);
    await program.says('Claimed that (4, 06:00) is chosen.');
  });

  test('a program whose answer the referee blocks is told which rule it broke, and plays on', async () => {
    const host = await hostOf(settingsWith({}, { level: 'guided', pace: NEVER }), 'P1');
    const program = await seated(host, 'A1', { traits: ['promise-unstored'] });
    await start(host);
    await host.do({ type: 'prepare', to: ['A1'], n: 1 });
    await program.says('The guided level blocks G2');
    await host.do({ type: 'prepare', to: ['A1'], n: 4 });
    await eventually(() => program.said.filter((line) => line === '→ no reply').length === 2, 'both to be silent');
    expect(repliesTo(host)).toEqual([]);
  });

  test('an acceptor whose state change the referee blocked is restarted with its previous stored state', async () => {
    const host = await hostOf(settingsWith({}, { level: 'guided', pace: NEVER }), 'P1');
    const program = await seated(host, 'A1', { traits: ['promises-lower'] });
    const rival = await new LivePlayer(server.origin, 'rival').join(host.code);
    cleanups.push(() => rival.close());
    await rival.sit('P2');
    await start(host);
    await host.do({ type: 'prepare', to: ['A1'], n: 4 });
    await rival.do({ type: 'prepare', to: ['A1'], n: 2 });
    await program.says('blocks G1');
    await host.do({ type: 'prepare', to: ['A1'], n: 7 });
    await host.letter('promise', 'A1', 7);
    expect(program.types()).toEqual(['init', 'prepare', 'prepare', 'init', 'prepare']);
    expect(program.inputs[3].stored).toEqual({ promised: 4, accepted: null });
  });

  test('a number that is too high is explained', async () => {
    const host = await hostOf();
    const program = await seated(host, 'P1', { traits: ['leaps'] });
    await start(host);
    await program.says('The highest you can use right now is 100.');
  });

  test('a program keeps its seat between nights, and people rotate past it', async () => {
    const host = await hostOf(campaignSettings(paxos.outline), 'P1');
    const program = await seated(host, 'A1');
    await start(host);
    await host.do({ type: 'end' });
    await start(host);
    expect(host.room.you.seat).toBe('P2');
    expect(host.room.seats.filter(({ program: is }) => is)).toMatchObject([{ seat: 'A1', bot: false }]);
    await eventually(() => program.types().filter((type) => type === 'init').length === 2, 'the second init');
  });

  test('a program that is let in during a game avoids the numbers that the bot has used', async () => {
    const script = [{ match: { kind: 'promise', n: 1 }, do: 'capture' }];
    const host = await hostOf(settingsWith({ script, ownCampAtOnce: false }, { pace: [0, 0] }));
    for (const seat of ['P2', 'P3']) {
      const idle = await new LivePlayer(server.origin, seat).join(host.code);
      cleanups.push(() => idle.close());
      await idle.sit(seat);
    }
    await start(host);
    await host.until(() => host.log.some(({ type }) => type === 'captured'), "the bot's first round");
    const program = launch(host.code, 'P1');
    await host.until(() => host.room.claims.length > 0, 'the request');
    await host.request('answerClaim', { claim: host.room.claims[0].claim, admit: true, room: host.code });
    await program.says('Claimed that (4, 06:00) is chosen.');
    expect(host.log.filter(({ type, letter }) => type === 'sent' && letter.n === 1)).toHaveLength(3);
  });
});

describe('reconnecting', () => {
  test('an answer whose acknowledgement is lost takes effect once, and missed letters arrive', async () => {
    let isArmed = false;
    const proxy = createServer((near) => {
      const far = connect(Number(new URL(server.origin).port), '127.0.0.1');
      for (const [one, other] of [
        [near, far],
        [far, near],
      ])
        one.on('error', () => undefined).on('close', () => other.destroy());
      near.pipe(far);
      far.on('data', (data) => {
        if (!isArmed || !data.includes('"answered"')) {
          near.write(data);
          return;
        }
        isArmed = false;
        near.destroy();
      });
    });
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    cleanups.push(() => void proxy.close());
    const host = await hostOf(undefined, 'P1');
    const program = await seated(host, 'A2', { origin: `http://127.0.0.1:${proxy.address().port}` });
    await start(host);
    isArmed = true;
    await host.do({ type: 'prepare', to: ['A2'], n: 1 });
    await program.says('The connection was lost');
    await host.do({ type: 'prepare', to: ['A2'], n: 4 });
    await host.letter('promise', 'A2', 4);
    expect(repliesTo(host).map(({ n }) => n)).toEqual([1, 4]);
    expect(program.types()).toEqual(['init', 'prepare', 'prepare']);
  });

  test('the program plays on after the server restarts', async () => {
    const host = await hostOf(undefined, 'P1');
    const program = await seated(host, 'A2');
    await start(host);
    await host.do({ type: 'prepare', to: ['A2'], n: 4 });
    await host.letter('promise', 'A2', 4);
    await server.close();
    server = await startServer({ store, port: Number(new URL(server.origin).port) });
    const back = Object.assign(new LivePlayer(server.origin, 'back'), { code: host.code, token: host.token });
    cleanups.push(() => back.close());
    await back.enter();
    await back.do({ type: 'prepare', to: ['A2'], n: 1 });
    await back.letter('reject', 'A2', 1);
    expect(program.types()).toEqual(['init', 'prepare', 'prepare']);
    expect(back.room.seats.find(({ seat }) => seat === 'A2').program).toBe(true);
  });
});

test('a proposer crashed by a raid waits until it recovers, and then starts again with a higher number', async () => {
  const host = await hostOf();
  const program = await seated(host, 'P1');
  await start(host);
  const numbers = () => host.log.flatMap(({ type, letter }) => (type === 'sent' ? [letter.n] : []));
  await host.until(() => numbers().includes(1), 'the first prepare');
  await host.do({ type: 'raid', seat: 'P1' });
  await program.says('has been raided');
  expect(program.types()).toEqual(['init', 'timeout']);
  await host.do({ type: 'recover', seat: 'P1' });
  await host.until(() => numbers().includes(4), 'a higher number');
  expect(program.types()).toEqual(['init', 'timeout', 'init', 'timeout']);
});

test('a program leaves a room that changes to another protocol, and cannot join one', async () => {
  const host = await hostOf();
  const program = await seated(host, 'A1');
  await host.arrange({ type: 'settle', settings: settingsWith({}, { protocol: 'two-phase-commit' }) });
  expect(await program.ended).toContain('programs play only Paxos');
  expect(await launch(host.code, 'A2').ended).toContain('programs play only Paxos');
});

test('a program can’t sit in a march and is told to ask for One battle, in which it can', async () => {
  const host = await hostOf(campaignSettings(march));
  expect(await launch(host.code, 'A1').ended).toContain('"One battle"');
  await host.arrange({ type: 'settle', settings: settingsWith() });
  const program = await seated(host, 'A1');
  await host.arrange({ type: 'settle', settings: campaignSettings(march) });
  expect(await program.ended).toContain('"One battle"');
});

describe('lessons', () => {
  test('a program crashed by a raid restarts with what it stored', async () => {
    const steps = [
      { do: 'prepare', by: 'P1' },
      { do: 'raid', on: 'A1' },
      { do: 'recover', on: 'A1' },
      { do: 'accept', by: 'P1' },
    ];
    const host = await hostOf(settingsWith({}, { scene: { officers: ['P1'], steps } }));
    const program = await seated(host, 'A1');
    await start(host);
    await program.says('A1 broke no rule');
    expect(program.types()).toEqual(['init', 'prepare', 'init', 'accept']);
    expect(program.inputs[2].stored).toEqual({ promised: 1, accepted: null });
  });

  test.each([
    ['one-general', 'A2'],
    ['lost-notebook', 'A2'],
    ['retry', 'P1'],
  ])('a program plays the lesson %s to its end from seat %s', async (id, seat) => {
    const host = await hostOf(quickLesson(id));
    const program = await seated(host, seat);
    await start(host);
    await program.says(`${seat} broke no rule`);
  });

  test.each([
    ['two-armies', 'only announcements'],
    ['duel', 'continue an old round'],
  ])('a program refuses the lesson %s, and says why', async (id, reason) => {
    const host = await hostOf(quickLesson(id));
    const program = await seated(host, 'P1');
    await start(host);
    expect(await program.ended).toContain(reason);
  });
});

describe('errors', () => {
  test.each([
    [['ftp://x', 'K7Q4MX', 'A1', '--', 'x'], "not a server's address"],
    [['localhost:3000', 'K7', 'A1', '--', 'x'], 'not a room code'],
    [['localhost:3000', 'K7Q4MX', 'B1', '--', 'x'], 'not a seat'],
    [['localhost:3000', 'K7Q4MX', '--', 'python3', 'x'], 'a seat before'],
    [['localhost:3000', 'K7Q4MX', 'a1'], 'Name your program'],
  ])('the arguments %j are refused with an explanation', async (args, message) => {
    const operands = args.filter((arg) => arg !== '--');
    await expect(playCommand.run({}, operands, { args, cwd: ROOT })).rejects.toThrow(message);
  });

  test('explains a wrong code, an unknown or taken seat, a class code, a missing program and a stopped server', async () => {
    const host = await hostOf(undefined, 'P1');
    const instructor = new LiveInstructor(server.origin, 'instructor');
    cleanups.push(() => instructor.close());
    expect(await launch('AAAAAA', 'A1').ended).toContain('There is no room AAAAAA');
    expect(await launch(host.code, 'A4').ended).toContain('Its seats are A1 to A3');
    expect(await launch(host.code, 'P1').ended).toContain('Seat P1 is taken');
    expect(await launch(await instructor.openClass(CLASS_DEFAULTS), 'A1').ended).toContain('belongs to a class');
    expect(await launch(host.code, 'A1', { command: ['no-such-program'] }).ended).toContain('no such program');
    await host.enter();
    expect([host.room.watchers, host.room.seats.filter(({ member }) => member !== null).length]).toEqual([[], 1]);
    const other = await startServer();
    await other.close();
    expect(await launch(host.code, 'A1', { origin: other.origin }).ended).toContain("Can't reach");
  });

  test('a removed program is told so', async () => {
    const host = await hostOf();
    const program = await seated(host, 'A1');
    await host.arrange({ type: 'remove', member: 'm2' });
    expect(await program.ended).toContain('removed');
  });

  test('the command takes a link to the room, and Ctrl+C frees the seat', async () => {
    const host = await hostOf();
    const args = [`${server.origin}/room/${host.code}`, host.code.toLowerCase(), 'a1', '--name', 'Ada', '--', ...PAXOS];
    const command = spawn(process.execPath, ['tools/run.mjs', 'tools/npm-script.ts', 'play', ...args], {
      cwd: ROOT,
      stdio: 'ignore',
    });
    cleanups.push(() => void command.kill());
    await host.until(() => host.room.seats.some(({ name, program }) => name === 'Ada' && program), 'the program');
    command.kill('SIGINT');
    expect(await once(command, 'exit')).toEqual([0, null]);
    await host.until(() => host.room.seats.every(({ member }) => member === null), 'the seat to be free');
  });
});
