/** How Raft's track teaches: its order, its predictions, words that agree with the board, and when copies appear. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
import { PuzzleRun } from '#client/learning/puzzles/puzzle-run.svelte.ts';
import RepairChoice from '#client/learning/puzzles/RepairChoice.svelte';
import RepairPrediction from '#client/learning/puzzles/RepairPrediction.svelte';
import PositionBoard from '#client/learning/puzzles/PositionBoard.svelte';
import { gapOfLine } from '#client/learning/workshop/kit.ts';
import { language } from '#client/platform/i18n/language.svelte.ts';
import kit from '#client/protocols/raft/puzzles/kit.ts';
import { raftWorkshopKit, raftWorkshopTask } from '#client/protocols/raft/workshop/kit.ts';
import { readMessages } from '../../../../tools/message-catalogue.ts';
import { Dice } from '#shared/engine/game/dice.ts';
import { trackWith } from '#shared/learning/course/course.ts';
import { solvesPuzzle } from '#shared/learning/puzzles/puzzles.ts';
import { runSearch, searchForWin } from '#shared/learning/puzzles/search.ts';
import { CHOICES, RAFT } from '#shared/protocols/raft/design.ts';
import { raft } from '#shared/protocols/raft/index.ts';
import { isLong } from '../../../support/seeds.ts';

afterEach(cleanup);

const { model } = kit;
const CORE = trackWith('raft').items.filter(({ core }) => core);
const after = (id, moves) => PuzzleAttack.after(kit, model.puzzle(id), moves.split(' '));
const tap = (name) => fireEvent.click(screen.getByRole('button', { name }));

test('the core path has at most three puzzles in a row without an interactive page or picture', () => {
  expect(CORE.map(({ kind, id }) => (kit.interludeAfter(id) ? 'puzzle,picture' : kind)).join()).not.toMatch(
    /(puzzle,){4}/,
  );
});

test.each([
  [/safety|heartbeat/, 'split-vote'],
  [/AppendEntries|previous entry/, 'patchwork'],
  [/RequestVote/, 'empty-handed'],
  [/[Rr]epeat/, 'late-copy'],
  [/old term/, 'figure-8'],
  [/raid|disk/, 'raft-workshop'],
])('the term %s is first mentioned in the course item %s', (term, first) => {
  const pages = { 'quiet-term': 'quiet', 'split-vote': 'split', 'log-repair': 'repair', 'raft-workshop': 'workshop' };
  const messages = Object.entries(readMessages('en'));
  const mentions = ({ id }) => {
    const prefix = `raft_${pages[id] ?? `puzzle_${id.replaceAll('-', '_')}`}`;
    return messages.some(([key, text]) => key.startsWith(prefix) && term.test(text));
  };
  expect(CORE.find(mentions).id).toBe(first);
});

describe('the prediction question after a puzzle’s repair', () => {
  test.each([
    ['two-leaders', 'two-leaders', 'who leads', 'A', 'Only A leads'],
    ['two-leaders', 'unanimous', 'who leads', 'Nobody', 'Nobody leads'],
    ['march-at-once', 'march-at-once', 'What does A do', 'Writes and waits', 'needs another copy'],
    ['march-at-once', 'no_objection', 'What does B do', 'Writes and marches', 'B commits'],
    ['old-leader', 'old-leader', 'who refuses', 'B and C', 'B and C would'],
    ['old-leader', 'leaders_refuse', 'who refuses', 'C', 'C would'],
    ['patchwork', 'patchwork', 'A’s log hold', 'Mill', 'A refuses'],
    ['patchwork', 'not_later', 'A’s log hold', 'Mill and Pass', 'A writes Pass'],
    ['empty-handed', 'empty-handed', 'who could win', 'A and B', 'A and B could. Nobody else would vote for C'],
    ['empty-handed', 'covers_route', 'who could win', expect.stringMatching(/^A, B,? and C$/), 'B would'],
    ['longest-log', 'longest-log', 'How many votes', '1', 'Just its own'],
    ['longest-log', 'term_or_length', 'How many votes', '3', '3 votes'],
    ['late-copy', 'late-copy', 'What will B lose', 'Nothing', 'Nothing is lost'],
    ['late-copy', 'keep_route', 'What will A lose', 'Nothing', 'A has already marched to step 2'],
    ['figure-8', 'figure-8', 'Will A march', 'No', 'A doesn’t commit'],
    ['figure-8', 'own_orders', 'Will C march', 'Yes', 'C commits Ford'],
    ['forgotten-vote', 'wait_to_vote', 'lose', 'Its vote', 'forgets its vote'],
  ])('in puzzle %s, repaired with %s, asks “%s”', (id, repair, asked, answer, told) => {
    expect(new PuzzleRun(kit, id).prediction(repair)).toMatchObject({
      question: expect.stringContaining(asked),
      answer,
      outcome: expect.stringContaining(told),
    });
  });

  test.each(raft.outline.puzzles)(
    'has exactly one right option, even after puzzle %s is won with needless extra moves',
    (id) => {
      for (let seed = 0; seed < (isLong ? 40 : 4); seed += 1) {
        const run = new PuzzleRun(kit, id);
        const dice = new Dice(`${id} ${seed}`);
        const { attempt, puzzle } = run;
        const win = () => runSearch(searchForWin(model, puzzle, attempt.position)).moves;
        for (let detours = 0; detours < 8; detours += 1) {
          attempt.play(dice.shuffled(model.legalMoves(puzzle, attempt.position))[0]);
          if (win() === undefined) attempt.undo();
        }
        for (const move of win()) attempt.play(move);
        for (const repair of puzzle.flaw.repairs) {
          const { at, options, answer } = run.prediction(repair);
          const game = `${repair} after ${attempt.saved}`;
          expect(at, game).toBeGreaterThan(puzzle.start.length);
          expect(options.length, game).toBeGreaterThan(1);
          expect(
            options.filter((option) => option === answer),
            game,
          ).toHaveLength(1);
        }
      }
    },
  );

  test.each([
    ['ACBC', 'A and B', true],
    ['A', 'A', false],
    ['', 'Nobody', false],
  ])(
    'is answered by tapping the generals “%s” on the board, which gives the answer %s',
    async (taps, answer, isRight) => {
      const run = new PuzzleRun(kit, 'empty-handed');
      render(RepairPrediction, { run, repair: run.id });
      for (const name of taps) await tap(`General ${name}`);
      await tap(`My answer: ${answer}`);
      expect(run.guess(run.id).isRight).toBe(isRight);
    },
  );
});

describe('a prediction question about a letter that is sent to two generals', () => {
  const lane = (name) => screen.getByLabelText(`Letters to ${name}`);

  test.each([
    ['old-leader', 'old-leader'],
    ['old-leader', 'leaders_refuse'],
    ['old-leader', 'stale_by_log'],
    ['longest-log', 'longest-log'],
  ])('in %s, repaired with %s, outlines the letter in both lanes', (id, repair) => {
    render(RepairPrediction, { run: new PuzzleRun(kit, id), repair });
    expect(['A', 'B', 'C'].map((name) => lane(name).querySelectorAll('.hinted').length)).toEqual([0, 1, 1]);
  });

  test.each([
    ['old-leader', 'old-leader', 'A', ['B', 'C']],
    ['old-leader', 'leaders_refuse', 'A', ['C']],
    ['empty-handed', 'empty-handed', 'C', ['A', 'B']],
    ['longest-log', 'longest-log', 'A', ['B', 'C']],
    ['longest-log', 'last_term', 'A', ['B', 'C']],
  ])('in %s, repaired with %s, is answered by drawing every refusal to %s', (id, repair, sender, refusers) => {
    const run = new PuzzleRun(kit, id);
    const { challenge, positions } = run.trial(repair);
    const shown = positions.slice(0, run.prediction(repair).at + 1);
    render(PositionBoard, { picture: kit.boardPositionOf(challenge, shown) });
    const replies = lane(sender).textContent.matchAll(/(\w), term \d\s+refused/g);
    expect(Array.from(replies, ([, name]) => name)).toEqual(refusers);
    for (const name of refusers) expect(kit.turnWords(challenge, shown)).toMatch(new RegExp(`${name} [^.]*refuses`));
  });
});

describe.each(['en', 'zh'])('in %s, length doesn’t give away the right answer', (locale) => {
  beforeEach(() => language.choose(locale));
  afterEach(() => language.choose('en'));

  /** How much longer the first text is than the longest of the others. */
  const leadOf = ([right, ...wrong]) => right.length / Math.max(...wrong.map(({ length }) => length));

  test('the right option for a blank in the workshop is never clearly the longest', () => {
    for (const [line, choices] of Object.entries(CHOICES).filter(([one]) => !raftWorkshopTask.given.includes(one))) {
      const texts = choices.map((choice) => gapOfLine(raftWorkshopKit, { ...RAFT, [line]: choice }, line).words);
      expect(leadOf(texts), line).toBeLessThan(1.1);
    }
  });

  test.each([
    ['split_dice', 'split_double', 'split_revote'],
    ['endings_empty', 'endings_copy', 'endings_wait'],
  ])('the right button, %s, is no longer than the wrong ones', (...keys) => {
    expect(leadOf(keys.map((key) => readMessages(locale)[`raft_${key}_button`]))).toBeLessThanOrEqual(1);
  });
});

test('across the core puzzles, the right repair appears in every list position, and in none over half the time', () => {
  const places = CORE.filter(({ kind }) => kind === 'puzzle').map(({ id }) => {
    cleanup();
    const run = new PuzzleRun(kit, id);
    render(RepairChoice, { run, flaw: run.puzzle.flaw });
    return [...document.querySelectorAll('[data-choice]')].findIndex(({ dataset }) => dataset.choice === id);
  });
  const counts = [0, 1, 2].map((place) => places.filter((one) => one === place).length);
  expect(counts).not.toContain(0);
  expect(Math.max(...counts)).toBeLessThanOrEqual(places.length / 2);
});

test('a prediction doesn’t show how the previous letter was answered', () => {
  render(RepairPrediction, { run: new PuzzleRun(kit, 'figure-8'), repair: 'figure-8' });
  expect(document.querySelector('.hinted')).not.toBeNull();
  expect(document.querySelector('.answer, .camp.active')).toBeNull();
});

test('a follower’s commit of a rival leader’s entry of the same term is explained, as the workshop’s rule allows', () => {
  const challenge = { plan: { ...RAFT, votes: 'many' }, start: [], terms: 1 };
  const { positions } = PuzzleAttack.after(kit, challenge, 'tA tB vAC1 vBC1 oA oB aBC1-1 aAC1-1 mAC1-1'.split(' '));
  expect(kit.highlight(challenge, positions)).toMatch(/C’s step 1 differs from A’s, but has the same term.*to Ford/);
  const lines = raftWorkshopKit.board.planOf(challenge).flatMap((section) => section.lines);
  expect(lines.find(({ id }) => id === 'follow').text).toContain('term matches');
});

describe('a delivered letter', () => {
  function letter(id, moves, move, hinted?) {
    const { challenge, positions } = after(id, moves);
    render(PositionBoard, { picture: kit.boardPositionOf(challenge, positions), onmove: () => {}, hinted });
    return document.querySelector(`[data-move=${move}]`);
  }

  test('leaves the board in puzzles before “A late copy”, unless a hint needs it', () => {
    expect(letter('patchwork', 'oC oC aCB2-1 aCB2-2', 'aCB2-1')).toBeNull();
    expect(letter('patchwork', 'oC oC aCB2-1 aCB2-2', 'aCB2-1', 'aCB2-1')).not.toBeNull();
  });

  test('can be delivered again, and isn’t marked as a repeat, if the recipient’s log didn’t match', () => {
    expect(letter('patchwork', 'oC oC aCB2-2 aCB2-1', 'aCB2-2').textContent).not.toContain('again');
  });

  test('stays on the board, marked as a repeat, in the puzzle “A late copy”', () => {
    expect(letter('late-copy', '', 'aAB1-1').textContent).toContain('step 1 again');
  });

  test('may still arrive twice in a stored solution', () => {
    expect(solvesPuzzle([raft], 'old-leader', 'oA aAB1-1 aAB1-1 oC aCB2-1'.split(' '))).toBe(true);
  });
});

test('the Leader Completeness picture shows that a rival can’t win without a committed entry, or skip it', async () => {
  render(kit.interludeAfter('longest-log'), { children: createRawSnippet(() => ({ render: () => '<p>Next</p>' })) });
  const general = (name) => screen.getByRole('button', { name: new RegExp(`^General ${name}`) });
  for (const name of 'EB') await fireEvent.click(general(name));
  expect(general('D').textContent).toContain('2 votes');
  screen.getByText(/any three include a holder/);
  await tap('Continue');
  for (const name of 'DE') {
    await fireEvent.click(general(name));
    expect(screen.queryByText('Next')).toBeNull();
  }
  await fireEvent.click(general('C'));
  await tap('Send Lake to D');
  expect(general('D').textContent).not.toMatch(/Lake|Yes/);
  expect(general('D').textContent).toContain('No');
  await tap('Back up, and send both');
  expect(general('D').textContent).toMatch(/Pass.*Lake/s);
  screen.getByText(/Leader Completeness: every later leader holds every committed entry/);
  screen.getByText('Next');
});
