/** Questions about an officer's rules and proofs. `judgeProposal` and `canProve` decide which option is right. */
import { textbookAnswer } from '../answer.ts';
import { canProve } from '../knowledge.ts';
import type { Pair } from '../letters.ts';
import { findingsOnAct, generalIn, officerIn, type OfficerState } from '../referee.ts';
import { acceptorOf, proposerOf } from '#shared/engine/game/seats.ts';
import type { Misconception } from './concepts.ts';
import { judged } from '#shared/learning/questions/candidates.ts';
import type { Candidate, Draft } from './draft.ts';
import { votesSeen } from './knowledge.ts';
import { TIMES, type Choice, type Reason } from './question.ts';
import { QuestionGame } from './question-game.ts';
import type { Dice } from '#shared/engine/game/dice.ts';

const officerOf = ({ referee, home }: QuestionGame): OfficerState => officerIn(referee, proposerOf(home));
const ascending = (armies: Iterable<number>): readonly number[] => [...armies].sort((a, b) => a - b);

function maySend(setup: QuestionGame, n: number, value: string | null): boolean {
  return findingsOnAct(setup.referee, { type: 'sent', letter: setup.request(n, value, 1) }).length === 0;
}

function promisesReason(setup: QuestionGame, n: number): Reason {
  return { code: 'promises', n, generals: ascending(officerOf(setup).proposer.promises.get(n)?.keys() ?? []) };
}

export function countCandidates(
  key: number,
  wrong: readonly (readonly [number, Misconception])[],
): readonly Candidate[] {
  return judged(
    [[key, null] as const, ...wrong]
      .filter(([count]) => count >= 0)
      .map(([count, misconception]) => [{ kind: 'count', count }, misconception] as const),
    ({ count }) => count === key,
  );
}

/** Plays on, one reply at a time, and counts the replies that arrive before the goal is reached. */
function repliesUntil(
  setup: QuestionGame,
  n: number,
  value: string | null,
  heard: number,
  goal: () => boolean,
): number {
  let count = 0;
  for (; !goal(); count += 1) setup.exchange(n, value, [setup.general(heard + count)]);
  return count;
}

export function promisesNeededForm(dice: Dice, version: number): Draft {
  const [armies, heard] = dice.pick([
    [3, 1],
    [3, 1],
    [5, 1],
    [5, 2],
    [5, 3],
  ]);
  const setup = new QuestionGame(dice, 'officer', { armies, version });
  if (dice.pick([true, false])) setup.nextNumber(setup.home);
  const n = setup.nextNumber(setup.home);
  setup.exchange(n, null, setup.generals.slice(0, heard));
  const position = setup.position();
  const reason = promisesReason(setup, n);
  const key = repliesUntil(setup, n, null, heard, () => maySend(setup, n, setup.times[0]));
  const candidates = countCandidates(key, [
    [0, 'minority-is-enough'],
    [armies - heard, 'majority-is-not-enough'],
    [key - 1, 'minority-is-enough'],
    [key + 1, 'majority-is-not-enough'],
  ]);
  return { prompt: { form: 'promises-needed', n }, position, candidates, reason };
}

export function overlap(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]) });
  const n = setup.nextNumber(setup.home);
  const generals = setup.generals.slice(0, setup.quorum + dice.pick([0, 0, 1]));
  setup.exchange(n, null, generals);
  // `back` starts from the other end of the list, so no quorum shares fewer generals.
  const key = setup.back.filter((army) => generals.includes(army)).length;
  return {
    prompt: { form: 'overlap', n },
    position: setup.position(),
    candidates: countCandidates(key, [
      [0, 'majorities-may-miss'],
      [generals.length, 'majorities-coincide'],
      [setup.quorum, 'majorities-coincide'],
      [key + 1, 'majorities-coincide'],
    ]),
    reason: { code: 'overlap', n, generals: ascending(generals) },
  };
}

/** Like `promisesNeededForm`, but a promise arrives twice, or one for an earlier number arrives late. */
export function strayPromisesForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]), version });
  const noise = dice.pick(setup.armies === 3 ? ['copy', 'stale'] : ['copy', 'stale', 'both']);
  const heard = noise === 'both' ? 1 : 1 + dice.below(setup.quorum - 1);
  const stale = noise === 'copy' ? [] : [setup.answer(setup.nextNumber(setup.home), null, setup.general(-1))];
  const n = setup.nextNumber(setup.home);
  const fresh = setup.generals.slice(0, heard).map((army) => setup.answer(n, null, army));
  const copies = noise === 'stale' ? [] : fresh.slice(0, 1);
  for (const letter of dice.shuffled([...fresh, ...copies, ...stale])) setup.deliver(letter);
  const position = setup.position();
  const reason = promisesReason(setup, n);
  const key = repliesUntil(setup, n, null, heard, () => maySend(setup, n, setup.times[0]));
  const candidates = countCandidates(key, [
    [key - stale.length, 'old-promises-count'],
    [key - copies.length - stale.length, 'duplicates-count'],
    [setup.armies - heard, 'majority-is-not-enough'],
  ]);
  return { prompt: { form: 'promises-needed', n }, position, candidates, reason };
}

function allowedTimes(
  setup: QuestionGame,
  n: number,
  times: readonly (readonly [string, Misconception | null])[],
  reason: Reason,
  wish = setup.times[2],
): Draft {
  const allowed = TIMES.filter((value) => maySend(setup, n, value));
  const choices: readonly (readonly [Choice, Misconception | null])[] = [
    ...times.map(([value, misconception]) => [{ kind: 'time', value }, misconception] as const),
    [{ kind: 'any-time' }, 'own-value'],
    [{ kind: 'no-time' }, 'majority-is-not-enough'],
  ];
  return {
    prompt: { form: 'allowed-times', n, wish },
    position: setup.position(),
    candidates: judged(choices, (choice) =>
      choice.kind === 'time'
        ? allowed.length === 1 && allowed[0] === choice.value
        : allowed.length === (choice.kind === 'any-time' ? TIMES.length : 0),
    ),
    reason,
  };
}

/** Two rivals each get their own time accepted by a minority of `front`. The later one has a single vote. */
function rivalVotes(setup: QuestionGame, first: string, second: string): Pair {
  const { front, back, quorum } = setup;
  setup.ballot(setup.nextNumber(), first, front, front.slice(0, -1));
  const n = setup.nextNumber();
  setup.ballot(n, second, back, [setup.general(quorum - 1)]);
  return { n, value: second };
}

export function rivalReportsForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]), version });
  const [older, newer] = setup.times;
  const pair = rivalVotes(setup, older, newer);
  const n = setup.nextNumber(setup.home);
  const order = dice.shuffled(setup.front);
  setup.exchange(n, null, order);
  const byArrival = order.at(-1) === setup.front.at(-1) ? 'first-delivered' : 'last-delivered';
  const times = [
    [newer, null],
    [older, setup.armies > 3 ? 'most-frequent' : byArrival],
  ] as const;
  return allowedTimes(setup, n, times, { code: 'highest-report', pair });
}

/** One general has voted. Its promise is among a quorum, is the only one so far, or is missing. */
export function singleReportForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'officer', { version });
  const variant = dice.pick(['reported', 'too-few', 'too-few', 'missing', 'missing'] as const);
  const pair = { n: setup.nextNumber(variant === 'missing' ? setup.home : undefined), value: setup.times[0] };
  setup.exchange(pair.n, null, setup.front);
  setup.answer(pair.n, pair.value, setup.general(0));
  const n = setup.nextNumber(setup.home);
  const heard = { reported: setup.front, 'too-few': setup.front.slice(0, -1), missing: setup.back }[variant];
  setup.exchange(n, null, dice.shuffled(heard));
  if (variant === 'too-few')
    return allowedTimes(setup, n, [[pair.value, 'minority-is-enough']], promisesReason(setup, n));
  const reason: Reason = variant === 'reported' ? { code: 'highest-report', pair } : { code: 'none-reported', n };
  // An officer who was free to pick their earlier proposal still wants that time.
  const wish = version >= 3 && variant === 'missing' ? pair.value : undefined;
  return allowedTimes(setup, n, [[pair.value, 'first-proposal-wins']], reason, wish);
}

/** A report arrives after the accept has left. */
export function lateReportForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'officer', { version });
  const [reported, , wish] = setup.times;
  setup.ballot(setup.nextNumber(), reported, setup.front, [setup.general(0)]);
  const n = setup.nextNumber(setup.home);
  setup.ballot(n, wish, setup.back, []);
  setup.exchange(n, null, [setup.general(0)]);
  const times = [
    [wish, null],
    [reported, 'last-delivered'],
  ] as const;
  return allowedTimes(setup, n, times, { code: 'already-sent', pair: { n, value: wish } });
}

export function provenTimeForm(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'officer');
  const { front, back, quorum } = setup;
  const [other, value] = setup.times;
  const proven = dice.pick([true, true, false]);
  setup.ballot(setup.nextNumber(), other, front, [setup.general(0)]);
  setup.ballot(setup.nextNumber(), value, back, proven ? back : back.slice(1));
  if (!proven) setup.ballot(setup.nextNumber(), value, back, back.slice(0, 1));
  setup.exchange(setup.nextNumber(setup.home), null, dice.shuffled([setup.general(0), ...back]));

  const position = setup.position();
  const seen = votesSeen(position);
  const proof = seen.find(({ pair }) => canProve(officerOf(setup).knowledge, pair, quorum));
  const best = proof ?? seen[0];
  const choices: readonly (readonly [Choice, Misconception])[] = [
    [{ kind: 'time', value }, 'numbers-add-up'],
    [{ kind: 'time', value: other }, 'first-proposal-wins'],
    [{ kind: 'no-time' }, 'everyone-must-accept'],
  ];
  return {
    prompt: { form: 'proven-time' },
    position,
    candidates: judged(choices, (choice) => (choice.kind === 'time' ? choice.value : undefined) === proof?.pair.value),
    reason: best === undefined ? { code: 'no-votes-seen' } : { code: proof ? 'proven' : 'too-few', ...best },
  };
}

export function votesNeededForm(dice: Dice): Draft {
  const setup = new QuestionGame(dice, 'officer');
  const { armies, quorum, back } = setup;
  const [value] = setup.times;
  const older = dice.pick([1, 1, 0]);
  if (older > 0) setup.ballot(setup.nextNumber(), value, back, [setup.general(-1)]);
  const pair = { n: setup.nextNumber(setup.home), value };
  const generals = setup.generals.slice(0, 1 + dice.below(quorum - 1));
  setup.ballot(pair.n, value, back, generals);
  const position = setup.position();
  const isProven = (): boolean => canProve(officerOf(setup).knowledge, pair, quorum);
  const key = repliesUntil(setup, pair.n, value, generals.length, isProven);
  return {
    prompt: { form: 'votes-needed', ...pair },
    position,
    candidates: countCandidates(key, [
      [key - older, 'numbers-add-up'],
      [0, 'promises-are-votes'],
      [armies - generals.length, 'everyone-must-accept'],
    ]),
    reason: { code: 'votes', pair, generals: ascending(generals) },
  };
}

/** A majority has promised a rival's number. The right letter breaks no rule, and a quorum would grant it. */
export function retryForm(dice: Dice, version: number): Draft {
  const setup = new QuestionGame(dice, 'officer', { version });
  const first = setup.nextNumber(setup.home);
  const tooLow = setup.nextNumber(setup.home);
  const promised = setup.nextNumber();
  const n = setup.nextNumber(setup.home);
  setup.exchange(promised, null, setup.front);
  setup.exchange(first, null, setup.front);
  const isGranted = (number: number, value: string | null, army: number): boolean =>
    textbookAnswer(generalIn(setup.referee, acceptorOf(army)).acceptor, setup.request(number, value, army)).reply
      ?.kind !== 'reject';
  const request = (number: number, value: string | null) => ({ kind: 'request', n: number, value }) as const;
  return {
    prompt: { form: 'retry' },
    position: setup.position(),
    candidates: judged(
      [
        [request(n, null), null],
        [request(tooLow, null), 'low-retry-helps'],
        [request(first, null), 'low-retry-helps'],
        [request(n, setup.times[0]), 'retry-skips-prepare'],
      ],
      (letter) =>
        maySend(setup, letter.n, letter.value) &&
        setup.generals.filter((army) => isGranted(letter.n, letter.value, army)).length >= setup.quorum,
    ),
    reason: { code: 'outbid', n, promised },
  };
}
