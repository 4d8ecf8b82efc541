/** Today's code is a whole game by itself. Nothing in this server comes from `compat`. */
import { expect, test } from 'vitest';
import { InProcessServer } from '../../bench/support/in-process-server.ts';
import { SimulatedDashboard } from '../../bench/support/simulated-dashboard.ts';
import { newToken } from '../../server/system/random-ids.ts';
import { STAGES } from '../../shared/class/model/discussion.ts';
import { AGENDAS } from '../../shared/class/model/agenda.ts';
import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
import { battleSettings, storySettings } from '../../shared/engine/room/battle.ts';
import { campaignSettings } from '../../shared/engine/room/campaign.ts';
import { paxos } from '../../shared/protocols/paxos/index.ts';
import { march } from '../../shared/protocols/paxos/march/index.ts';
import { SimulatedStudent } from '../../shared/simulation/student.ts';

const protocols = [paxos, march];
const newServer = () => new InProcessServer('unplugged', undefined, { protocols });

async function pass(server, seconds, tick, isDone = () => false) {
  for (let second = 0; second < seconds && !isDone(); second += 1) {
    await tick(server.clock.now());
    server.clock.advance(1000);
    await server.settle();
  }
}

/** One person plays a seat correctly, and bots play the others. */
async function playOut(settings, seat) {
  const server = newServer();
  const line = server.connect();
  const command = (name, sent) => line.ask(name, { id: newToken(), command: sent });
  const { code, token } = await line.ask('open', { name: 'Ann', settings });
  const enter = () => line.ask('enter', { code, token, session: null, have: 0 });
  await enter();
  await command('arrange', { type: 'sit', seat });
  expect(await command('arrange', { type: 'start' })).toEqual({ ok: true });
  let now = await enter();
  let moves = 0;
  const tick = async () => {
    now = await enter();
    const { header, now: at } = now.room.game;
    const protocol = protocolIn(protocols, header);
    const view = protocol.newView(header, seat);
    for (const event of now.log.events) protocol.viewEvent(view, event);
    const move = view.ended ? null : protocol.teaching.playing.nextMove(view, at);
    if (move !== null && (await command('act', move)).ok) moves += 1;
  };
  await pass(server, 900, tick, () => now.verdict !== null);
  return { ...now, moves };
}

test('a battle is played to an agreement', async () => {
  const { verdict, moves } = await playOut(battleSettings(paxos.outline), 'P1');
  expect(moves).toBeGreaterThan(2);
  expect(verdict.verdict).toMatchObject({ violations: [], chosen: expect.arrayContaining([expect.anything()]) });
});

test.each(['one-after-another', 'crossing', 'stubborn-officer'])(
  'the scripted scene %s can be played to its verdict',
  async (story) => {
    const { verdict, moves } = await playOut(storySettings(paxos.outline, story), 'A2');
    expect(moves).toBeGreaterThan(1);
    expect(verdict.verdict.violations.map(({ rule }) => rule).includes('O4')).toBe(story === 'stubborn-officer');
  },
);

test('a night of the march is played', async () => {
  const { room, verdict, moves } = await playOut(campaignSettings(march.outline, 3), 'P1');
  expect(moves).toBeGreaterThan(2);
  expect(room.game.header.protocol).toBe('march');
  expect(march.progress(verdict.verdict).taken).toBeGreaterThan(0);
});

test('a whole meeting is held and marked, and opens again after a restart', async () => {
  const server = newServer();
  const token = newToken();
  const { code } = await server.connect().ask('openClass', { token, plan: AGENDAS[20] });
  const desk = new SimulatedDashboard(server.connect(), { code, token });
  await desk.enter();
  const teach = (command) => desk.ask('teach', { id: newToken(), command });
  const students = ['Ann', 'Bo', 'Cy', 'Di'].map((name) => {
    const options = { code, token: newToken(), name, habit: 'correct', seed: name, pace: () => [1000, 3000] };
    return new SimulatedStudent(protocols, server.connect(), options);
  });
  const wait = (seconds) => pass(server, seconds, (now) => students.forEach((one) => void one.tick(now)));
  await wait(3);
  for (const [to, { kind, minutes }] of [...AGENDAS[20].entries()].slice(1)) {
    await teach({ type: 'go', from: to - 1, to });
    if (kind !== 'discuss') await wait(minutes * 40);
    else {
      await wait(40);
      await teach({ type: 'discuss', after: 0 });
      for (const stage of STAGES.slice(1)) {
        await wait(20);
        await teach({ type: 'advance-discussion', discussion: 1, stage });
      }
    }
  }
  expect(desk.view.played.length).toBeGreaterThan(0);
  await teach({ type: 'next-meeting', from: 1 });
  await server.restart();

  const line = server.connect();
  expect((await line.ask('enterClass', { code, token })).class).not.toHaveProperty('asks');
  const { activities, marks } = await line.ask('evidence', { scope: { meeting: 1 }, who: 's1' });
  expect(new Set(activities.map(({ kind }) => kind))).toEqual(new Set(['warm-up', 'game', 'vote', 'ticket']));
  expect(marks).toMatchObject({ participation: 100, understanding: 100 });
});

test('requests and commands that only older clients send are refused', async () => {
  const line = newServer().connect();
  expect(await line.ask('sheets', {})).toMatchObject({ code: 'unknown-request' });
  const command = { type: 'next-round', rotate: true };
  expect(await line.ask('teach', { id: newToken(), command })).toMatchObject({ code: 'bad-request' });
});
