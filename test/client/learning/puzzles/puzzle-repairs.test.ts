/** From a won attack to the summary: the choice of a repair, its trial, and what the browser remembers. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { tick } from 'svelte';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import paxosKit from '#client/protocols/paxos/puzzles/kit.ts';
import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
import { PuzzleRun } from '#client/learning/puzzles/puzzle-run.svelte.ts';
import PuzzleStages from '#client/learning/puzzles/PuzzleStages.svelte';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import PlanCard from '#client/ui/parts/PlanCard.svelte';
import commitKit from '#client/protocols/two-phase-commit/puzzles/kit.ts';
import {
  protocolOfPuzzle,
  allPuzzles,
  shortestSolution,
  solvesPuzzle,
  type PuzzleId,
} from '#shared/learning/puzzles/puzzles.ts';
import { analyse, runSearch } from '#shared/learning/puzzles/search.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { randomWin } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { tap } from '../../support/desk.ts';

afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.restoreAllMocks();
  progress.clear();
  localStorage.clear();
});

const kitOf = (id: PuzzleId) =>
  (protocolOfPuzzle(PROTOCOLS, id).outline.id === 'paxos' ? paxosKit : commitKit) as unknown as PuzzleKit;
const press = (name: string | RegExp) => tap(screen.getByRole('button', { name }));
const text = () => document.body.textContent;
const ATTACK = 's10.d11.d12.s20.d21.d22';

/** Many tests open the same puzzle, whose search may take a second. */
const analyses = new Map();

function open(id: PuzzleId, stored: string, atSummary = false): PuzzleRun {
  // There is no worker here.
  vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (this: PuzzleSearch, challenge) {
    const key = JSON.stringify([id, challenge]);
    if (!analyses.has(key)) analyses.set(key, runSearch(analyse(kitOf(id).model, challenge, [])));
    this.result = analyses.get(key);
    return () => undefined;
  });
  localStorage.setItem(`puzzle:${id}`, stored);
  const run = new PuzzleRun(kitOf(id), id, atSummary);
  render(PuzzleStages, { run, search: new PuzzleSearch(run.kit) });
  return run;
}

test.each([
  [ATTACK, 'Perfectly played!'],
  [`${ATTACK}.aided`, 'You did it in 6 moves'],
])('winning a puzzle with the moves %s shows the heading “%s”', (moves, name) => {
  const run = open('accept-everything', `attack ${moves}`);
  cleanup();
  const search = new PuzzleSearch(run.kit);
  search.start(run.puzzle);
  render(PuzzleStages, { run, search });
  expect(screen.getByRole('heading', { name })).toBeTruthy();
});

describe('the no-promise puzzle, in which the student invents the promise', () => {
  test.each(seedsFrom(1, 60))(
    'rewinds any win to the stale accept, names the promise only once it is found, and keeps the report that it protects: seed %i',
    async (seed) => {
      const win = randomWin(paxosKit.model.puzzle('no-promise'), seed);
      open('no-promise', `choose ${win.map(paxosKit.model.moveId).join('.')} `);
      const [, general] = /now you’re general (\d)/.exec(text());
      const card = (seat) => document.querySelector(`[data-seat=${seat}]`).textContent;
      expect(card('P2')).toMatch(new RegExp(`general ${general}\\s*reports nothing`));
      expect(document.querySelector('.hinted').textContent).toContain('#1 06:00');
      for (const name of ['Refuse it', 'All below #2']) {
        expect(card(`A${general}`)).toContain('nothing accepted');
        expect(text()).not.toMatch(/promis/i);
        await press(name);
      }
      expect(text()).toContain('You’ve invented the promise');
      // With the promise, another general may stop the attack even earlier.
      const [, refuser] = /General (\d) refuses #1/.exec(text());
      expect(card('P2')).toMatch(new RegExp(`general ${refuser}\\s*reports nothing`));
      expect(Object.values(progress.kept.concepts)).toEqual([{ asked: 1, recent: [true] }]);
    },
  );

  test('a wrong answer shows what goes wrong, doesn’t finish the puzzle, and isn’t recorded as a miss', async () => {
    open('no-promise', `choose ${shortestSolution(PROTOCOLS, 'no-promise').join('.')} lock.promise_any`);
    for (const name of ['Accept it', /warn/]) {
      await press(name);
      expect(text()).toMatch(/07:00\s*chosen.*06:00\s*chosen/s);
      await press('Rewind again');
    }
    for (const name of ['Refuse it', 'All of them', 'All except #2']) await press(name);
    expect(text()).toContain('deadlock');
    expect(progress.isDone('no-promise')).toBe(false);
    expect(progress.kept.concepts).toBeUndefined();
  });
});

test('in the no-report puzzle, the student discovers phase 1 as an officer, and then which time to propose', async () => {
  open('no-report', 'choose  ask_latest');
  expect(text()).not.toMatch(/06:00|prepare/);
  for (const name of ['Never propose', 'Ask a general', 'Nothing', '07:00', 'Rewind again']) await press(name);
  expect(document.querySelector('[data-seat=A1]').textContent).toContain('06:00');
  expect([document.querySelector('.chosen'), progress.isDone('no-report')]).toEqual([null, false]);
  await press('06:00');
  expect([text(), progress.isDone('no-report')]).toEqual([expect.stringContaining('Ask first'), true]);
});

test('the no-report puzzle rewinds the student’s own attack to officer 2’s turn, and shows the general’s report', async () => {
  const card = (seat) => document.querySelector(`[data-seat=${seat}]`).textContent;
  open('no-report', 'choose s10.d13.d12.s20.d23.d21 ');
  await press('Ask a general');
  expect(text()).toContain('General 2 reports 06:00');
  expect(card('P2')).toMatch(/general 2\s*reports #1 06:00/);
  await press('07:00');
  expect(card('P2')).toContain('reports #1 06:00');
  expect(
    ['A1', 'A2', 'A3'].map((seat) =>
      card(seat)
        .match(/0\d:00/g)
        .join(),
    ),
  ).toEqual(['07:00', '06:00', '07:00,06:00']);
});

test('moves are scored only once the student plays a finished puzzle again', () => {
  const run = open('accept-everything', `attack ${ATTACK}`);
  run.finish();
  expect(run.isScored).toBe(false);
  run.begin();
  expect(run.isScored).toBe(true);
});

test('a rule shown on its own names its role, and isn’t phrased as an instruction', () => {
  const plan = paxosKit.planOf(paxosKit.model.puzzle('memory-only'));
  render(PlanCard, { plan, active: ['store'], folded: true });
  expect(document.querySelector('summary').textContent).toMatch(
    /Each general:\s+Promises and acceptances stay unwritten/,
  );
});

const FLAWED = allPuzzles(PROTOCOLS).filter((id) => kitOf(id).model.puzzle(id).flaw !== null);

describe.each(FLAWED)('the puzzle %s', (id) => {
  const kit = kitOf(id);
  const puzzle = kit.model.puzzle(id);
  const { line = '', repairs = [], right = '' } = puzzle.flaw ?? {};

  // The other puzzles have no list of repairs.
  if (kit.discoveryOf?.(right) === undefined)
    test('practice counts the right repair once if it is the first try, and never counts a wrong one', async () => {
      const wrong = repairs.filter((one) => one !== right).slice(0, 1);
      for (const { picks, answers } of [
        { picks: [...wrong, right], answers: wrong.length === 0 ? [[true]] : [] },
        { picks: [right, right], answers: [[true]] },
      ]) {
        progress.clear();
        const run = open(id, `choose ${shortestSolution(PROTOCOLS, id).join('.')} `);
        for (const repair of picks) {
          run.stage = 'choose';
          await tick();
          await tap(document.querySelector(`[data-choice=${repair}]`));
          run.predict(repair, 0);
          await tick();
        }
        expect(Object.values(progress.kept.concepts ?? {}).map(({ recent }) => recent)).toEqual(answers);
        cleanup();
      }
    });

  test('the flawed rule stays highlighted throughout the attack', async () => {
    const { attempt } = open(id, 'attack');
    const faulty = kit
      .planOf(puzzle)
      .flatMap(({ lines }) => lines)
      .find((one) => one.id === line);
    for (const one of shortestSolution(PROTOCOLS, id).slice(attempt.moves.length)) {
      expect([...document.querySelectorAll('.code .active')].map((rule) => rule.textContent)).toEqual([
        expect.stringContaining(faulty.text),
      ]);
      expect(document.querySelectorAll('.say p')).toHaveLength(0);
      attempt.play(kit.model.legalMove(puzzle, attempt.position, one));
      await tick();
    }
    expect(attempt.isWon).toBe(true);
  });

  test('each repair rewords the flawed rule differently, and each wrong repair has an explanation of why it fails', () => {
    const texts = [puzzle, ...repairs.map((repair) => kit.model.repaired(puzzle, repair))].map(
      (challenge) =>
        kit
          .planOf(challenge)
          .flatMap(({ lines }) => lines)
          .find((one) => one.id === line)?.text,
    );
    expect(texts).not.toContain(undefined);
    expect(new Set(texts).size).toBe(repairs.length + 1);
    expect(repairs.filter((repair) => kit.failureWords(repair) === '')).toEqual([right]);
  });
});

test.each([
  ['accept-everything', 'General 1 refuses 07:00'],
  ['first-order-wins', '07:00 is chosen'],
  ['no-report', 'Officer 2 adopts 06:00'],
  ['one-reply', 'Officer 2 adopts 06:00'],
  ['no-promise', 'General 2 refuses #1 06:00'],
  ['first-report', 'Officer 3 adopts 07:00'],
  ['same-number', '07:00 is chosen'],
  ['memory-only', 'Officer 2 adopts 06:00'],
  ['majority-commit', 'That isn’t enough to commit yet'],
  ['leave-after-yes', 'It stays prepared and waits'],
] as const)(
  'the summary of %s opens without solving it, shows the move where the attack fails, and saves no progress',
  (id, caption) => {
    open(id, 'attack s10 ', true).save();
    expect(text()).toContain(caption);
    expect(text()).toContain(kitOf(id).puzzleWords(id).takeaway);
    expect(screen.getByRole('link', { name: 'Play this puzzle' }).getAttribute('href')).toBe(`/puzzles/${id}`);
    expect([progress.isDone(id), localStorage.getItem(`puzzle:${id}`)]).toEqual([false, 'attack s10 ']);
  },
);

test('after the right repair, the attack replays up to the move that now fails, and waits for “Play on”', async () => {
  vi.useFakeTimers();
  open('accept-everything', `choose ${ATTACK} `);
  await press(/hold one already/);
  expect(progress.isDone('accept-everything')).toBe(true);
  expect(text()).toContain('Replaying the attack');
  await vi.advanceTimersByTimeAsync(10_000);
  expect(text()).toContain('General 1 refuses 07:00');
  expect(document.querySelector('.added')?.textContent).toContain('hold one already');
  await press('Play on');
  await vi.advanceTimersByTimeAsync(60_000);
  expect(screen.queryByRole('button', { name: 'Play on' })).toBeNull();
  expect(screen.queryByRole('link', { name: /^Next: / })).not.toBeNull();
});

describe('predicting a repair’s effect before the attack is replayed', () => {
  const won = (id: PuzzleId) => `choose ${shortestSolution(PROTOCOLS, id).join('.')} `;
  const choose = (repair: string) => tap(document.querySelector(`[data-choice=${repair}]`));

  function runOf(id: PuzzleId): PuzzleRun {
    localStorage.setItem(`puzzle:${id}`, won(id));
    return new PuzzleRun(kitOf(id), id);
  }

  test.each(FLAWED)(
    'every repair of %s has a prediction with two or three options, including the right answer',
    (id) => {
      const run = runOf(id);
      for (const repair of run.puzzle.flaw.repairs) {
        const { options, answer } = run.prediction(repair);
        expect(options).toContain(answer);
        expect([2, 3]).toContain(new Set(options).size);
      }
    },
  );

  test.each([
    ['one-reply', 'ask_majority', '06:00', 'You predicted it! Any majority includes'],
    ['one-reply', 'ask_majority', '07:00', 'Not as predicted. Officer 2 adopts 06:00.'],
    ['first-report', 'commonest_report', '08:00', 'You predicted it! This repair fails.'],
    [
      'majority-commit',
      'quiet_majority',
      'Commit',
      'Not as predicted. The officer gets yes from general 2. That isn’t enough',
    ],
  ])(
    '%s, %s: the student predicts “%s”, and only the replay reveals whether that was right',
    async (id, repair, option, mark) => {
      const { kit } = open(id, won(id));
      if (id === 'first-report') await press('07:00');
      for (const next of [() => choose(repair), () => press(option), () => press('Skip to the result')]) {
        for (const spoiler of [mark, kit.puzzleWords(id).earned]) expect(text()).not.toContain(spoiler);
        await next();
      }
      expect(text()).toContain(mark);
    },
  );

  test.each([
    ['accept-everything', 'first_only', 'What will general 1 do with 07:00?', 'Refuse'],
    ['accept-everything', 'later_time', 'What will general 2 do with 07:00?', 'Accept'],
    ['first-order-wins', 'numbers', 'What will general 1 do with #2 07:00?', 'Accept'],
    ['first-order-wins', 'same_time', 'Will the same attack still work?', 'It still works'],
    ['one-reply', 'ask_majority', 'what will officer 2 propose?', '06:00'],
    ['first-report', 'highest_report', 'what will officer 3 propose?', '07:00'],
    ['first-report', 'commonest_report', 'what will officer 3 propose?', '08:00'],
    ['paxos-stall', 'leader', 'do with #3 06:00?', 'Accept'],
    ['late-promise', 'count_generals', 'what will officer 1 propose?', 'Nothing yet'],
    ['leave-after-yes', 'attack_anyway', 'do after timing out?', 'Attack'],
    ['leave-after-yes', 'keep_waiting', 'do after timing out?', 'Keep waiting'],
  ])('%s, %s: the answer to “%s” is “%s”', (id, repair, question, answer) => {
    expect(runOf(id).prediction(repair)).toMatchObject({ question: expect.stringContaining(question), answer });
  });

  test('the board outlines the letter that the question is about', async () => {
    const run = open('accept-everything', `choose ${ATTACK} `);
    run.stage = { step: 'predict', repair: 'first_only' };
    await tick();
    expect([...document.querySelectorAll('.hinted')].map((one) => one.textContent)).toEqual([
      expect.stringContaining('07:00'),
    ]);
  });

  test.each([
    ['accept-everything', 'later_time', 'A2'],
    ['accept-everything', 'first_only', 'A1'],
    ['one-reply', 'ask_majority', 'A1'],
  ])('in %s, the prediction on %s outlines the general whom it names', async (id, repair, seat) => {
    const run = open(id, won(id));
    run.stage = { step: 'predict', repair };
    await tick();
    expect(run.prediction(repair).question).toContain(`general ${seat[1]}`);
    const outlined = [...document.querySelectorAll('[data-seat] .active')];
    expect(outlined.map((lines) => lines.closest('[data-seat]').dataset.seat)).toEqual([seat]);
  });

  test('the question follows the student’s own attack', () => {
    const run = open('accept-everything', 'choose s20.d23.d22.s10.d13.d11 ');
    expect(run.prediction('first_only').question).toBe('What will general 3 do with 06:00?');
    expect(run.prediction('later_time').answer).toBe('Refuse');
  });

  test('until the student predicts, nothing is saved as tried or done, and a reload returns to the list of repairs', async () => {
    const run = open('one-reply', won('one-reply'));
    await choose('ask_majority');
    run.save();
    expect(progress.isDone('one-reply')).toBe(false);
    expect(new PuzzleRun(run.kit, run.id)).toMatchObject({ stage: 'choose', tried: [] });
  });
});

/** Some puzzles open with a film of the rounds before the student's first move. */
async function skipPrologue(): Promise<void> {
  await press('Skip to the result');
  await tap(document.querySelector('.actions .primary'));
}

const WINNABLE = allPuzzles(PROTOCOLS).filter((id) => !kitOf(id).model.puzzle(id).isImpossible);

test.each(WINNABLE)(
  'the puzzle %s has a unique goal heading, which stays on screen after a move and a hint',
  async (id) => {
    const run = open(id, 'attack  ');
    if (id === 'same-number') await skipPrologue();
    const task = run.kit.taskWords(id);
    await tap(document.querySelector('[data-move]'));
    await press('Hint');
    expect(screen.getByRole('heading', { name: `Goal: ${task}.` })).toBeTruthy();
    expect(allPuzzles(PROTOCOLS).filter((other) => kitOf(other).taskWords(other) === task)).toEqual([id]);
  },
);

test('a wrong repair that stops the first attack is broken by a new one, which the student watches or finds', async () => {
  open('accept-everything', `choose ${ATTACK} `);
  const tryEarlier = async () => {
    await press(/an earlier time/);
    await press('Skip to the result');
  };
  await tryEarlier();
  await press('Show me');
  await press('Skip to the result');
  expect(text()).toContain('This repair fails.');
  await press('Try another repair');
  expect(screen.getByRole('button', { name: /an earlier time/ }).textContent).toContain('Failed');

  await tryEarlier();
  await press('Let me find it');
  for (const id of 's20 d21 d22 s10 d11 d12'.split(' ')) await tap(document.querySelector(`[data-move=${id}]`));
  expect(screen.queryByRole('heading', { name: 'You broke the repair' })).not.toBeNull();
  expect(progress.isDone('accept-everything')).toBe(false);
});

test.each([
  ['their own first attack', 's10.d13.d12.s20.d22.d23', 's10.d13.d12.s20.d22.d23'],
  ['the shortest, if numbers stop theirs', 's20.d21.d22.s10.d11.d12', ATTACK],
])('the no-report puzzle opens by replaying an attack on the student’s first puzzle: %s', (_, first, replayed) => {
  localStorage.setItem('puzzle:accept-everything', `end ${first} first_only`);
  const { stage, attack, kit } = open('no-report', '');
  expect([stage, attack.map(kit.model.moveId).join('.')]).toEqual(['old-attack', replayed]);
});

const move = async (ids: string) => {
  for (const id of ids.split(' ')) await tap(document.querySelector(`[data-move=${id}]`));
};

test('the first-report puzzle starts with preset moves that Undo keeps, and can still be won in the fewest moves', async () => {
  const { attempt, kit, puzzle } = open('first-report', '');
  expect(text()).toContain('06:00 has reached only general 1');
  await press('Undo');
  expect(attempt.saved).toBe('s10.d11.d12.d11');
  const rest = 's20 d22 d23 d22 d23 s30 d31 d32 d31 d32'.split(' ');
  for (const one of kit.model.movesNamed(puzzle, rest, attempt.position)) attempt.play(one);
  expect(attempt.stars(14)).toEqual({ solved: true, par: true, unaided: true });
});

test.each([
  ['first-report', 14, 's20 d22 d23 d22 d23 s30 d31 d32 d31 d32'],
  ['memory-only', 11, 'r01 s20 d21 d23 d21 d23'],
] as const)(
  '%s leaves its preset opening moves out of the move count shown, but includes them in the stored best',
  async (id, shortest, ids) => {
    const run = open(id, '');
    const own = ids.split(' ').length;
    expect([run.attempt.spent, run.attempt.par(shortest)]).toEqual([0, own]);
    await move(ids);
    expect([run.attempt.spent, run.attempt.stars(shortest).par]).toEqual([own, true]);
    run.markDone();
    expect(progress.kept.items[id]).toEqual({ fewest: shortest });
  },
);

test('a puzzle that was saved without the preset opening moves continues as saved, and Restart adds them', async () => {
  const { attempt } = open('first-report', 'attack s20.d21 ');
  await press('Undo');
  expect([attempt.moveIds, attempt.spent, attempt.par(14)]).toEqual([['s20'], 1, 14]);
  await press('Restart');
  expect(attempt.saved).toBe('s10.d11.d12.d11');
});

test('the first-report puzzle leads on to the argument', () => {
  progress.finish('first-report');
  open('first-report', 'end  highest_report');
  expect(screen.getByRole('link', { name: /^Next: / }).getAttribute('href')).toBe('/course/argument');
});

test('after the one-reply puzzle, the Next link appears only once the student picks three of five generals', async () => {
  progress.finish('one-reply');
  open('one-reply', 'end  ask_majority');
  await press('Continue');
  for (const general of [5, 4, 3]) {
    expect(document.querySelector('.next')).toBeNull();
    await fireEvent.click(screen.getByRole('button', { name: new RegExp(`^General ${general}`) }));
  }
  expect(document.querySelector('.next a.primary')).not.toBeNull();
});

test('the same-number puzzle offers the officer’s retry as its only first move, and its first hint states a goal', async () => {
  open('same-number', '');
  await skipPrologue();
  expect([...document.querySelectorAll('[data-move]')].map((one) => one.getAttribute('data-move'))).toEqual(['s20']);
  await press('Hint');
  expect(text()).toContain('Keep it from hearing of #3.');
});

describe('the same-number puzzle’s repair', () => {
  /** A solution as release 0.9.0 stored it, when the puzzle had no repair. */
  const STORED = 's20.d21.d22.d21.d22';
  const officer = () => document.querySelector('[data-seat=P3]').textContent;

  test('leaves a solution from release 0.9.0 valid, in the browser and as homework', () => {
    expect(solvesPuzzle(PROTOCOLS, 'same-number', STORED.split('.'))).toBe(true);
    progress.finish('same-number');
    expect(open('same-number', `attack ${STORED} `).attempt.isWon).toBe(true);
    expect(progress.isDone('same-number')).toBe(true);
  });

  test('is chosen after officer 3 has attacked alone, and then the armies attack together', async () => {
    vi.useFakeTimers();
    open('same-number', '');
    await skipPrologue();
    expect(officer()).toMatch(/heard of\s*#1 06:00.*heard of\s*#3 06:00.*“06:00 is chosen”/s);
    await move(STORED.replaceAll('.', ' '));
    expect(text()).toContain('army 2 attacks at 07:00 and army 3 attacks at 06:00');
    await press('Repair the plan');
    for (const name of ['Two accept it', 'Rewind again', 'All three accept it']) await press(name);
    expect(progress.isDone('same-number')).toBe(false);

    await press('Two accept the same number');
    expect(progress.isDone('same-number')).toBe(true);
    expect(document.querySelector('.added').textContent).toContain('same number');
    expect(officer()).not.toContain('06:00 is chosen');
    await vi.advanceTimersByTimeAsync(60_000);
    expect(text()).toMatch(/At dawn, [^.]*07:00/);
    expect(text()).not.toContain('attacks at 06:00');
  });
});

test('in the first-report puzzle, the student supposes that the silent general accepted before choosing a repair', async () => {
  open('first-report', `choose ${shortestSolution(PROTOCOLS, 'first-report').join('.')} `);
  expect(text()).toContain('General 3 is silent. Suppose it accepted #2 too.');
  await press('06:00');
  expect(text()).toContain('07:00 is chosen already');
  expect(document.querySelector('[data-choice]')).toBeNull();
  await press('07:00');
  expect([document.querySelectorAll('[data-choice]').length, progress.isDone('first-report')]).toEqual([4, false]);
});

test('a note that replies come straight back appears only for the first prepare that the student delivers', async () => {
  open('one-reply', '');
  await move('s10 d11');
  expect(text()).toContain('come straight back');
  await move('d11');
  expect(text()).not.toContain('come straight back');
});

test('puzzle progress that an earlier release stored still opens', () => {
  expect(open('accept-everything', `choose ${ATTACK} unanimous.later_time`)).toMatchObject({
    stage: 'choose',
    tried: ['later_time'],
  });
  progress.finish('no-report');
  expect(open('no-report', `end ${ATTACK} lower_wins.ask`)).toMatchObject({ stage: 'end', isRepaired: true });
  expect(open('one-reply', 'interlude s10 ask_majority')).toMatchObject({ stage: 'attack', tried: [] });
});
