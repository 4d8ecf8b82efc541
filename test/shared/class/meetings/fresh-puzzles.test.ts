/** A warm-up is a puzzle that the class hasn't been set before. */
import { expect, test } from 'vitest';
import { decideClass, decideClassInternal, NO_CLASS } from '#shared/class/whole/class.ts';
import { openPuzzle } from '#shared/class/meetings/steps/warm-up.ts';
import { outline } from '#shared/protocols/paxos/outline.ts';
import { PROTOCOLS } from '#shared/protocols/registry.ts';
import { CLASS_DEFAULTS, withEvent } from '../../../support/class-state.ts';

const planWith = (fields = {}) => [
  { kind: 'arrive', minutes: 3 },
  { kind: 'warm-up', minutes: 5, ...fields },
  { kind: 'end', minutes: 3 },
];
const homework = (...puzzles) => ({ title: null, until: null, task: { kind: 'puzzles', puzzles } });

function classOf(agenda) {
  const opening = { type: 'open', code: 'K7Q4MX', link: 'link', passphrase: '', settings: CLASS_DEFAULTS, agenda };
  let state = decideClassInternal(PROTOCOLS, NO_CLASS, opening, 9).events.reduce(withEvent, NO_CLASS);
  state = withEvent(state, { type: 'arrived', student: 's1', token: 's1' });
  function teach(command): void {
    const decision = decideClass(PROTOCOLS, state, command, { fresh: [], playing: new Set(), now: 0 });
    expect(decision).toMatchObject({ ok: true });
    state = decision.events.reduce(withEvent, state);
  }
  /** Returns the puzzle of that step. */
  function go(to = 1) {
    teach({ type: 'go', from: state.agenda.at, to });
    return openPuzzle(outline, state);
  }
  return { teach, go };
}

test.each([
  ['assigned', { type: 'assign', ...homework('accept-everything', 'first-order-wins') }, 'no-report'],
  ['in a draft', { type: 'save-draft', homework: homework('accept-everything') }, 'first-order-wins'],
  [
    'named by a prepared meeting',
    { type: 'add-meeting', id: 'a', topic: null, protocol: 'paxos', steps: planWith({ puzzle: 'accept-everything' }) },
    'first-order-wins',
  ],
])('the automatic choice of a warm-up puzzle skips one that is %s', (_, command, expected) => {
  const { teach, go } = classOf(planWith());
  teach(command);
  expect(go()).toBe(expected);
});

test('the automatic choice of a warm-up puzzle skips the puzzles of earlier meetings', () => {
  const { teach, go } = classOf(planWith());
  expect(go()).toBe('accept-everything');
  teach({ type: 'assign', ...homework('first-order-wins') });
  teach({ type: 'next-meeting', from: 1 });
  expect(go()).toBe('no-report');
  teach({ type: 'next-meeting', from: 2 });
  teach({ type: 'set-steps', steps: planWith() });
  expect(go()).toBe('one-reply');
});

test('a meeting keeps its warm-up puzzle when the instructor returns to that step or holds the meeting again', () => {
  const { teach, go } = classOf(planWith());
  go();
  go(2);
  teach({ type: 'assign', ...homework('accept-everything') });
  expect(go()).toBe('accept-everything');
  teach({ type: 'hold-meeting', from: 1, meeting: 1, section: null });
  expect(go()).toBe('accept-everything');
});

test('the meeting after one with a hand-picked warm-up puzzle gets the next puzzle', () => {
  const { teach, go } = classOf(planWith({ puzzle: 'no-promise' }));
  go();
  teach({ type: 'next-meeting', from: 1 });
  expect(go()).toBe('first-report');
});
