import { expect, test } from 'vitest';
import { Bot } from '#shared/host/room/bot.ts';
import { newProgressBySeat } from '#shared/protocols/paxos/lessons/scripts/script-progress.ts';
import { playerHeader } from '#shared/protocols/paxos/play/header.ts';
import type { LessonScript } from '#shared/protocols/paxos/lessons/scripts/script.ts';
import { gameHeader } from '#shared/engine/room/settings.ts';
import { newView, viewEvent } from '#shared/protocols/paxos/play/view.ts';
import { botPolicy } from '#shared/protocols/paxos/room/bot-policy.ts';
import { fakeClock } from '../../../tools/bench/support/fake-clock.ts';
import { settingsWith } from '../../support/live-table.ts';
import { scriptPolicy } from '#shared/protocols/paxos/room/scripted-lessons.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

/** When officer 1 writes, nobody ever answering: in the first seconds of game time, or minutes among people. */
function writingTimes(stage: LessonScript, used: number[] = [], company = false): readonly number[] {
  const settings = settingsWith({}, { stage, pace: [0, 0] });
  const clock = fakeClock();
  const times: number[] = [];
  let now = 0;
  const view = newView(playerHeader(gameHeader(paxos.outline, settings, 'game', 'seed'), 'P1'), 'P1');
  const table = { settings, people: () => (company ? (['P2', 'A1'] as const) : []), soloView: () => null };
  const part = newProgressBySeat(stage).get('P1');
  const bot = new Bot({
    view,
    policy: part === undefined ? botPolicy(view, table) : scriptPolicy(view, table, part),
    pace: settings.pace,
    after: (milliseconds, ring) => clock.after(milliseconds, ring),
    chance: () => 0,
    now: () => now,
    running: () => true,
    act: (command) => {
      if (command.type !== 'prepare') return false;
      times.push(now);
      used.push(command.n);
      viewEvent(view, {
        at: now,
        type: 'sent',
        letter: { id: `l${now}`, from: 'P1', to: 'A1', kind: 'prepare', n: command.n },
      });
      return true;
    },
  });
  for (; now <= (company ? 150_000 : 3000); now += 100) {
    bot.wake();
    clock.advance(0);
  }
  bot.stop();
  return times;
}

test('a bot waits at least a second between retries, even if an older game’s script sets its patience to 0', () => {
  expect(writingTimes({ P1: { patience: 0 } })).toEqual([0, 1000, 2000, 3000]);
});

test('a scripted bot retries at the interval that its script sets, with proposal numbers above those already used', () => {
  const used: number[] = [];
  expect(writingTimes({ P1: { patience: 1500, used: 7 } }, used)).toEqual([0, 1500, 3000]);
  expect(used).toEqual([10, 13, 16]);
});

test('an unscripted bot waits a minute for people to answer before it retries', () => {
  expect(writingTimes({}, [], true)).toEqual([0, 60_000, 120_000]);
});
