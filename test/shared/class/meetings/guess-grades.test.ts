/** The expected grades were produced by each release's own code. Never change them. */
import { expect, test } from 'vitest';
import { legacyGrades } from '#shared/class/meetings/polls/guess-grades.ts';
import type { GroundTruth, PollGuess } from '#shared/class/meetings/polls/polls.ts';
import type { Seat } from '#shared/engine/game/seats.ts';

const TRUTHS = {
  open: { chosen: [], open: true, known: [] },
  forced: { chosen: [], open: false, known: [] },
  chosen: { chosen: ['06:00'], open: false, known: ['P1'] },
  broken: { chosen: ['06:00', '07:00'], open: true, known: ['A1', 'P1'] },
} satisfies Record<string, GroundTruth>;

const GUESSES: readonly PollGuess[] = [
  { chosen: false, value: null, open: true, known: [] },
  { chosen: true, value: '06:00', open: false, known: ['P1'] },
  { chosen: true, value: '07:00', open: true, known: ['A1', 'P1'] },
  { chosen: true, value: null, open: false, known: ['A1'] },
];
const CANNOT_TELL: PollGuess = { chosen: null, value: null, open: null, known: [] };

/** One word for each guess, and one letter for each question: Right, Lucky, Missed, Wrong, or a dash for no grade. */
function row(guesses: readonly PollGuess[], truth: GroundTruth, seat: Seat | null): string {
  return guesses
    .map((guess) => Object.values(legacyGrades(guess, truth, seat)))
    .map((grades) => grades.map((grade) => grade?.charAt(0).toUpperCase() ?? '-').join(''))
    .join(' ');
}

test.each([
  ['open', 'RRRR WWWW WWRW WWWW'],
  ['forced', 'RRWR WWRW WWWW WWRW'],
  ['chosen', 'WWWW RRRR RWWW RWRW'],
  ['broken', 'WWRW RRWW RRRR RWWW'],
] as const)('guesses are graded as in release 0.1.0: %s', (name, expected) => {
  expect(row(GUESSES, TRUTHS[name], 'P1')).toBe(expected);
});

test.each([
  ['open', 'P1', false, 'R-L- WWWR WWLW W-WW M-R-'],
  ['open', 'P1', true, 'R-L- WWWR WWLW W-WW R-R-'],
  ['open', 'P2', false, 'L-L- WWWW WWLW W-WW R-R-'],
  ['open', 'P3', false, 'L-L- WWWW WWLW W-WW R-R-'],
  ['open', null, false, 'L-L- WWWW WWLW W-WW R-R-'],
  ['forced', 'P1', false, 'R-W- WWLR WWWW W-LW M-R-'],
  ['forced', 'P1', true, 'R-W- WWLR WWWW W-LW R-R-'],
  ['forced', 'P2', false, 'L-W- WWLW WWWW W-LW R-R-'],
  ['forced', 'P3', false, 'L-W- WWLW WWWW W-LW R-R-'],
  ['forced', null, false, 'L-W- WWLW WWWW W-LW R-R-'],
  ['chosen', 'P1', false, 'W-W- RRRR RWWW R-RW M-M-'],
  ['chosen', 'P1', true, 'W-W- RRRR RWWW R-RW R-R-'],
  ['chosen', 'P2', false, 'W-W- RRRL RWWW R-RW R-R-'],
  ['chosen', 'P3', false, 'W-W- LLLL LWWW L-LW R-R-'],
  ['chosen', null, false, 'W-W- LLLL LWWW L-LW R-R-'],
  ['broken', 'P1', false, 'W-L- RRWR RRLL R-WW M-R-'],
  ['broken', 'P1', true, 'W-L- RRWR RRLL R-WL R-R-'],
  ['broken', 'P2', false, 'W-L- RRWL RRLL R-WL R-R-'],
  ['broken', 'P3', false, 'W-L- LLWL LLLL L-WL R-R-'],
  ['broken', null, false, 'W-L- LLWL LLLL L-WL R-R-'],
] as const)(
  'guesses are graded as in release 0.2.0: %s, seat %s, unopened letters: %s',
  (name, seat, unopened, expected) => {
    const isChosen = TRUTHS[name].chosen.length > 0;
    const truth: GroundTruth = { ...TRUTHS[name], ruledOut: isChosen ? [] : ['P1'], told: isChosen ? ['P2'] : [] };
    const guesses = [...GUESSES, CANNOT_TELL].map((guess) => (unopened ? { ...guess, unopened } : guess));
    expect(row(guesses, truth, seat)).toBe(expected);
  },
);

test('“cannot tell”, which the second release added, is graded by its rules even if the first release began the pause', () => {
  expect(row([CANNOT_TELL], TRUTHS.open, 'P1')).toBe('R-R-');
});
