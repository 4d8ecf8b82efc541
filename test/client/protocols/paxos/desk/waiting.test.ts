/** An officer sees the replies, counts them, and may always wait. Nothing on the desk does the counting. */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { m } from '#messages';
import { Dice } from '#shared/engine/game/dice.ts';
import { nextMarchMove, DEFAULT_STRATEGY } from '#shared/protocols/paxos/march/bots.ts';
import { generalBot } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { FRIEND } from '#shared/protocols/paxos/play/patience.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import { cuedQuestion } from '#shared/learning/lessons/scene-questions.ts';
import { protocol } from '#shared/protocols/paxos/protocol.ts';
import { Night } from '../../../../support/march.ts';
import { seedsFrom } from '../../../../support/seeds.ts';
import { canTap, control, prompt, replies, settled, stamps, tap } from '../../../support/desk.ts';
import { sit } from '../../../support/march-seat.ts';
import { cleanup } from '../../../support/render.ts';
import { accept, battle, paxos, prepare, promised } from '../../../support/seated-game.ts';
import { soloLesson } from '../../../support/solo-lesson.ts';

beforeEach(() => language.choose('en'));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const LEVELS = ['guided', 'coached', 'exam'];
const againstFriend = (level = 'coached') =>
  battle('P1', { level, cunning: false, redLimits: { moves: 6, ends: 145_000 } });
const GAMES = {
  'a plain game': (level) => paxos('P1', { level }),
  'a battle': (level) => battle('P1', { level }),
  'a match': againstFriend,
};

const choices = () => [...document.querySelectorAll('.desk .stamp')].filter(({ disabled }) => !disabled);
const lookOf = (stamp) => `${stamp.className} in ${stamp.parentElement.className}`;
const row = () => document.querySelector('.desk .stamp[data-move=wait]').parentElement.outerHTML;

/** Returns whether the desk offers one of the moves that can come too soon. */
function expectFairDesk() {
  expect(prompt()).not.toMatch(/\bwait|let (them|the other)/i);
  expect(new Set(choices().map(lookOf)).size).toBeLessThanOrEqual(1);
  const mayBeEarly = choices().some(({ dataset }) => /^(propose|prove) /.test(dataset.move));
  if (mayBeEarly) expect(canTap(/^Wait/), stamps().join(' | ')).toBe(true);
  return mayBeEarly;
}

describe.each(Object.entries(GAMES))('in %s', (_, open) => {
  test.each(LEVELS)('at the %s level, Wait lies beside every early move, and no line advises it', async (level) => {
    let early = 0;
    for (const seed of seedsFrom(1, 20)) {
      const dice = new Dice(`waiting ${seed} ${level}`);
      const game = await open(level).sit();
      for (let turn = 0; turn < 25; turn += 1) {
        const seat = dice.pick(['P1', 'P1', 'P2', 'A1', 'A2', 'A3', 'A1', 'A2', 'A3']);
        const view = game.views[seat];
        const move = seat.startsWith('A') ? generalBot(view) : adviceForOfficer(view, game.now);
        if (move !== null && !view.ended) game.by(seat, move);
        if (dice.below(6) === 0) game.copy();
        game.wait(1000);
        await settled();
        early += Number(expectFairDesk());
      }
      cleanup();
    }
    expect(early).toBeGreaterThan(0);
  });

  test.each(['coached', 'exam'])(
    'at the %s level, one promise and two give the same line and stamps',
    async (level) => {
      const game = await open(level).by('P1', prepare(1)).answer('A1').sit();
      const withOne = [prompt(), row()];
      game.answer('A2');
      await settled();
      expect([prompt(), row()]).toEqual(withOne);
    },
  );
});

test('the replies are drawn as they came, with a copy after the reply that overtook it', async () => {
  const game = await battle('P1').by('P1', prepare(1)).wait().reply('A3', 'A1').sit();
  const [{ letter, copy }] = game.state.messengers.values();
  game.wait(50).by('host', { type: 'copy', letter, copy }).wait(50).wait(60_000);
  await settled();
  const senders = replies().map((words) => /general \d|any two/.exec(words)[0]);
  expect([prompt(), senders]).toEqual(['', ['general 3', 'general 1', 'general 3', 'any two']]);
});

test('the size of a majority isn’t drawn once the referee is silent', async () => {
  await promised(battle('P1', { level: 'exam' })).sit();
  expect(replies()).toEqual([expect.stringContaining('promise #1'), expect.stringContaining('promise #1')]);
});

test('Wait sends nothing, and stays down until the next letter', async () => {
  const game = await promised(battle('P1')).by('P1', accept(1, '06:00')).answer('A1').sit();
  const isDown = () => control(/^Wait/).getAttribute('aria-pressed');
  await tap(m.desk_wait_button());
  expect([isDown(), game.moves]).toEqual(['true', []]);
  game.answer('A2');
  await settled();
  expect(isDown()).toBe('false');
});

test('against a friend, Resend and Ask again count down the seconds until they work', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  const game = await againstFriend().by('P1', prepare(1)).sit();
  const delays = () => [...document.querySelectorAll('.desk .stamp:disabled small')].map((one) => one.textContent);
  async function pass(milliseconds) {
    game.now += milliseconds;
    await vi.advanceTimersByTimeAsync(250);
  }
  await pass(FRIEND.silence - 3000);
  expect(delays()).toEqual(['3 s', '3 s']);
  await pass(3000);
  expect([delays(), canTap(/^Resend/), canTap(/^Ask again/)]).toEqual([[], true, true]);
});

test.each([
  ['crossing', 'P1'],
  ['one-after-another', 'P2'],
])('in the lesson %s, Wait lies beside every proposal, and no line advises it', async (id, seat) => {
  const game = await soloLesson(id, seat);
  let early = 0;
  for (let step = 0; step < 12 && !game.view().ended; step += 1) {
    early += Number(expectFairDesk());
    const view = game.view();
    const option = cuedQuestion(protocol, view)?.key;
    const move = option === undefined ? promptedMove(view) : { type: 'choose', step: view.cue.step, option };
    if (move === null) break;
    await game.model().act(move);
    await settled();
    expectFairDesk();
    await game.wait();
  }
  expect(early).toBeGreaterThan(0);
});

describe('on the march', () => {
  beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));

  test.each(['first', 'road', 'storm', 'raids'])('Wait lies beside every early move on the night “%s”', async (id) => {
    let early = 0;
    for (const seed of seedsFrom(1, 10)) {
      const night = new Night(id, { seed: String(seed), level: LEVELS[seed % 3] });
      const { wait } = sit(night, 'P1');
      for (let turn = 0; turn < 25; turn += 1) {
        for (const seat of night.seats) {
          const move = nextMarchMove(night.views[seat], night.game.now(), DEFAULT_STRATEGY);
          if (move !== null) night.act(seat, move);
        }
        await wait(1000);
        early += Number(expectFairDesk());
      }
      cleanup();
    }
    expect(early).toBeGreaterThan(0);
  });

  test('one promise and two give the same line, stamps and open fort', async () => {
    const night = new Night('first');
    const { wait } = sit(night, 'P1');
    await tap(/^Citadel/, 'Ask with #4');
    async function deskAfterReplyOf(general) {
      night.dutifully(general);
      await wait(5000);
      return [prompt(), row(), control(/^Citadel/).outerHTML];
    }
    await wait(2000);
    const withOne = await deskAfterReplyOf('A1');
    expect(replies()).toHaveLength(2);
    expect(await deskAfterReplyOf('A2')).toEqual(withOne);
    expect(replies()).toHaveLength(3);
  });
});
