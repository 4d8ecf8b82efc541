/** The story's scenes, played by six people at six browsers, with nothing but what the page offers. */
import type { ScriptLine } from '#shared/engine/game/network.ts';
import type { Acceptor } from '#shared/engine/game/seats.ts';
import { lessonRoomSettings } from '#shared/learning/lessons/settings-of.ts';
import { crossingLesson } from '#shared/protocols/paxos/lessons/ladder/crossing.ts';
import { expect, test } from './fixtures.ts';
import { dawnOn } from './support/dawn.ts';
import { accept, promise, refuse } from './support/general.ts';
import { watchForChores } from './support/in-sight.ts';
import { optionsOn, questionOn, verdictOn } from './support/lesson.ts';
import { check } from './support/look.ts';
import { announce, announceOnly, ask, propose, writeFreely } from './support/officer.ts';
import type { Person } from './support/person.ts';
import { endGame, judgedTwice, onPhones, sitDown, sixPeople } from './support/table.ts';
import { paxos } from '#shared/protocols/paxos/index.ts';

const ALL: readonly Acceptor[] = ['A1', 'A2', 'A3'];
const CAPTURES: readonly ScriptLine[] = [
  { match: { from: 'P1', to: 'A3', kind: 'prepare', n: 1 }, do: 'capture' },
  { match: { from: 'P2', to: 'A1', kind: 'prepare', n: 2 }, do: 'capture' },
  { match: { from: 'P1', to: 'A3', kind: 'prepare', n: 3 }, do: 'capture' },
];

/** Not even in an attribute, or in a part that isn't shown. */
async function expectUnaware({ page, name }: Person, secret: RegExp): Promise<void> {
  const html = await page.locator('body').innerHTML();
  expect(html.match(new RegExp(`.{0,80}(${secret.source}).{0,40}`))?.[0], name).toBeUndefined();
}

/** Answers the lesson's question, if it comes. A general also gives the army's order. */
async function playOut(person: Person, isGeneral: boolean): Promise<void> {
  const { page } = person;
  const onward = questionOn(page).getByRole('button', { name: 'Continue' });
  const order = person.stamp('Attack at 07:00').and(page.locator(':enabled'));
  for (;;) {
    const next = optionsOn(page).or(verdictOn(page));
    await (isGeneral ? next.or(order) : next).first().waitFor();
    if (await verdictOn(page).isVisible()) return;
    if (isGeneral && (await order.isVisible())) await person.move(order);
    else if (await optionsOn(page).first().isVisible()) {
      await person.press(optionsOn(page).first());
      await person.press(onward);
      await expect(onward).toBeHidden();
    }
  }
}

test('six phones play the second scripted scene, one by keyboard, with no typing, scrolling or leaked information @ci', async ({
  browser,
  baseURL,
}) => {
  const settings = lessonRoomSettings(paxos, crossingLesson, false);
  const table = await onPhones(browser, baseURL ?? '', { ...settings, valley: { ...settings.valley, walk: [0, 0] } });
  const olga = table.at('P1');
  const omar = table.at('P2');
  const otto = table.at('P3');
  const ann = table.at('A1');
  const bo = table.at('A2');
  const cem = table.at('A3');
  olga.hands = 'keys';
  const chores = await Promise.all(table.people.map(({ page }) => watchForChores(page)));

  await test.step('1 to 4: both officers get two promises', async () => {
    await ask(olga, 1);
    await expect(ann.desk.getByRole('article', { name: 'prepare, from Olga' })).toContainText('Olga');
    for (const general of [ann, bo]) await promise(general, 1);
    await ask(omar, 2);
    await expect(bo.letter).toHaveAccessibleName('prepare, from Omar');
    for (const general of [bo, cem]) await promise(general, 2);
    await expect(olga.cells(1, 'promised')).toHaveCount(2);
    await expectUnaware(olga, /#2\b/);
    await expectUnaware(ann, /#2\b/);
  });

  await test.step('5 to 9: the first proposal is overtaken, and the second is chosen', async () => {
    await propose(olga, 1, '06:00');
    await accept(ann, 1, '06:00');
    await refuse(bo);
    await propose(omar, 2, '07:00');
    for (const general of [bo, cem]) await accept(general, 2, '07:00');
    await announce(omar, 2, '07:00');
    await expect(olga.cell(1, 'A1')).toContainText('accepted');
    await expect(olga.cell(1, 'A2')).toContainText('refused');
    for (const person of [olga, ann, otto]) await expectUnaware(person, /07:00/);
    for (const person of [omar, cem, otto]) await expectUnaware(person, /06:00|#1\b/);
  });

  await test.step('10 to 14: officer 1 tries again, and adopts the time with the highest number', async () => {
    await ask(olga, 3);
    await promise(ann, 3, [1, '06:00']);
    await promise(bo, 3, [2, '07:00']);
    await expect(olga.cell(3, 'A2')).toContainText('reports #2 07:00');
    const rounds = olga.page.getByRole('table', { name: 'What each general did in each round' });
    await expect(rounds.getByRole('columnheader')).toHaveText(['Round', 'Ann', 'Bo', 'Cem', 'Result']);
    await expect(rounds.getByRole('rowheader')).toHaveText([/#1\s+You\s+06:00/, /#2\s+rival\s+07:00/, /#3\s+You/]);
    await check(olga.page, 'three rounds');
    await propose(olga, 3, '07:00');
    for (const general of [ann, bo]) await accept(general, 3, '07:00');
    for (const person of [omar, cem, otto]) await expectUnaware(person, /#3\b.07:00|06:00/);
    await announce(olga, 3, '07:00');
  });

  await Promise.all(table.people.map((person) => playOut(person, [ann, bo, cem].includes(person))));
  expect((await Promise.all(chores.map((noted) => noted()))).flat()).toEqual([]);
  const { record, page } = await judgedTwice(olga);
  expect(record).toMatchObject({
    ok: true,
    verdict: {
      outcome: 'consensus',
      quadrant: 'sound',
      chosen: [
        { n: 2, value: '07:00' },
        { n: 3, value: '07:00' },
      ],
      knows: { P1: { value: '07:00' }, P2: { value: '07:00' }, A1: null, A2: null, A3: null },
      violations: [],
    },
  });
  expect(page).toEqual(record.ok ? record.verdict : null);
});

test('the first scripted scene, in which the officers propose one after the other, reaches consensus', async ({
  browser,
}) => {
  // In the story, each officer finds out alone.
  const script = [{ match: { kind: 'announce' }, do: 'capture' }] as const;
  const table = await sitDown(await sixPeople(browser), { level: 'Silent', script });
  const first = table.at('P1');
  const second = table.at('P2');
  const generals = ALL.map(table.at);
  await ask(first, 1);
  for (const general of generals) await promise(general, 1);
  await propose(first, 1, '06:00');
  for (const general of generals) await accept(general, 1, '06:00');
  await announceOnly(first, 1, '06:00');
  await ask(second, 2);
  for (const general of generals) await promise(general, 2, [1, '06:00']);
  await announceOnly(second, 1, '06:00');
  await endGame(table);
  const { record, page } = await judgedTwice(table.at('P1'));
  expect(record).toMatchObject({
    ok: true,
    verdict: {
      outcome: 'consensus',
      quadrant: 'sound',
      chosen: [{ n: 1, value: '06:00' }],
      knows: { P1: { value: '06:00' }, P2: { value: '06:00' }, P3: null, A1: null, A2: null, A3: null },
      violations: [],
    },
  });
  expect(page).toEqual(record.ok ? record.verdict : null);
  for (const person of table.people)
    await expect(person.page.getByRole('heading', { name: 'Consensus reached: 06:00' })).toBeVisible();
  await expect(dawnOn(table.at('A3').page)).toContainText('Too few armies attacked at 06:00');
});

test('an officer who ignores the highest report is warned, insists, breaks agreement, and is blamed in the verdict', async ({
  browser,
}) => {
  const table = await sitDown(await sixPeople(browser), { level: 'Warns', script: CAPTURES });
  const first = table.at('P1');
  const second = table.at('P2');
  const ann = table.at('A1');
  const bo = table.at('A2');
  const cem = table.at('A3');
  await ask(first, 1);
  for (const general of [ann, bo]) await promise(general, 1);
  await ask(second, 2);
  for (const general of [bo, cem]) await promise(general, 2);
  await expect(first.cells(1, 'promised')).toHaveCount(2);
  await first.move(await writeFreely(first, 'accept', { n: 1, time: '06:00', to: ['A1', 'A2'] }));
  await accept(ann, 1, '06:00');
  await refuse(bo);
  await second.move(await writeFreely(second, 'accept', { n: 2, time: '07:00', to: ['A2', 'A3'] }));
  for (const general of [bo, cem]) await accept(general, 2, '07:00');
  await first.move(await writeFreely(first, 'prepare', { n: 3, to: ALL }));
  await promise(ann, 3, [1, '06:00']);
  await promise(bo, 3, [2, '07:00']);
  await expect(first.cells(3, 'promised')).toHaveCount(2);
  await first.press(await writeFreely(first, 'accept', { n: 3, time: '06:00', to: ['A1', 'A2'] }));
  await expect(first.warning).toHaveText('07:00 may already be chosen. Follow the report with the highest number, #2.');
  await first.move(first.button('Do it anyway'));
  for (const general of [ann, bo]) await accept(general, 3, '06:00');
  await expect(first.cells(3, 'accepted')).toHaveCount(2);
  await endGame(table);
  const { record, page } = await judgedTwice(table.at('P1'));
  expect(record).toMatchObject({
    ok: true,
    verdict: {
      outcome: 'broken',
      quadrant: 'fatal',
      violations: [{ by: 'P1', rule: 'O4', severity: 'unsafe', root: true }],
      blame: [{ by: 'P1', rule: 'O4' }],
    },
  });
  expect(page).toEqual(record.ok ? record.verdict : null);
  const third = table.at('A3');
  const blame = 'proposed 06:00, although the highest-numbered report was #2 07:00.';
  await expect(dawnOn(first.page)).toContainText(`You ${blame}`);
  await expect(dawnOn(third.page)).toContainText(`Olga ${blame}`);
  await expect(first.page.getByRole('link', { name: 'Retry my mistakes' })).toBeVisible();
  await first.button('What if the rule had been kept?').click();
  await expect(dawnOn(first.page)).toContainText('Then only 07:00 is chosen.');
  await third.button('Replay the game').click();
  await expect(third.button(/^What if Olga had proposed #3.07:00/)).toBeVisible();
});
