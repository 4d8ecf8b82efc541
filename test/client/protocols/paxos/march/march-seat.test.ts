/** The seats of the march, over a night that runs in the engine. */
import { cleanup, fireEvent, march, screen } from '../../../support/render.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { judgeText } from '#shared/engine/judge/judge.ts';
import { Night } from '../../../../support/march.ts';
import { canTap, letters, page, prompt, stamps, tap, warning } from '../../../support/desk.ts';
import { sit } from '../../../support/march-seat.ts';

beforeEach(() => vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  localStorage.clear();
  vi.useRealTimers();
});

const reportedTime = (night) => new RegExp(`^Propose ${night.views.A1.pages[0].view.notebook.accepted.value}`);
const violationsIn = (night) => judgeText([march], night.text).verdict.violations.map(({ rule }) => rule);

test('an officer raises the number, writes to one more general, and runs out of messengers', async () => {
  const { moves, wait } = sit(new Night('road'), 'P1');
  await tap('Ask with #7', /^Send .* general 3/, /^Birch/, 'Write to general 3', /^Ask with/);
  expect(moves).toEqual([
    { type: 'prepare', fort: 1, n: 7, to: ['A1', 'A2'] },
    { type: 'prepare', fort: 1, n: 7, to: ['A3'] },
  ]);
  expect(screen.getByRole('alert').textContent).toContain('you have 2 in camp');
  await wait(15_000);
  expect(screen.queryByRole('alert')).toBeNull();
  expect(screen.getByRole('button', { name: /^Ash/ }).getAttribute('aria-label')).toContain('replies missing');
});

test.each([
  ['guided', []],
  ['exam', ['O1']],
])('proposing with only one promise at the %s level records the violations %j', async (level, rules) => {
  const night = new Night('first', { level });
  const { wait } = sit(night, 'P1');
  await tap(/^Citadel/, 'Ask with #4');
  await wait(2000);
  night.dutifully('A1');
  await wait(5000);
  await tap(/^Propose \d/);
  expect(warning()).toContain('1 of the 2 promises');
  await tap(/^Propose \d/);
  expect(violationsIn(night)).toEqual(rules);
});

test('a general may answer rival officers out of order, and resend a reply by horse, with no violation', async () => {
  const night = new Night('first');
  // The vanguard never reaches the first night's fourth fort. The page has the controls of a later night.
  night.views.A3.header.march = { ...night.header.march, night: 'storm' };
  const { moves, wait } = sit(night, 'A3');
  night.act('P1', { type: 'prepare', fort: 4, n: 4, to: ['A1', 'A2'] });
  await wait(2000);
  night.dutifully('A1', 'A2');
  await wait(5000);
  night.act('P2', { type: 'prepare', fort: 4, n: 5, to: ['A3'] });
  await wait(2000);
  night.act('P1', { type: 'accept', fort: 4, n: 4, value: '06:00', to: ['A3'] });
  await wait(2000);
  await tap(
    /^Dale: accept/,
    /as promised/,
    /as accepted/,
    'Accept',
    /^Write #5/,
    /^Report #4/,
    'Promise',
    /^Dale/,
    /^Your horse/,
    /^Resend/,
  );
  const promise = { kind: 'promise', accepted: { n: 4, value: '06:00' } };
  expect(moves).toMatchObject([{ reply: { kind: 'accepted' } }, { reply: promise }, { reply: promise, horse: true }]);
  expect(violationsIn(night)).toEqual([]);
});

test('a new letter doesn’t take over the screen while a general is resending a reply at another fort', async () => {
  const night = new Night('first');
  const { moves, wait } = sit(night, 'A1');
  night.act('P1', { type: 'prepare', fort: 1, n: 4, to: ['A1'] });
  await wait(2000);
  await tap(/^Write #4/, /^Report/, 'Promise', /^Ash/);
  night.act('P2', { type: 'prepare', fort: 2, n: 5, to: ['A1'] });
  await wait(2000);
  await tap(/^Resend/);
  expect(moves).toMatchObject([{ fort: 1 }, { fort: 1 }]);
  expect(screen.getByRole('article').textContent).toContain('#5');
});

test('a raid is announced, and takes the open letter off the desk', async () => {
  const night = new Night('first', { header: { raids: [{ seat: 'A1', at: 3000, until: 9000 }] } });
  const { wait } = sit(night, 'A1');
  night.act('P1', { type: 'prepare', fort: 1, n: 4, to: ['A1'] });
  await wait(2000);
  expect(screen.queryByRole('article')).not.toBeNull();
  await wait(2000);
  expect(screen.queryByRole('article')).toBeNull();
  expect(prompt()).toMatch(/raid/i);
});

test('an officer takes a fort in three taps, and tapping too early shows what is still missing', async () => {
  const night = new Night('first');
  const { moves, wait } = sit(night, 'P1');
  const replies = async () => {
    await wait(2000);
    night.dutifully('A1', 'A2');
    await wait(5000);
  };
  await tap('Ask with #4', /^Propose \d/);
  expect(warning()).toContain('0 of the 2 promises');
  await replies();
  await tap('Attack');
  expect(prompt()).toContain('propose first');
  await tap(reportedTime(night), /^Attack at/);
  expect(warning()).toContain('0 of the 2 acceptances');
  await replies();
  await tap(/^Attack at/);
  expect([moves.map(({ type }) => type), violationsIn(night)]).toEqual([['prepare', 'accept', 'attack'], []]);
  expect(prompt()).toMatch(/^Citadel/);
});

test('every waiting letter is shown or counted, and tapping a fort on the road opens its letter', async () => {
  const night = new Night('first');
  const { wait } = sit(night, 'A1');
  for (const fort of [4, 3, 2, 1]) {
    for (const army of [1, 2, 3]) night.act(`P${army}`, { type: 'prepare', fort, n: 3 + army, to: ['A1'] });
    await wait(2000);
  }
  const piled = () =>
    screen.queryAllByRole('img', { name: /more waiting/ }).reduce((sum, one) => sum + Number(one.textContent), 0);
  expect([letters().length, piled(), canTap(/^Ash: prepare/)]).toEqual([6, 6, false]);
  await tap(/Ash: 3 letters/);
  expect(prompt()).toMatch(/^Ash/);
  await tap(/^Citadel: prepare #4/, /^Write #/, 'Promise');
  expect(letters().length + piled()).toBe(11);
  await expect.poll(() => canTap(/^Ash: prepare #4/)).toBe(true);
});

test('a raid shows a countdown, and a star is announced once the player hears that enough forts are taken', async () => {
  const raided = sit(new Night('raids', { header: { raids: [{ seat: 'P1', at: 1000, until: 9000 }] } }), 'P1');
  await raided.wait(1000);
  await raided.wait(3000);
  expect(page()).toContain('Your letters are burning. 5 s');
  cleanup();
  const night = new Night('first');
  const { wait } = sit(night, 'A1');
  while (night.views.A1.pages.slice(0, 3).some(({ order }) => order === null)) {
    expect(page()).not.toContain('a star');
    night.dutifully(...night.seats);
    await wait(1000);
  }
  expect(screen.getByRole('log').textContent).toContain('3 forts in a row: a star');
});

test('the valley looks the same whether a letter is captured, held or delivered', async () => {
  const pages = [];
  for (const fate of ['capture', 'hold', null]) {
    const night = new Night('storm', { header: { floods: [] } });
    const { wait } = sit(night, 'P1');
    await tap(/^Ask with/);
    for (const { id } of fate ? night.views.P1.sent.slice(-2) : [])
      expect(night.act('host', { type: fate, letter: id, copy: 1 })).toBeNull();
    await wait(11_000);
    pages.push(document.body.innerHTML.replaceAll(/\bc\d+\b/g, ''));
    cleanup();
  }
  expect(pages[0]).toContain('Ash?');
  expect(pages).toEqual([pages[0], pages[0], pages[0]]);
});

test.each([
  [true, 0],
  [false, 1],
])('promising without writing it down (new to the role: %s) sends %i moves to the server', async (newToRole, count) => {
  const night = new Night('raids');
  const { moves, wait } = sit(night, 'A1', { view: { you: {}, seats: [], campaign: { newToRole } } });
  night.act('P1', { type: 'prepare', fort: 1, n: 4, to: ['A1'] });
  await wait(2000);
  await tap(/^Report/, 'Promise');
  expect(moves).toHaveLength(count);
});

test('after a new general’s first fort, the referee still stops their first promise of a lower number', async () => {
  const night = new Night('raids');
  const { moves, wait } = sit(night, 'A1', { view: { you: {}, seats: [], campaign: { newToRole: true } } });
  for (const move of [{ type: 'prepare' }, { type: 'accept', value: '06:00' }]) {
    night.act('P1', { ...move, fort: 1, n: 7, to: ['A1'] });
    await wait(2000);
    night.dutifully('A1');
    await wait(5000);
  }
  night.act('P2', { type: 'prepare', fort: 1, n: 5, to: ['A1'] });
  await wait(2000);
  await tap(/^Ash: prepare #5/, /^Write #5/, /^Report/, 'Promise');
  expect(moves).toEqual([]);
  expect(screen.getByRole('button', { name: /^Write #5/ }).getAttribute('aria-pressed')).toBe('false');
});

test('the referee checks a night’s first accept that raises the promise, even for a general who isn’t new', async () => {
  const night = new Night('raids');
  const { moves, wait } = sit(night, 'A1');
  night.act('P1', { type: 'accept', fort: 1, n: 22, value: '06:00', to: ['A1'] });
  await wait(2000);
  const stamps = [...document.querySelectorAll('article button')].map((one) => one.textContent);
  expect(stamps).toEqual([expect.stringMatching(/^\s*Write #22\s*$/), expect.stringMatching(/^\s*Write #22.06:00/)]);
  expect(screen.queryByText('Referee on')).not.toBeNull();
  await tap(/as promised$/, 'Accept');
  expect(moves).toEqual([]);
  await tap(/as accepted$/, 'Accept');
  expect(moves).toHaveLength(1);
});

test('a general who keeps the role is told on the second night that mistakes are no longer blocked', async () => {
  const night = new Night('road');
  const { wait } = sit(night, 'A1');
  night.act('P1', { type: 'prepare', fort: 1, n: 22, to: ['A1'] });
  await wait(2000);
  expect(document.body.textContent).toContain('mistakes now go through');
  expect(screen.queryByText('Referee on')).toBeNull();
});

test('an officer asks once for all their forts, and has to ask again after a raid', async () => {
  const night = new Night('raids', { header: { raids: [{ seat: 'P1', at: 10_000, until: 12_000 }] } });
  const { moves, wait } = sit(night, 'P1');
  await tap(/My forts/);
  await wait(2000);
  night.dutifully('A1', 'A2');
  await wait(5000);
  await tap(/^Dale/);
  expect(canTap(/^Propose \d/)).toBe(true);
  await wait(6000);
  await tap(/^Ash/);
  expect(document.body.textContent).toContain('Ash: ask again, about which forts?');
  await tap(/My forts/);
  expect(moves).toMatchObject([4, 7].map((n) => ({ type: 'long-prepare', forts: [1, 4, 7, 10], n })));
});

test('the “Whole road” button sends one prepare for every fort', async () => {
  const { moves } = sit(new Night('raids'), 'P2');
  await tap(/Whole road/);
  expect(moves).toMatchObject([{ type: 'long-prepare', forts: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12], n: 5 }]);
});

test('answering a prepare for many forts takes one number and a report each, and refuses forts promised higher', async () => {
  const night = new Night('raids');
  night.act('P3', { type: 'prepare', fort: 3, n: 6, to: ['A1'] });
  night.wait(2000);
  night.dutifully('A1');
  const { moves, wait } = sit(night, 'A1');
  night.act('P1', { type: 'long-prepare', forts: [1, 2, 3], n: 4, to: ['A1'] });
  await wait(2000);
  await tap(/^Write #4/, /^Ash: Report/, 'Promise');
  expect([moves, warning()]).toEqual([[], expect.stringMatching(/Birch ·\s+You accepted #\d/)]);
  await tap(/^Birch: Report/, 'Promise');
  expect(moves[0].answers.map(({ reply }) => reply.kind)).toEqual(['promise', 'promise', 'reject']);
  expect(violationsIn(night)).toEqual([]);
});

test('apart from the secret orders, the traitor’s screen is identical to a loyal officer’s', async () => {
  const pages = [];
  for (const seat of ['P1', 'P2']) {
    const { wait } = sit(new Night('turncoat', { header: { turncoat: { seat, at: 500 } } }), 'P1');
    await wait(2000);
    expect(page()).not.toContain('Secret:');
    await tap('Break the seal');
    pages.push(page());
    await tap('Put it away', /My forts/);
    pages.push(document.body.innerHTML.replaceAll(/\bc\d+\b/g, ''));
    cleanup();
  }
  expect(pages[0]).not.toBe(pages[2]);
  expect(pages[1]).toBe(pages[3]);
});

test('typing a fort’s initial opens that fort', async () => {
  sit(new Night('road'), 'P1');
  await fireEvent.keyDown(window, { key: 'c' });
  expect(prompt()).toMatch(/^Crow/);
});

test('a seat begins with the focus on its prompt, and ignores its keys once the focus has left', async () => {
  sit(new Night('road'), 'P1');
  expect(document.activeElement).toBe(document.querySelector('.prompt h2'));
  document.activeElement.blur();
  await fireEvent.keyDown(window, { key: 'c' });
  expect(prompt()).not.toMatch(/^Crow/);
});

test.each([
  [true, 'Officer 2 outbid you'],
  [false, 'A higher number was promised'],
])(
  'a refusal names the rival officer only if the general had first promised this officer (%s)',
  async (hadPromised, words) => {
    const night = new Night('road');
    const { wait } = sit(night, 'P1');
    async function ask(officer, n) {
      expect(night.act(officer, { type: 'prepare', fort: 1, n, to: ['A1', 'A2'] })).toBeNull();
      await wait(2000);
      night.dutifully('A1', 'A2');
      await wait(5000);
    }
    if (hadPromised) await ask('P1', 16);
    await ask('P2', 23);
    await ask('P1', 19);
    expect(page()).toContain(words);
  },
);

test('in the vote on who the traitor is, a general sees how many letters each officer sent them, and can vote', async () => {
  const night = new Night('turncoat', { header: { turncoat: { seat: 'P2', at: 500 } } });
  const { wait, moves } = sit(night, 'A1');
  for (const n of [5, 8]) {
    night.act('P2', { type: 'long-prepare', forts: [1, 2, 3], n, to: ['A1'] });
    night.act('P3', { type: 'long-prepare', forts: [1, 2, 3], n: n + 1, to: ['A2'] });
  }
  await wait(night.header.night.at);
  expect(prompt()).toContain('council');
  await wait(4000);
  expect([...page().matchAll(/To you:\s*(\d)/g)].map(([, count]) => count)).toEqual(['0', '2', '0']);
  await tap(/^Officer 2/);
  expect(moves).toEqual([{ type: 'accuse', seat: 'P2' }]);
});

test('a general’s screen that is rendered again reopens the letter that they were reading', async () => {
  const night = new Night('first');
  const { wait } = sit(night, 'A3');
  for (const fort of [3, 1]) {
    night.act('P1', { type: 'prepare', fort, n: 4, to: ['A3'] });
    await wait(2000);
  }
  const reading = prompt();
  cleanup();
  await sit(night, 'A3').wait(1000);
  expect([reading, prompt()]).toEqual([expect.stringMatching(/^Crow/), reading]);
});

test('if a fort is taken while a general is replying about it, the next letter doesn’t open by itself', async () => {
  const night = new Night('first');
  const { wait } = sit(night, 'A3');
  for (const fort of [1, 4]) {
    night.act('P1', { type: 'prepare', fort, n: 4, to: fort === 1 ? ['A1', 'A2', 'A3'] : ['A3'] });
    await wait(2000);
  }
  await tap(/^Write #/);
  while (night.views.A3.pages[0].order === null) {
    night.dutifully('A1', 'A2', 'P1');
    await wait(1000);
  }
  for (let seconds = 0; seconds < 10; seconds += 1) await wait(1000);
  expect([prompt(), stamps()]).toEqual([expect.stringMatching(/^Ash had its majority. Tap your next letter./), []]);
});

test('a waiting letter whose fort is taken says so, and is replaced only after a few seconds', async () => {
  const night = new Night('first');
  const { wait } = sit(night, 'A3');
  for (const fort of [1, 2, 3]) {
    night.act('P1', { type: 'prepare', fort, n: 4, to: fort === 1 ? ['A1', 'A2', 'A3'] : ['A3'] });
    await wait(1500);
  }
  const gate = () => [...document.querySelector('.gate').querySelectorAll('.place')].map((one) => one.textContent);
  expect(gate()).toEqual([expect.stringMatching(/Ash.*#4/), expect.stringMatching(/Birch.*#4/)]);
  while (night.views.A3.pages[0].order === null) {
    night.dutifully('A1', 'A2', 'P1');
    await wait(500);
  }
  await wait(2000);
  expect([gate()[0], canTap(/^Ash: prepare/)]).toEqual([expect.stringMatching(/Ash\s+taken/), false]);
  await wait(1500);
  await expect.poll(() => gate()[0]).toContain('Crow');
});

test.each([
  [[], ['A1', 'A2']],
  [
    ['Write to general 2', 'Write to general 3'],
    ['A1', 'A3'],
  ],
])(
  'sending a prepare over a flooded road shows a warning, and a second tap sends it, after the taps %j',
  async (ticks, to) => {
    const night = new Night('storm', { header: { floods: [{ seat: 'A2', at: 1000, until: 20_000 }] } });
    const { moves, wait } = sit(night, 'P1');
    await wait(2000);
    await tap(/^Ask with/);
    expect([moves, warning()]).toEqual([[], expect.stringContaining('flooded road')]);
    await tap(...ticks, /^Ask with/);
    expect(moves).toMatchObject([{ type: 'prepare', to }]);
  },
);

test('after three minutes of an untimed night with a traitor, the prompt says how the host can end it', async () => {
  const { march } = new Night('turncoat').header;
  const night = new Night('turncoat', { header: { march: { ...march, clock: 'none' }, night: undefined } });
  const { wait } = sit(night, 'A1');
  await wait(170_000);
  expect(page()).not.toContain('call last orders');
  await wait(11_000);
  expect(prompt()).toContain('host can call last orders');
});
