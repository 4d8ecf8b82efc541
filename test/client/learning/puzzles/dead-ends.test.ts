/** In a Paxos puzzle that can no longer be won, the hint is true of the position on the board, and says to go back. */
import { cleanup, fireEvent, render, screen } from '../../support/render.ts';
import { createRawSnippet } from 'svelte';
import { afterEach, expect, test, vi } from 'vitest';
import AttackScreen from '#client/learning/puzzles/AttackScreen.svelte';
import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
import { PuzzleSearch } from '#client/learning/puzzles/search.svelte.ts';
import kit from '#client/protocols/paxos/puzzles/kit.ts';
import { analyse } from '#shared/learning/puzzles/search.ts';
import { generalRefuses, play, startRound } from '#shared/protocols/paxos/puzzles/moves.ts';
import { generalIn, officerIn, timesChosen } from '#shared/protocols/paxos/puzzles/position.ts';
import { HEAD_STARTS, PUZZLES } from '#shared/protocols/paxos/puzzles/puzzles.ts';
import { finish, movesIn, randomMoves } from '../../../support/puzzles.ts';
import { seedsFrom } from '../../../support/seeds.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const GO_BACK = ' You can’t win from here, so go back.';
const nothing = createRawSnippet(() => ({ render: () => '<i></i>' }));

/** How many of the attempt's moves must be undone. Null if it can still be won. */
const undoFor = ({ challenge, positions }: PuzzleAttack) => finish(analyse(kit.model, challenge, positions)).undo;

/** What the page says to a student who asks for a hint, unless it has already told them that the attack has failed. */
async function hintIn(attempt: PuzzleAttack, undo: number): Promise<string> {
  // There is no worker here.
  vi.spyOn(PuzzleSearch.prototype, 'start').mockImplementation(function (this: PuzzleSearch) {
    this.result = { found: { kind: 'none', searched: 1 }, undo };
    return () => undefined;
  });
  cleanup();
  render(AttackScreen, { attempt, intro: '', won: { heading: '', words: '' }, onward: nothing });
  const hint = screen.queryByText('Hint');
  if (hint !== null) await fireEvent.click(hint);
  expect(document.querySelector('.actions .primary').textContent).toContain(`Go back ${undo} move`);
  return document.querySelector('.line').textContent.trim();
}

const inRound = ({ challenge, position }, officer) =>
  officerIn(position, officer).n === 0 ? startRound(challenge, position, officer) : position;

/** What the officer would propose, for each order in which its prepares could arrive. */
function proposalsOf(challenge, position, officer): string[] {
  const { value, held } = officerIn(position, officer);
  if (value !== null) return [value];
  return held.flatMap((general) =>
    proposalsOf(challenge, play(challenge, position, { kind: 'deliver', officer, general }), officer),
  );
}

function isBoundTo(game, officer, time): boolean {
  const proposals = proposalsOf(game.challenge, inRound(game, officer), officer);
  return officerIn(game.position, officer).value === null && [...new Set(proposals)].join() === time;
}

const hasHeard = ({ position }, officer, time, from?) =>
  officerIn(position, officer).heard.some(
    ({ general, accepted }) => accepted?.value === time && general === (from ?? general),
  );

const hasReplied = ({ positions }, general, kind, officer?) =>
  positions.some(
    ({ last }) =>
      last?.reply?.kind === kind &&
      last.move.general === general &&
      last.move.officer === (officer ?? last.move.officer),
  );

function isBlocked(game, officer, proposal, generals): boolean {
  const { n, value } = officerIn(inRound(game, officer), officer);
  const refuses = (general) =>
    generalRefuses(game.challenge.plan, generalIn(game.position, general), n, value) ||
    hasReplied(game, general, 'reject', officer);
  const isCurrent = [`#${n} ${value}`, value ?? `#${n}`].includes(proposal);
  return isCurrent && `${generals}`.match(/\d/g).map(Number).every(refuses);
}

/** Each sentence that a hint may be, and what must hold for it to be true. */
const CLAIMS = [
  [/^(\S+) is chosen, and that can’t/, ({ position }, time) => timesChosen(position).includes(time)],
  [
    /^Officer (\d) has adopted (\S+), so/,
    (game, officer, time) => officerIn(game.position, officer).value === time && hasHeard(game, officer, time),
  ],
  [
    /^Whichever generals reply, officer (\d) hears of (\S+) and/,
    (game, officer, time) => isBoundTo(game, officer, time) && !hasHeard(game, officer, time),
  ],
  [
    /^Officer (\d) has heard of (\S+) from general (\d), and will/,
    (game, officer, time, general) => isBoundTo(game, officer, time) && hasHeard(game, officer, time, general),
  ],
  [/^Officer (\d) can’t get (.+) (?:past|chosen any more, because) (.+) (?:who|would) /, isBlocked],
  [
    /^Officer (\d) got “.+” from general (\d)/,
    (game, officer, general) => hasReplied(game, general, 'promise', officer),
  ],
  [/^General (\d) accepted that proposal too soon/, (game, general) => hasReplied(game, general, 'accepted')],
  [/^Your only (raid|copy) is spent/, ({ position }, power) => position.powers[power] === 0],
  [/^That officer was raided/, ({ position }) => position.powers.restart === 0],
  [/^That letter is used up/, ({ moves }) => moves.length > 0],
] as const;

function isTrue(hint: string, game: PuzzleAttack): boolean {
  return CLAIMS.some(([pattern, holds]) => {
    const parts = pattern.exec(hint)?.slice(1);
    return parts !== undefined && holds(game, ...parts.map((part) => (/^\d$/.test(part) ? Number(part) : part)));
  });
}

/** The first puzzle can be won from every position, and the finished Paxos from none. */
const LOSABLE = Object.entries(PUZZLES).filter(([id]) => id !== 'accept-everything' && id !== 'paxos');

test.each(LOSABLE)(
  'in %s, the hint in a dead end is true after every further move, and says to go back',
  async (id, puzzle) => {
    const headStart = kit.model.movesNamed(puzzle, HEAD_STARTS[id] ?? []);
    const begun = { ...puzzle, prologue: puzzle.prologue ?? headStart };
    let deadEnds = 0;
    for (const seed of seedsFrom(1, 60)) {
      const moves = [...headStart, ...randomMoves(begun, seed, 12)];
      const attempt = new PuzzleAttack(kit, puzzle, moves);
      const undo = undoFor(attempt);
      if (undo === null) continue;
      const untilLost = attempt.positions.slice(0, attempt.positions.length - undo + 1);
      for (let lostFor = 1; lostFor <= undo; lostFor += 1) {
        const game = new PuzzleAttack(kit, puzzle, moves.slice(0, moves.length - undo + lostFor));
        const reason = kit.lossWords(puzzle, untilLost, game.position);
        expect(isTrue(reason, game), `${game.moveIds.join(' ')}: ${reason}`).toBe(true);
      }
      expect(await hintIn(attempt, undo)).toBe(kit.lossWords(puzzle, untilLost, attempt.position) + GO_BACK);
      deadEnds += 1;
    }
    expect(deadEnds).toBeGreaterThan(0);
  },
);

test.each([
  ['d21', 'Officer 2 has heard of 06:00 from general 1, and will adopt it.'],
  ['d21 d22', 'Officer 2 has adopted 06:00, so those letters can only confirm it.'],
])('in first-report, after officer 2 asks the general who holds 06:00 (%s), the hint is “%s”', async (ids, reason) => {
  const puzzle = PUZZLES['first-report'];
  const game = new PuzzleAttack(kit, puzzle, movesIn(puzzle, `s10 d11 d12 d11 s20 ${ids}`));
  expect(await hintIn(game, undoFor(game))).toBe(reason + GO_BACK);
});
