/** The story's scenes, played by six people at six browsers, with nothing but what the page offers. */
import type { ScriptLine } from '../../shared/game/network.ts';
import type { Acceptor, Proposer } from '../../shared/game/seats.ts';
import { expect, test } from './fixtures.ts';
import { answer } from './table/general.ts';
import { claim, expectSent, readLetter, send, writeLetter } from './table/officer.ts';
import { endGame, goHome, judgedTwice, type People, sitDown, sixPeople, type Table } from './table/table.ts';

const ALL: readonly Acceptor[] = ['A1', 'A2', 'A3'];
const CAPTURES: readonly ScriptLine[] = [
  { match: { from: 'P1', to: 'A3', kind: 'prepare', n: 1 }, do: 'capture' },
  { match: { from: 'P2', to: 'A1', kind: 'prepare', n: 2 }, do: 'capture' },
  { match: { from: 'P1', to: 'A3', kind: 'prepare', n: 3 }, do: 'capture' },
];

// Each test has new browsers: a browser remembers what its player has practised, and then opens letters by itself.
let people: People;
test.beforeEach(async ({ browser }) => {
  people = await sixPeople(browser);
});
test.afterEach(() => goHome(people));

async function promise(table: Table, general: Acceptor, officer: Proposer, n: number): Promise<void> {
  await answer(table.at(general), officer, { promised: n }, { ok: 'nothing' });
}

async function accept(table: Table, general: Acceptor, officer: Proposer, n: number, time: string): Promise<void> {
  await answer(table.at(general), officer, { promised: n, accepted: [n, time] }, { accepted: true });
}

test('the story’s first scene: one officer after the other, to consensus @long', async () => {
  const table = await sitDown(people, { level: 'Exam' });
  const [first, second] = [table.at('P1'), table.at('P2')];
  await send(first, 'prepare', { n: 1, to: ALL });
  for (const general of ALL) await promise(table, general, 'P1', 1);
  for (const general of ALL) await readLetter(first, general, 'ok #1, nothing accepted');
  await send(first, 'accept', { n: 1, time: '06:00', to: ALL });
  for (const general of ALL) await accept(table, general, 'P1', 1, '06:00');
  for (const general of ALL) await readLetter(first, general, 'accepted #1, 06:00');
  await claim(first, 1, '06:00', /accepted #1, 06:00/);
  await send(second, 'prepare', { n: 2, to: ALL });
  for (const general of ALL) await answer(table.at(general), 'P2', { promised: 2 }, { ok: [1, '06:00'] });
  for (const general of ALL) await readLetter(second, general, 'ok #2, previously accepted #1, 06:00');
  await claim(second, 1, '06:00', /ok #2 \(#1, 06:00\)/);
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
    await expect(person.page.getByText('Consensus reached', { exact: true }).first()).toBeVisible();
  await expect(table.at('A2').page.getByText('a general can’t see what the others accept.')).toBeVisible();
});

/** Up to its step 11, where officer 1 holds two reports. */
async function cross(table: Table): Promise<void> {
  const [first, second] = [table.at('P1'), table.at('P2')];
  await send(first, 'prepare', { n: 1, to: ALL });
  await promise(table, 'A1', 'P1', 1);
  await promise(table, 'A2', 'P1', 1);
  await send(second, 'prepare', { n: 2, to: ALL });
  await promise(table, 'A2', 'P2', 2);
  await promise(table, 'A3', 'P2', 2);
  await readLetter(first, 'A1', 'ok #1, nothing accepted');
  await readLetter(first, 'A2', 'ok #1, nothing accepted');
  await send(first, 'accept', { n: 1, time: '06:00', to: ['A1', 'A2'] });
  await accept(table, 'A1', 'P1', 1, '06:00');
  await answer(table.at('A2'), 'P1', {}, { rejected: 2 });
  await readLetter(second, 'A2', 'ok #2, nothing accepted');
  await readLetter(second, 'A3', 'ok #2, nothing accepted');
  await send(second, 'accept', { n: 2, time: '07:00', to: ['A2', 'A3'] });
  await accept(table, 'A2', 'P2', 2, '07:00');
  await accept(table, 'A3', 'P2', 2, '07:00');
  await readLetter(second, 'A2', 'accepted #2, 07:00');
  await readLetter(second, 'A3', 'accepted #2, 07:00');
  await claim(second, 2, '07:00', /accepted #2, 07:00/);
  await readLetter(first, 'A1', 'accepted #1, 06:00');
  await readLetter(first, 'A2', 'rejected #1: promised #2');
  await send(first, 'prepare', { n: 3, to: ALL });
  await answer(table.at('A1'), 'P1', { promised: 3 }, { ok: [1, '06:00'] });
  await answer(table.at('A2'), 'P1', { promised: 3 }, { ok: [2, '07:00'] });
  await readLetter(first, 'A1', 'ok #3, previously accepted #1, 06:00');
  await readLetter(first, 'A2', 'ok #3, previously accepted #2, 07:00');
}

test('the story’s second scene: two officers cross, three messengers are captured, to consensus @long', async () => {
  const table = await sitDown(people, { level: 'Exam', script: CAPTURES });
  const first = table.at('P1');
  await cross(table);
  await send(first, 'accept', { n: 3, time: '07:00', to: ['A1', 'A2'] });
  await accept(table, 'A1', 'P1', 3, '07:00');
  await accept(table, 'A2', 'P1', 3, '07:00');
  await readLetter(first, 'A1', 'accepted #3, 07:00');
  await readLetter(first, 'A2', 'accepted #3, 07:00');
  await claim(first, 3, '07:00', /accepted #3, 07:00/);
  await endGame(table);
  const { record, page } = await judgedTwice(table.at('P1'));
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

test('O4: the stubborn officer is warned, insists, breaks agreement, and bears the blame @long', async () => {
  const table = await sitDown(people, { level: 'Coached', script: CAPTURES });
  const first = table.at('P1');
  await cross(table);
  await writeLetter(first, 'accept', { n: 3, time: '06:00', to: ['A1', 'A2'] });
  await expect(first.page.getByText('“Use the reported time with the highest number”')).toBeVisible();
  await expect(first.page.getByText('The highest-numbered report is 07:00 under number 2.')).toBeVisible();
  await first.button('Seal and send anyway').click();
  await expectSent(first);
  await accept(table, 'A1', 'P1', 3, '06:00');
  await accept(table, 'A2', 'P1', 3, '06:00');
  await readLetter(first, 'A1', 'accepted #3, 06:00');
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
  await expect(
    first.page.getByText('You broke the rule “Use the reported time with the highest number”.'),
  ).toBeVisible();
  await first.page.getByRole('heading', { name: 'What you did as officer 1' }).click();
  await expect(first.page.getByText('Agreement was broken, and your moves played a part:')).toBeVisible();
  const { page: third } = table.at('A3');
  await expect(
    third.getByText('Officer 1 broke the rule “Use the reported time with the highest number”.'),
  ).toBeVisible();
  await third.getByRole('heading', { name: 'Everyone' }).click();
  await expect(third.getByRole('heading', { name: 'What broke agreement' })).toBeVisible();
});
