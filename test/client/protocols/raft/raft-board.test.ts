/** Raft on the puzzle board, and the words around it. */
import { cleanup, fireEvent, screen } from '@testing-library/svelte';
import * as fc from 'fast-check';
import { afterEach, expect, test } from 'vitest';
import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
import { PuzzleRun } from '#client/learning/puzzles/puzzle-run.svelte.ts';
import PositionBoard from '#client/learning/puzzles/PositionBoard.svelte';
import kit from '#client/protocols/raft/puzzles/kit.ts';
import { readMessages } from '../../../../tools/message-catalogue.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { attackChallenge, storedAttack } from '#shared/protocols/raft/attacks.ts';
import { CHOICES, RAFT } from '#shared/protocols/raft/design.ts';
import { outline } from '#shared/protocols/raft/outline.ts';
import { isLong } from '../../../support/seeds.ts';
import { render } from '../../support/render.ts';

afterEach(cleanup);

const { model } = kit;
const control = (id) => document.querySelector(`button[data-move="${id}"]`);
const linesOf = (challenge) => kit.planOf(challenge).flatMap(({ lines }) => lines);

/** Presses each move's control, after unfolding the letters if it has to. */
async function playOnBoard(challenge, ids) {
  cleanup();
  const attempt = new PuzzleAttack(kit, challenge);
  const picture = () => kit.boardPositionOf(challenge, attempt.positions);
  const onmove = (id) => attempt.play(model.legalMove(challenge, attempt.position, id));
  const { rerender } = render(PositionBoard, { picture: picture(), onmove });
  for (const id of ids) {
    for (let pages = 0; pages < 20 && !control(id); pages += 1)
      await fireEvent.click(screen.getByLabelText(`Letters to ${id[2]}`).querySelector('.pile'));
    await fireEvent.click(control(id));
    await rerender({ picture: picture() });
    expect(kit.turnWords(challenge, attempt.positions)).toMatch(/^(?!.*(undefined|NaN| {2}))[ABC].+\.$/);
  }
  expect(attempt.moveIds).toEqual(ids);
  return rerender;
}

async function expectToPart(challenge, attack) {
  await playOnBoard(challenge, attack.map(model.moveId));
  expect(
    new Set([...document.querySelectorAll('.parted')].map((cell) => cell.textContent.split('went to')[1])).size,
  ).toBe(2);
}

test('attacks on sample designs, whether found by search or stored, can be played on the board', async () => {
  const lines = Object.entries(CHOICES).map(([line, all]) => [line, fc.constantFrom(all[0], all[0], ...all)]);
  const sample = await fc.sample(fc.record(Object.fromEntries(lines)), {
    seed: 8,
    numRuns: isLong ? 120 : 12,
    unbiased: true,
  });
  const attacks = [...sample, { ...RAFT, commit: 'any' }].map(attackChallenge).flatMap((challenge) => {
    const { moves } = runSearch(searchForWin(model, challenge, undefined, 20_000));
    return [moves, storedAttack(challenge)].filter(Boolean).map((attack) => [challenge, attack]);
  });
  expect(attacks.length).toBeGreaterThan(sample.length);
  for (const [challenge, attack] of attacks) await expectToPart(challenge, attack);
});

test.each(outline.puzzles)(
  'puzzle %s can be won on the board, and each repair has its own wording and a prediction question',
  async (id) => {
    const run = new PuzzleRun(kit, id);
    const { puzzle } = run;
    await expectToPart(puzzle, runSearch(searchForWin(model, puzzle)).moves);
    const { line, repairs } = puzzle.flaw;
    const plans = [puzzle, ...repairs.map((repair) => model.repaired(puzzle, repair))];
    expect(new Set(plans.map((plan) => linesOf(plan).find((one) => one.id === line).text)).size).toBe(4);
    for (const repair of repairs) expect(run.prediction(repair).at).toBeGreaterThan(puzzle.start.length);
    expect(run.prediction(id).at).toBe(run.trial(id).stopAt);
  },
);

test.each(outline.puzzles.slice(0, 8))(
  'the shortest win of puzzle %s needs no letter that is hidden in a collapsed pile',
  (id) => {
    const attempt = new PuzzleAttack(kit, model.puzzle(id));
    for (const move of runSearch(searchForWin(model, attempt.challenge)).moves) {
      cleanup();
      render(PositionBoard, { picture: kit.boardPositionOf(attempt.challenge, attempt.positions), onmove: () => {} });
      expect(control(model.moveId(move)), model.moveId(move)).not.toBeNull();
      attempt.play(move);
    }
  },
);

test('a crowded lane hides letters that would change nothing, until they are asked for or hinted at', async () => {
  const crowd = 'tA vAB1 oA oA aAB1-1 aAB1-2 tB vBC2 aBA2-2 tA';
  const rerender = await playOnBoard(attackChallenge(RAFT), crowd.split(' '));
  expect([control('vAC3'), control('aBC2-1')]).not.toContain(null);
  expect(control('aBC2-2')).toBeNull();
  await rerender({ hinted: 'aBC2-2' });
  expect(control('aBC2-2')).not.toBeNull();
  await playOnBoard(attackChallenge(RAFT), `${crowd} aBC2-2`.split(' '));
});

test.each([
  ['tA tB vAC1 vBC1', 'C refuses: it has already voted for A in term 1.'],
  ['tA vAB1 oA tB aAB1-1', 'B refuses: it is in term 2, so a letter from term 1 is stale.'],
  ['tA vAB1 oA oA aAB1-2', 'B refuses: its step 1 is empty, but A’s is from term 1.'],
  ['tA vAB1 oA tB vBA2', 'A joins term 2 and steps down. A refuses: B’s log has no entries, and its own has 1.'],
  ['tA vAB1 oA rA tA vAB2 aAB2-1', 'A doesn’t commit: the entry is from term 1, not term 2.'],
  ['tA vAB1 oA rA tA vAB2', 'Its old entries keep their terms'],
  ['tA vAB1 oA tB vBC2 oB aBA2-1', 'A drops Mill, which was never committed'],
])('after the moves %s, the caption explains the outcome of the last one', (ids, words) => {
  const { challenge, positions } = PuzzleAttack.after(kit, attackChallenge(RAFT), ids.split(' '));
  expect(kit.turnWords(challenge, positions)).toContain(words);
});

test.each([
  [{ stale: 'by-log' }, 'tA vAC1 oA tC vCB2 oC aCB2-1 aAB1-1', 'its log has an entry from term 2.'],
  [{ stale: 'leaders' }, 'tA vAC1 oA tC vCB2 aAC1-1', 'it is itself the leader of term 2.'],
  [{ stale: 'by-log' }, 'tA tB tB vAB1', 'B refuses: it is in term 2'],
  [{ votes: 'followers' }, 'tA tB vAB1', 'it is a candidate, and only followers vote'],
  [{ whom: 'marched' }, 'tA vAB1 oA aAB1-1 tC tC vCA2', 'it has marched to step 1, which C’s log doesn’t reach.'],
  [{ whom: 'last-term' }, 'tA vAB1 oA tB vBA2', 'B’s log is empty, and its own ends in term 1.'],
  [{ whom: 'either' }, 'tA vAC1 oA tC vCB2 oC oC rA tA tA vAC3', 'A’s log has 1 entry, and its own has 2.'],
  [{ whom: 'anyone' }, 'tA vAC1 oA tC vCB2 oC rC tC vCA3', 'A votes for C.'],
  [{ check: 'length' }, 'tA vAB1 oA oA aAB1-2', 'its log doesn’t reach step 1.'],
  [{ check: 'exact' }, 'tA vAC1 oA oA tC vCB2 oC oC aCA2-2', 'its log goes beyond step 1.'],
  [{ check: 'not-later', stale: 'obey' }, 'tA vAC1 oA oA tC vCB2 oC aAC1-2', 'from a later term than A’s'],
  [{ follow: 'length' }, 'tA vAB1 oA aAB1-1 mAC1-1', 'its log doesn’t reach step 1.'],
  [{ commit: 'own-orders' }, 'tA vAB1 oA aAB1-1 tB vBC2 aBC2-1', 'another leader ordered the entry.'],
  [{ commit: 'after-own' }, 'tA vAB1 oA rA tA vAB2 aAB2-1', 'its log has no entry from term 2 yet.'],
  [{ commit: 'or-all' }, 'tA vAB1 oA rA tA vAB2 aAB2-1', 'needs all three copies.'],
  [
    { write: 'cut' },
    'tA vAB1 oA oA aAB1-1 aAB1-2 aAB1-1',
    /^B erases its log from step 1, and writes Mill again. B’s log loses Ford/,
  ],
  [{ write: 'unmarched' }, 'tA vAB1 oA oA aAB1-1 aAB1-2 aAB1-1', /^B erases its log from step 1/],
  [{ write: 'unmarched' }, 'tA vAB1 oA oA aAB1-1 aAB1-2 mAB1-1 aAB1-1', /^B has already marched to step 1/],
  [{ write: 'keep' }, 'tA vAC1 oA tC vCB2 oC aCA2-1', 'A never erases, so it keeps Mill at step 1'],
  [{ write: 'conflict' }, 'tA vAB1 oA oA aAB1-1 aAB1-2 aAB1-1', /^B already has Mill at step 1/],
  [{}, 'tA vAB1 oA rA tA vAB2 aAB2-1 oA aAB2-2', /A counts only Ford, from its own term.*That commits Mill too/],
  [
    { commit: 'any' },
    'tA vAB1 oA aAB1-1 oA aAB1-2 tB vBA2 aBA2-2',
    /With 2 copies, B commits Ford. That commits Mill too/,
  ],
  [{ count: 'any-term' }, 'tA tA vAB2 vAC1', /C votes for A\.$/],
])(
  'with the rule variant %o, the caption gives that variant’s reason for the last move of %s',
  (changes, ids, words) => {
    const challenge = { plan: { ...RAFT, ...changes }, start: [], terms: 4, raids: true, keepsRequests: true };
    const { positions } = PuzzleAttack.after(kit, challenge, ids.split(' '));
    expect(kit.turnWords(challenge, positions)).toMatch(words);
  },
);

test('Figure 8 shows an old entry’s term, the loss of a committed entry, and why a new entry ends the attack', async () => {
  const puzzle = model.puzzle('figure-8');
  const after = (ids) => PuzzleAttack.after(kit, puzzle, `vAB3 aAB3-1 ${ids}`.split(' ')).positions;
  await playOnBoard(puzzle, ['vAB3']);
  expect(control('aAB3-1').textContent).toMatch(/3\s+term 1\s+Mill\s+step 1/);
  expect(kit.turnWords(puzzle, after('tC vCB4 aCB4-1'))).toContain('B’s log loses Mill.');
  expect(kit.lossWords(puzzle, after('oA aAB3-2'))).toContain('A majority hold Pass');
  expect(kit.lossWords(puzzle, PuzzleAttack.after(kit, puzzle, ['aCB2-1']).positions)).toContain(
    'neither will vote for it',
  );
});

test('a vote request shows where the candidate’s log ends, once voters look at it', async () => {
  await playOnBoard(model.puzzle('longest-log'), ['tA']);
  expect(control('vAB3').textContent).toMatch(/3\s+last step 2\s+term 1/);
  expect(control('vAB3').textContent).toContain('a log that ends at step 2 in term 1');
  await playOnBoard(model.puzzle('two-leaders'), ['tA']);
  expect(control('vAB1').outerHTML).not.toContain('log');
  await playOnBoard(attackChallenge(RAFT), ['tA']);
  expect(control('vAB1').textContent).toMatch(/1\s+empty log/);
  expect(control('vAB1').textContent).toContain('an empty log');
});

test('an append labels the term of its entry, and of the one before', async () => {
  await playOnBoard(model.puzzle('late-copy'), []);
  expect(control('aAC1-2').textContent).toMatch(/after\s+term 1\s+term 1\s+Ford\s+step 2/);
  expect(control('aAC1-2').textContent).toContain('follows an entry from term 1');
});

test('the board and the caption both say that a stale leader stays in office only because a refusal is captured', async () => {
  const ids = 'tA vAB1 oA tB aAB1-1'.split(' ');
  const told = (more) =>
    kit.turnWords(attackChallenge(RAFT), PuzzleAttack.after(kit, attackChallenge(RAFT), [...ids, ...more]).positions);
  await playOnBoard(attackChallenge(RAFT), ids);
  expect(screen.getByLabelText('Letters to A').textContent).toMatch(/B, term 2\s+refused\s+captured/);
  expect(told([])).toContain('would make A step down, but it is captured');
  expect(told(['vBA2', 'aAB1-1'])).toMatch(/is stale\.$/);
});

test('a remark points out when all of a move’s new letters are hidden because they would change nothing', () => {
  const puzzle = model.puzzle('march-at-once');
  const remark = (ids) => kit.remark(puzzle, PuzzleAttack.after(kit, puzzle, ids.split(' ')).position, false);
  expect(remark('oA tC')).toMatch(/^C’s new letter is idle/);
  expect(['oA', 'oA tB', 'oA tC tC', 'tB vBC2 oB'].map(remark)).toEqual([null, null, null, null]);
});

test('the puzzles don’t speak of a state machine, which only the page on the paper explains', () => {
  for (const id of outline.puzzles) expect(Object.values(kit.puzzleWords(id)).join()).not.toMatch(/state machine/i);
});

test('the plan that a puzzle shows grows from 5 to 12 rules over the first eight puzzles', () => {
  expect(outline.puzzles.slice(0, 8).map((id) => linesOf(model.puzzle(id)).length)).toEqual([
    5, 7, 8, 10, 11, 11, 11, 12,
  ]);
});

test('Chinese never counts a puzzle’s moves in 步, which is a place in the log', () => {
  // Two of the hints are Paxos’s alone.
  const isShared = ([key]) => /^(puzzle|workshop)_(?!hint_cut|hint_refusal)/.test(key);
  const shared = Object.entries(readMessages('zh')).filter(isShared);
  expect(shared.filter(([, text]) => /\} 步|步数|第一步/.test(text))).toEqual([]);
});
