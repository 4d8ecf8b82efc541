/** A seat on the march says only what is true, and offers only what can be done. */
import { cleanup, screen } from '../../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ScriptedNight } from '../../../../shared/protocols/paxos/march/scripted-night.ts';
import { Night } from '../../../../support/march.ts';
import { canTap, page, prompt, tap, warning } from '../../../support/desk.ts';
import { sit } from '../../../support/march-seat.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

test.each([
  ['guided', false, false],
  ['exam', true, false],
  ['exam', false, true],
])(
  'at the %s level (new to the role: %s), a warning says “Tap again” only if that would send the move',
  async (level, newToRole, works) => {
    const night = new Night('first', { level });
    const { wait, moves } = sit(night, 'P1', { view: { you: {}, seats: [], campaign: { newToRole } } });
    await tap(/^Citadel/, 'Ask with #4');
    await wait(2000);
    night.dutifully('A1');
    await wait(5000);
    await tap(/^Propose \d/);
    expect(warning().includes('Tap again')).toBe(works);
    await tap(/^Propose \d/);
    expect(moves).toHaveLength(works ? 2 : 1);
  },
);

test('a fort that has been taken offers no moves', async () => {
  const night = new ScriptedNight();
  const { wait } = sit(night, 'P1');
  await tap(/^Citadel/, 'Ask with #4');
  await wait(3000);
  night.take('P2', 5);
  await wait(0);
  expect(page()).toContain('Citadel is taken');
  expect(document.querySelectorAll('.desk button')).toHaveLength(0);
});

test('the prompt keeps the fort’s status visible beside advice, a flood or news', async () => {
  const night = new Night('storm', { header: { floods: [{ seat: 'A3', at: 9000, until: 20_000 }] } });
  const { wait } = sit(night, 'P1');
  await tap(/^Ask with/);
  expect(prompt()).toMatch(/^Ash: letters out Meanwhile/);
  await wait(9000);
  expect(prompt()).toMatch(/^Ash: letters out .* through the flood/);
  night.act('P2', { type: 'signal', fort: 2, say: 'mine' });
  await wait(3000);
  expect(prompt()).toMatch(/^Ash: .* about Birch/);
  expect(document.querySelector('.desk h2 .hidden')).toBeNull();
});

test('a warning disappears when the night ends, and isn’t shown during the vote on who the traitor is', async () => {
  const night = new Night('turncoat', { level: 'coached', header: { turncoat: { seat: 'P2', at: 500 } } });
  const { wait } = sit(night, 'A1');
  night.act('P1', { type: 'prepare', fort: 1, n: 22, to: ['A1'] });
  await wait(2000);
  await tap('Refuse');
  expect(canTap('Do it anyway')).toBe(true);
  await wait(night.header.night.at + 4000);
  expect([page(), warning()]).toEqual([expect.stringContaining('The army fell short'), '']);
});

test('a loyal officer’s secret orders state the exact goal, and the rules explain raids', async () => {
  const { wait } = sit(new Night('turncoat', { header: { turncoat: { seat: 'P2', at: 500 } } }), 'P1');
  await wait(2000);
  await tap('Break the seal');
  expect(page()).toContain('Take 8 forts in a row');
  await tap('Put it away', 'Rules');
  expect(page()).toMatch(/a raid stops each officer for 8 seconds/);
});

test('the desk says when the referee starts and stops checking moves', async () => {
  const night = new Night('raids');
  const { wait } = sit(night, 'A1');
  expect(page()).not.toContain('Referee');
  night.act('P1', { type: 'accept', fort: 1, n: 22, value: '06:00', to: ['A1'] });
  await wait(2000);
  expect(page()).toContain('Referee on');
  await tap(/as promised$/, /as accepted$/, 'Accept');
  expect(page()).toContain('Referee off: mistakes now go through');
});

test.each(['P1', 'P2'])(
  'the news shown to %s credits a bot’s attack order to the bot, even after the seat’s player returns',
  async (seat) => {
    const night = new ScriptedNight();
    const chair = { seat: 'P1', member: 'm1', bot: true };
    const { wait } = sit(night, seat, { view: { you: {}, seats: [chair] } });
    night.take('P1', 4);
    await wait(0);
    chair.bot = false;
    night.fort = 1;
    night.take('P1', 4);
    await wait(0);
    expect(screen.getByRole('log').textContent).toMatch(
      /Citadel falls to officer 1 \(bot\).*(You ordered the attack on Ash|Ash falls to officer 1 at)/,
    );
  },
);

test('a player who reopens the page is not credited with an order from while they were away', async () => {
  const night = new ScriptedNight();
  night.take('P1', 4);
  sit(night, 'P1', { view: { you: { coveredUntil: night.game.now() }, seats: [{ seat: 'P1', member: 'm1' }] } });
  await tap('News');
  expect(page()).toContain('Citadel falls to officer 1');
});

test('the sender “the vanguard” (the previous day’s officers) isn’t capitalised in the middle of a sentence', async () => {
  const night = new Night('road');
  const events = night.lines.map((line) => JSON.parse(line));
  const late = events.find(({ type, due }) => type === 'departed' && due === null).letter;
  const { to } = events.find(({ letter }) => letter?.id === late).letter;
  const { wait } = sit(night, to);
  night.act('P1', { type: 'prepare', fort: Number.parseInt(late, 10), n: 22, to: [to] });
  await wait(5000);
  await tap(/accept.*vanguard/);
  expect(new Set(document.body.innerHTML.match(/from the vanguard/gi))).toEqual(new Set(['from the vanguard']));
});
