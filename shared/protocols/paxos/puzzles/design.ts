/** A design is a plan in the form that the workshop, links and `explore --design` use: one choice for each line. */
import { changedLines, hasChoice } from '#shared/learning/puzzles/workshop.ts';
import { isWon, type Challenge } from './challenge.ts';
import type { LineId, Plan } from './plan.ts';
import { moveId, movesNamed, positionsOf } from './moves.ts';
import type { Move, Power } from './position.ts';

/** The workshop's lines. The first choice of each is textbook Paxos. `ask` and `quorum` count out of three generals. */
export const CHOICES = {
  numbers: ['unique', 'shared', 'forgotten'],
  ask: ['2', '1', '3'],
  count: ['generals', 'letters', 'any-round'],
  value: ['highest', 'first', 'own'],
  report: ['accepted', 'promised-number', 'nothing'],
  accept: ['at-least', 'exactly', 'always', 'once'],
  raise: ['yes', 'no'],
  store: ['disk', 'memory'],
  quorum: ['2', '1', '3'],
} as const;

/** The sandbox can also do without phase 1, or without the promise. */
export const SANDBOX_CHOICES = { ...CHOICES, ask: [...CHOICES.ask, '0'], promise: ['yes', 'no'] } as const;

export type DesignLine = keyof typeof SANDBOX_CHOICES;
export type Design = { readonly [L in DesignLine]: (typeof SANDBOX_CHOICES)[L][number] };
type Choices = { readonly [L in DesignLine]?: readonly Design[L][] };

export const TEXTBOOK: Design = {
  numbers: 'unique',
  ask: '2',
  count: 'generals',
  value: 'highest',
  promise: 'yes',
  report: 'accepted',
  accept: 'at-least',
  raise: 'yes',
  store: 'disk',
  quorum: '2',
};

/** Where each line stands in the pseudocode. */
export const LINE_IDS: Readonly<Record<DesignLine, LineId>> = {
  numbers: 'number',
  ask: 'wait',
  count: 'count',
  value: 'pick',
  promise: 'promise',
  report: 'report',
  accept: 'accept',
  raise: 'raise',
  store: 'store',
  quorum: 'chosen',
};

export function planOf({ numbers, ask, count, value, promise, report, accept, raise, store, quorum }: Design): Plan {
  const sizes = { 0: 'nobody', 1: 'one', 2: 'majority', 3: 'all' } as const;
  return {
    numbers: numbers === 'unique' ? 'own' : numbers,
    wait: sizes[ask],
    count,
    pick: value,
    promise: promise === 'yes' ? 'higher' : 'none',
    report: report === 'promised-number' ? 'promised' : report,
    accept: ({ 'at-least': 'higher', exactly: 'promised', always: 'all', once: 'first' } as const)[accept],
    raise: raise === 'yes',
    storage: store === 'disk' ? 'both' : 'nothing',
    chosen: sizes[quorum],
  };
}

/** The most rounds that an attack needs. With four or five generals, some designs would need more. */
export const MAX_ATTACK_ROUNDS = 3;

/** The red army has a power only where the design could be hurt by it. */
export function powersAgainst({ numbers, count, store }: Design): Readonly<Record<Exclude<Power, 'cut'>, number>> {
  return {
    raid: store === 'memory' ? Infinity : 0,
    copy: count === 'letters' ? Infinity : 0,
    restart: Number(numbers === 'forgotten'),
    timeout: Number(count === 'any-round' && numbers !== 'forgotten'),
  };
}

/** The challenge of getting two times chosen. Each ballot has its own officer, unless one may have to start again. */
export function attackChallenge(design: Design): Challenge {
  const { raid, copy, restart, timeout } = powersAgainst(design);
  // A raid breaks a design in two ballots, and a reused number needs no copies. More powers would only slow the search down.
  const powers = raid > 0 ? { raid } : restart > 0 ? { restart } : { copy, timeout };
  const officers = raid + restart + timeout > 0 ? MAX_ATTACK_ROUNDS - 1 : MAX_ATTACK_ROUNDS;
  return { plan: planOf(design), cast: { generals: 3, officers, powers }, goal: { kind: 'split' } };
}

/**
 * The challenge of reaching a position from which a fresh round gets nothing chosen. Only a vote can make a general
 * refuse that round, and the red army needs no power to get a vote cast.
 */
export function outageChallenge({ plan, cast }: Challenge, down: 0 | 1): Challenge {
  return { plan, cast: { ...cast, powers: {} }, goal: { kind: 'outage', down } };
}

/** `BLOCKING` choices can prevent agreement. `STRICTER` ones can never make the armies disagree. */
const BLOCKING: Choices = { ask: ['3'], promise: ['no'], accept: ['once'], quorum: ['3'] };
const STRICTER: Choices = { ask: ['3'], accept: ['exactly'], quorum: ['3'] };

/**
 * The line that a win of the red army depends on: the first at which the textbook's choice would have stopped it. If
 * it takes more than one repair to stop it, the first line that needs one.
 */
export function lineAtFault(design: Design, challenge: Challenge, win: readonly Move[]): DesignLine | undefined {
  const suspects = changedLines(TEXTBOOK, design).filter((line) =>
    challenge.goal.kind === 'split'
      ? !hasChoice(STRICTER, line, design[line])
      : hasChoice(BLOCKING, line, design[line]),
  );
  const stops = (line: DesignLine): boolean => {
    const repaired = { ...challenge, plan: planOf({ ...design, [line]: TEXTBOOK[line] }) };
    const end = positionsOf(repaired, movesNamed(repaired, win.map(moveId))).at(-1);
    return end === undefined || !isWon(repaired, end);
  };
  return suspects.find(stops) ?? suspects[0];
}
