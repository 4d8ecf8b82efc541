/** The workshop's tasks, and the words for whatever design a student makes. */
import { cleanup, fireEvent, render, screen, within } from '../../support/render.ts';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { language } from '#client/platform/i18n/language.svelte.ts';
import { highlight } from '#client/protocols/paxos/puzzles/film.ts';
import { boardPositionOf } from '#client/protocols/paxos/puzzles/board-position.ts';
import { turnWords } from '#client/protocols/paxos/puzzles/words.ts';
import { planLines } from '#client/protocols/paxos/words/plan.ts';
import { kit, WORKSHOP_TASKS } from '#client/protocols/paxos/workshop/kit.ts';
import Workshop from '#client/protocols/paxos/workshop/PaxosWorkshop.svelte';
import { Workbench } from '#client/learning/workshop/bench.svelte.ts';
import { designFaultWords } from '#client/learning/workshop/kit.ts';
import { blankSavedWork } from '#client/learning/workshop/stored-work.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import SearchStatus from '#client/learning/puzzles/SearchStatus.svelte';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import {
  attackChallenge,
  CHOICES,
  LINE_IDS,
  outageChallenge,
  planOf,
  SANDBOX_CHOICES,
  TEXTBOOK,
} from '#shared/protocols/paxos/puzzles/design.ts';
import { legalMoves, moveId, positionsOf } from '#shared/protocols/paxos/puzzles/moves.ts';
import { challengeOf } from '#shared/protocols/paxos/puzzles/sandbox.ts';
import { prngOf } from '../../../support/prng.ts';
import { randomMoves, solve } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';
import { tap } from '../../support/desk.ts';

beforeEach(() => {
  localStorage.clear();
  progress.clear();
});

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  language.choose('en');
});

/** Null if the design wins. */
function battle(design, down) {
  for (const challenge of [attackChallenge(design), outageChallenge(attackChallenge(design), down)]) {
    const found = solve(challenge);
    if (found.kind !== 'none')
      return { line: kit.lineAtFault(design, challenge, found.moves ?? []), goal: challenge.goal.kind };
  }
  return null;
}

const IDS = Object.keys(WORKSHOP_TASKS);
const benchFor = (id, isDone = false) => new Workbench(kit, id, WORKSHOP_TASKS[id], isDone);

function fill(bench, changes = {}) {
  for (const line of bench.blanks) bench.write(line, TEXTBOOK[line]);
  for (const [line, choice] of Object.entries(changes)) bench.write(line, choice);
  return bench;
}

test.each(IDS)(
  'the task %s starts with all but its locked and given rules blank, and every solution that its hints use survives attack',
  (id) => {
    const { locked, given = [], answers, down } = WORKSHOP_TASKS[id];
    expect(benchFor(id).blanks).toEqual(
      Object.keys(CHOICES).filter((line) => !(line in locked) && !given.includes(line)),
    );
    for (const changes of answers) expect(battle({ ...TEXTBOOK, ...locked, ...changes }, down)).toBeNull();
  },
);

test.each([
  ['workshop', { numbers: 'shared', ask: '3', value: 'own', raise: 'no' }, ['ask', 'numbers', 'raise', 'value']],
  ['workshop', { accept: 'exactly', raise: 'no', store: 'memory' }, ['store']],
  ['one-acceptance', {}, ['ask']],
  ['never-raise', {}, ['accept']],
  ['trust-first', {}, ['quorum']],
  ['trust-first', { ask: '3', report: 'nothing' }, ['report']],
])(
  'in %s with the changes %o, a hint after each defeat fixes the faulty rules and no others',
  (id, changes, repaired) => {
    const bench = fill(benchFor(id), changes);
    for (let fault; (fault = battle(bench.design, WORKSHOP_TASKS[id].down));) {
      bench.face();
      bench.lose(fault);
      bench.hint();
    }
    expect(bench.work.hinted.toSorted()).toEqual(repaired);
  },
);

test.each(['en', 'zh'])('in %s, the right choice doesn’t stand out by its length', (locale) => {
  language.choose(locale);
  for (const [line, choices] of Object.entries(CHOICES)) {
    const [right, ...wrong] = choices.map(
      (choice) =>
        planLines(planOf({ ...TEXTBOOK, [line]: choice })).find(({ id }) => id === LINE_IDS[line]).gap.words.length,
    );
    expect(right, line).toBeLessThanOrEqual(1.2 * Math.max(...wrong));
    expect(right, line).toBeGreaterThanOrEqual(0.8 * Math.min(...wrong));
  }
});

test('no choice changes the wording of another line, which would give away that it is wrong', () => {
  const others = (design, line) => planLines(planOf(design)).filter(({ id }) => id !== LINE_IDS[line]);
  for (const [line, choices] of Object.entries(CHOICES))
    for (const choice of choices) expect(others({ ...TEXTBOOK, [line]: choice }, line)).toEqual(others(TEXTBOOK, line));
});

test('each choice for a rule has distinct text, and a defeat caused by one wrong choice is traced to that rule', () => {
  for (const [line, choices] of Object.entries(SANDBOX_CHOICES)) {
    const designs = choices.map((choice) => ({ ...TEXTBOOK, [line]: choice }));
    const texts = designs.map((design) => planLines(planOf(design)).find(({ id }) => id === LINE_IDS[line])?.text);
    expect(new Set(texts.filter(Boolean)).size).toBe(choices.length);
    for (const design of designs.slice(1).filter(({ accept }) => accept !== 'exactly')) {
      const fault = battle(design, 1);
      expect([fault.line, designFaultWords(kit, design, fault)]).toEqual([line, expect.stringMatching(/\.$/)]);
    }
  }
});

test('under any design, every move has a caption and every legal move is on the board', () => {
  for (const seed of seedsFrom(1, 1000)) {
    const random = prngOf(seed);
    const lines = Object.entries(SANDBOX_CHOICES).map(([line, choices]) => [line, random.pickFrom(choices)]);
    const attack = challengeOf({ design: Object.fromEntries(lines), generals: 3, officers: 2 });
    const positions = positionsOf(attack, randomMoves(attack, seed, 20));
    for (const [index, position] of [...positions.entries()].slice(1)) {
      const game = positions.slice(0, index + 1);
      expect(`${turnWords(attack, game)} ${highlight(attack, game) ?? ''}`, `seed ${seed}`).not.toMatch(
        /undefined|null|NaN|(eneral|fficer) 0/,
      );
      const { far, near, campOf, stops } = boardPositionOf(attack, game);
      const offered = [
        ...[...far, ...near].map(campOf).flatMap(({ start, powers = [] }) => [start, ...powers]),
        ...stops.flatMap(({ letter, straggler, power }) => [letter, straggler, letter ? undefined : power]),
      ].map((action) => action?.id);
      expect(offered, `seed ${seed}`).toEqual(expect.arrayContaining(legalMoves(attack, position).map(moveId)));
    }
  }
});

describe('reopening saved workshop work', () => {
  test('a reload keeps the blanks, the hints, the order of the choices and the last defeat', () => {
    const bench = benchFor('workshop');
    bench.write('value', 'own');
    bench.hint('store');
    expect(benchFor('workshop').work).toEqual(bench.work);
    expect(benchFor('workshop').blanks).toHaveLength(5);

    fill(bench).face();
    bench.lose(battle(bench.design, 1));
    const again = benchFor('workshop');
    expect(again.defeatWords).toContain('proposed its own anyway');
    again.face();
    expect([again.work.battles, again.hint(), again.stars.unaided]).toEqual([1, 'value', false]);
  });

  test.each([
    ['workshop', '0.5 0 - numbers=shared,ask=3,value=own,raise=no'],
    ['never-raise', '0.5 0 - raise=no'],
    ['never-raise', 'x'],
    ['never-raise', '1 1 - raise=maybe'],
    ['never-raise', '1 1 - ask=3'],
    ['never-raise', JSON.stringify({ ...blankSavedWork(), draft: { raise: 'yes' } })],
    ['workshop', JSON.stringify({ ...blankSavedWork(), draft: { ask: '0' } })],
    ['workshop', JSON.stringify({ ...blankSavedWork(), draft: { ask: '2' }, isWon: true })],
  ])('%s starts blank if the saved draft is unedited, damaged or from reset progress: %s', (id, stored) => {
    localStorage.setItem(`workshop:${id}`, stored);
    expect(benchFor(id).work).toMatchObject({ battles: 0, isWon: false });
    expect(benchFor(id).work.draft).toEqual({});
  });

  test('work that an earlier release stored is fully restored, finished or not', () => {
    localStorage.setItem('workshop:workshop', '0.5 2 aided ask=3,raise=no');
    const bench = benchFor('workshop');
    expect([bench.design, bench.blanks]).toEqual([{ ...TEXTBOOK, ask: '3', raise: 'no' }, []]);
    expect(bench.work).toMatchObject({ battles: 2, isAided: true, isWon: false });
    localStorage.setItem('workshop:workshop', '0.5 5 - ');
    expect(benchFor('workshop', true).work).toMatchObject({ battles: 5, isAided: false, isWon: true });
  });
});

describe('the workshop page', () => {
  const button = (name) => screen.getByRole('button', { name });
  const blanks = () => screen.queryAllByRole('button', { name: /\(blank\)/ });
  const offered = () => within(screen.getByRole('group')).getAllByRole('button');

  test('shows the task and blank lines without giving answers away, and a pick fills one line', async () => {
    render(Workshop, { id: 'workshop' });
    screen.getByText(/^Never choose two different attack times/);
    expect(blanks()).toHaveLength(7);
    expect(document.querySelector('.editor').textContent).not.toMatch(/majority|quorum|highest|notebook|storage/);
    await tap(button(/^Wait for replies/));
    expect(offered().map((choice) => choice.getAttribute('aria-current'))).toEqual([null, null, null]);
    await tap(button('one general'));
    expect(document.activeElement).toBe(screen.getByRole('button', { name: /^If times are reported/, expanded: true }));
    button('Wait for replies from one general');
    // The second half of a double tap.
    await fireEvent.click(offered()[0], { detail: 2 });
    expect(blanks()).toHaveLength(6);
  });

  test('the right choice’s position in the list varies with the seed', async () => {
    const places = new Set();
    for (let seed = 0; seed < 12; seed += 1) {
      localStorage.setItem('workshop:workshop', JSON.stringify({ ...blankSavedWork(), seed: `${seed}` }));
      render(Workshop, { id: 'workshop' });
      await tap(document.querySelector('.editor button'));
      places.add(
        [...document.querySelectorAll('[data-choice]')].findIndex(({ dataset }) => dataset.choice === 'unique'),
      );
      cleanup();
    }
    expect(places).toEqual(new Set([0, 1, 2]));
  });

  test('starting a battle with lines still blank opens the first blank one instead', async () => {
    render(Workshop, { id: 'never-raise' });
    await tap(button('Hint'));
    await tap(button('7 blanks left'));
    expect(document.activeElement).toBe(screen.getByRole('button', { name: /^Wait/, expanded: true }));
    expect(benchFor('never-raise').work.battles).toBe(0);
  });

  test.each([
    [{ raise: 'no' }, 'without raising the promise'],
    [{ accept: 'always' }, 'then accepted a lower one'],
    [{ store: 'memory' }, 'A raided general forgot'],
    [{ value: 'own' }, 'proposed its own anyway'],
    [{ value: 'first' }, 'adopted a leftover time'],
  ])(
    'the attack on a plan with %o goes on until the second choice, and says what made it possible',
    async (changes, reason) => {
      // There is no worker here.
      vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (challenge) {
        this.result = { found: solve(challenge) };
        return () => undefined;
      });
      fill(benchFor('workshop'), changes);
      render(Workshop, { id: 'workshop' });
      await tap(button('Face the red army'));
      await tap(button('Skip to the result'));
      expect(document.querySelector('.say').textContent).toMatch(new RegExp(`is chosen too! Not safe.*${reason}`));
      button('Repair the plan');
    },
  );

  test('a hint fills the open line, which is marked until the student rewrites it', async () => {
    render(Workshop, { id: 'workshop' });
    await tap(button(/^Before you reply/));
    await tap(button('Hint'));
    expect(blanks()).toHaveLength(6);
    await tap(button(/in your notebook.*From a hint/));
    await tap(button(/in your memory/));
    expect(screen.queryByText('From a hint')).toBeNull();
    expect(benchFor('workshop').stars.unaided).toBe(false);
  });

  test.each([
    ['right', /highest/],
    ['wrong', /first/],
  ])(
    'after a defeat, picking a %s repair changes neither the controls nor the hint, so nothing is given away',
    async (_, choice) => {
      const bench = fill(benchFor('workshop'), { value: 'own' });
      bench.face();
      bench.lose(battle(bench.design, 1));
      render(Workshop, { id: 'workshop' });
      const controls = () => document.querySelector('.actions').textContent;
      const before = controls();
      await tap(document.querySelector('.editor [id$="-pick"]'));
      await tap(within(screen.getByRole('group')).getByRole('button', { name: choice }));
      expect(controls()).toBe(before);
      await tap(button('Hint'));
      expect(benchFor('workshop').work).toMatchObject({ hinted: ['value'], isAided: true });
    },
  );

  test('a student who has won returns to their result, and starts over from blank lines', async () => {
    const bench = fill(benchFor('workshop'));
    bench.face();
    bench.win();
    progress.finish('workshop', { stars: bench.stars });
    render(Workshop, { id: 'workshop' });
    expect(document.activeElement.textContent).toBe('You have built Paxos');
    expect(document.querySelector('.victory').textContent).not.toContain('Spanner');
    expect(screen.queryByText(/Lamport/)).toBeNull();
    await tap(button('Your plan'));
    screen.getByText(/Lamport’s paper “Paxos Made Simple”.*highest-numbered acceptance/);
    await tap(button('Start over'));
    await tap(button('Erase your plan?'));
    expect([blanks().length, progress.isDone('workshop')]).toEqual([7, true]);
  });

  test('a search that found no attack reports its count of positions in a sentence', () => {
    const result = { found: solve(attackChallenge({ ...TEXTBOOK, ask: '3' })) };
    const { container } = render(SearchStatus, { search: { progress: null, failed: false, result } });
    expect(container.textContent.trim()).toMatch(/^The red army tried every attack, in [\d,]+ positions, \D+$/);
  });
});
