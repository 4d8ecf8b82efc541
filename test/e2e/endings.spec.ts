/** Each kind of ending, scene by scene, on a phone and on a laptop. `npm run screens -- endings` saves the pictures. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { BattleTable, playBattle } from '../../tools/bench/support/battle-table.ts';
import { Commander } from '../../tools/bench/support/commander.ts';
import { judgeRecord } from '#shared/protocols/paxos/judge/judge.ts';
import { readRecord } from '#shared/protocols/paxos/play/record.ts';
import { parseScene } from '../support/scene/parse.ts';
import { playScene } from '../support/scene/play.ts';
import { expect, test } from './fixtures.ts';
import { openBarePage } from './support/bare-page.ts';
import { overflowing } from './support/overflow.ts';
import { coveredScenery } from './support/scenery.ts';

const TWO = { P1: 'Ann', A2: 'Ben' };
const SIX = { ...TWO, P2: 'Cat', P3: 'Dev', A1: 'Eve', A3: 'Maximilian' };
const TEN = { ...SIX, P4: 'Fay', A4: 'Gus', P5: 'Hal', A5: 'Ida' };
const GUESSES = [
  { seat: 'A1', value: '06:00', stands: false },
  { seat: 'A2', value: '06:00', stands: true },
  { seat: 'A3', value: '07:00', stands: true },
];
const LOOKS = [
  { name: 'phone', viewport: { width: 360, height: 640 }, locale: 'en' },
  { name: 'phone-zh', viewport: { width: 360, height: 640 }, locale: 'zh' },
  { name: 'laptop', viewport: { width: 1280, height: 800 }, locale: 'en' },
];

const round = (n, time, voters) => {
  const officer = `P${((n - 1) % 3) + 1}`;
  const asked = `${officer} prepare ${n} -> A1 A2 A3\ndeliver prepare ${n}\nA1 A2 A3 promise\ndeliver promise ${n}\n`;
  const proposed = `${officer} accept ${n} ${time} -> ${voters}\ndeliver accept ${n}\n${voters} accept\ndeliver accepted ${n}\n`;
  return voters === undefined ? asked : asked + proposed;
};
const told = (officer, time, generals) =>
  `${officer} announce ${time} -> ${generals}\ndeliver ${officer} announce\n${generals.replaceAll(/(A\d) ?/g, `$1 orders attack ${time}\n`)}`;
function written(moves) {
  const text = `title t\nchecks O1\n${moves}\nverdict undecided stuck\nbattle stalemate`;
  const { header, events } = playScene(parseScene(text, 'ending.scene')).record;
  return { header: { ...header, battle: true }, events: events.filter(({ type }) => type !== 'ended') };
}
const played = (people, more = {}) => playBattle({ seed: 'endings', seats: Object.keys(people), sets: true, ...more });

async function againstFriend(winner) {
  let commander;
  const command = (event, friend) => commander.see(event, friend);
  const table = await BattleTable.open({
    seed: 'endings',
    seats: Object.keys(SIX),
    settings: { versus: true },
    command,
  });
  for (;;) {
    commander = new Commander(winner === 'red' ? 'captures' : 'random', 3, table.world);
    const record = await table.playVersus();
    if (table.room.state.versus.winner === winner) return table.world.host.stop().then(() => record);
  }
}

/** The battle of a first set that has this trick. */
async function withTrick(trick, people, more = {}) {
  const table = await BattleTable.open({ seed: 'endings', seats: Object.keys(people), sets: true, ...more });
  const { header, events } = (await table.playSet()).find((one) => one.header.ambush.trick === trick);
  await table.world.host.stop();
  return { people, record: { header, events } };
}

function example(name) {
  return readRecord(readFileSync(path.join(import.meta.dirname, `../../examples/${name}.jsonl`), 'utf8')).record;
}

function acted(story, name) {
  const { header, events } = example(name);
  return { people: TWO, record: { header: { ...header, story }, events } };
}

async function expectToFit(page, place) {
  await page.waitForTimeout(200);
  const file = path.join(import.meta.dirname, `../../test-results/screens/ending-${place}.jpg`);
  if (process.env['SCREENS'] === '1') await page.screenshot({ path: file, animations: 'disabled', quality: 72 });
  expect.soft(await coveredScenery(page), place).toEqual([]);
  expect.soft(await overflowing(page), place).toEqual([]);
  expect.soft(await page.evaluate(() => document.documentElement.scrollHeight), place).toBe(page.viewportSize().height);
}

/** Each step of a proof shows all the rows of its witness. */
async function stepThroughProof(page, place) {
  const button = page.locator('.asides button').first();
  const why = await button.innerText();
  await button.click();
  for (let step = 1; (await button.innerText()) !== why; step += 1) {
    await expectToFit(page, `${place}-why-${step}`);
    for (const row of await page.locator('[data-round]').all())
      await expect.soft(row, `${place}, step ${step}`).toBeInViewport({ ratio: 0.95 });
    await button.click();
  }
}

/** The picture is in sight with its winner, and so is the first round that chose each time. */
async function expectResult(page, place, winner, chosen) {
  const picture = page.locator('.aftermath');
  await expect.soft(picture, place).toHaveAttribute('data-winner', winner);
  await expect.soft(picture, place).toBeInViewport({ ratio: 0.99 });
  expect.soft((await picture.boundingBox()).height, place).toBeGreaterThan(100);
  for (const [{ n }] of Map.groupBy(chosen, ({ value }) => value).values())
    await expect.soft(page.locator(`[data-round="${n}"]`), place).toBeInViewport({ ratio: 0.95 });
}

const RED_WINS = /^(broken|spoilt|alone|stubborn|guessed|friend-wins)/;
const TWELVE = Array.from({ length: 11 }, (_, i) => round(i + 1, '06:00', i % 2 === 0 ? 'A1' : undefined)).join('');
const ENDINGS = {
  'won-by-two': async () => ({ people: TWO, record: await played(TWO) }),
  'won-by-six': async () => ({ people: SIX, record: await played(SIX), predictions: GUESSES }),
  'five-armies': async () => ({
    people: SIX,
    record: await played(SIX, { settings: { armies: 5 } }),
    predictions: GUESSES,
  }),
  broken: async () => ({
    people: SIX,
    record: await played(SIX, { mistaken: { P1: 'own-time', P2: 'own-time', P3: 'own-time' } }),
  }),
  'broken-promise': async () => ({
    people: SIX,
    record: await played(SIX, { mistaken: { A1: 'accepts-all', A2: 'accepts-all', A3: 'accepts-all' } }),
  }),
  'broken-by-five': async () => ({
    people: SIX,
    record: await played(TEN, {
      settings: { armies: 5 },
      mistaken: { A1: 'accepts-all', A2: 'accepts-all', A3: 'accepts-all', A4: 'accepts-all', A5: 'accepts-all' },
    }),
  }),
  'spoilt-notebook': () => ({ people: SIX, record: example('break-g8') }),
  alone: () => ({
    people: TWO,
    record: written(`${round(1, '06:00', 'A1 A2')}${told('P1', '06:00', 'A1 A3')}A2 orders attack 09:00`),
  }),
  'alone-first': () => ({
    people: TWO,
    record: written(`${round(1, '11:00', 'A1 A2')}${told('P1', '11:00', 'A1 A2')}A3 orders attack 06:00`),
  }),
  echo: () => withTrick('copy', TWO),
  ambush: () => withTrick('capture', SIX, { settings: { armies: 5 } }),
  raid: () => withTrick('raid', SIX),
  crossing: () => acted('crossing', 'story-crossing'),
  stubborn: () => acted('stubborn-officer', 'story-stubborn'),
  guessed: () => ({ people: TWO, record: written(round(1, '06:00', 'A1') + told('P1', '06:00', 'A1 A2 A3')) }),
  'twelve-rounds': () => ({
    people: SIX,
    record: written(TWELVE + round(12, '06:00', 'A1 A2') + told('P3', '06:00', 'A1 A2 A3')),
  }),
  'friend-beaten': async () => ({ people: SIX, red: 'Rosa', record: await againstFriend('blue') }),
  'friend-wins': async () => ({ people: SIX, red: 'Rosa', record: await againstFriend('red') }),
};

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

test('every end-of-game animation fits the screen, covers none of its scenery, and ends on a picture of the winner', async ({
  page,
}, info) => {
  await openBarePage(page, info, 'endings', 'showDawn');
  for (const [ending, make] of Object.entries(ENDINGS)) {
    const game = await make();
    const { chosen, violations } = judgeRecord(game.record);
    const winner = RED_WINS.test(ending) ? 'red' : 'blue';
    for (const { name, viewport, locale } of LOOKS) {
      await page.setViewportSize(viewport);
      const scenes = await page.evaluate(`showDawn(${JSON.stringify({ ...game, locale })})`);
      const lastOfKind = scenes.filter(({ type }, i) => type === 'charge' || type !== scenes[i + 1]?.type);
      for (const [i, { type, ends }] of [...lastOfKind, { type: 'rest', ends: 60_000 }].entries()) {
        const place = `${ending}-${name}-${i}-${type}`;
        await page.evaluate(`goTo(${ends - 1})`);
        await page.locator(type === 'rest' ? 'section:not([data-scene]) .asides' : `[data-scene=${type}]`).waitFor();
        await expectToFit(page, place);
        if (type === 'trick')
          await expect.soft(page.locator('.valley figure').first(), place).toBeInViewport({ ratio: 1 });
        if (type === 'charge' && i === lastOfKind.length - 1)
          await expect.soft(page.locator('.battlefield .surrender'), place).toHaveCount(Number(winner === 'blue'));
        if (type === 'rest') await expectResult(page, place, winner, chosen);
      }
      if (violations.length > 0) await stepThroughProof(page, `${ending}-${name}`);
    }
  }
});
