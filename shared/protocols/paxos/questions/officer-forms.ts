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

function maySend(scene: QuestionGame, n: number, value: string | null): boolean {
  return findingsOnAct(scene.referee, { type: 'sent', letter: scene.request(n, value, 1) }).length === 0;
}

function promisesReason(scene: QuestionGame, n: number): Reason {
  return { code: 'promises', n, generals: ascending(officerOf(scene).proposer.promises.get(n)?.keys() ?? []) };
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
  scene: QuestionGame,
  n: number,
  value: string | null,
  heard: number,
  goal: () => boolean,
): number {
  let count = 0;
  for (; !goal(); count += 1) scene.exchange(n, value, [scene.general(heard + count)]);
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
  const scene = new QuestionGame(dice, 'officer', { armies, version });
  if (dice.pick([true, false])) scene.nextNumber(scene.home);
  const n = scene.nextNumber(scene.home);
  scene.exchange(n, null, scene.generals.slice(0, heard));
  const position = scene.position();
  const reason = promisesReason(scene, n);
  const key = repliesUntil(scene, n, null, heard, () => maySend(scene, n, scene.times[0]));
  const candidates = countCandidates(key, [
    [0, 'minority-is-enough'],
    [armies - heard, 'majority-is-not-enough'],
    [key - 1, 'minority-is-enough'],
    [key + 1, 'majority-is-not-enough'],
  ]);
  return { prompt: { form: 'promises-needed', n }, position, candidates, reason };
}

export function overlap(dice: Dice): Draft {
  const scene = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]) });
  const n = scene.nextNumber(scene.home);
  const generals = scene.generals.slice(0, scene.quorum + dice.pick([0, 0, 1]));
  scene.exchange(n, null, generals);
  // `back` starts from the other end of the list, so no quorum shares fewer generals.
  const key = scene.back.filter((army) => generals.includes(army)).length;
  return {
    prompt: { form: 'overlap', n },
    position: scene.position(),
    candidates: countCandidates(key, [
      [0, 'majorities-may-miss'],
      [generals.length, 'majorities-coincide'],
      [scene.quorum, 'majorities-coincide'],
      [key + 1, 'majorities-coincide'],
    ]),
    reason: { code: 'overlap', n, generals: ascending(generals) },
  };
}

/** Like `promisesNeededForm`, but a promise arrives twice, or one for an earlier number arrives late. */
export function strayPromisesForm(dice: Dice, version: number): Draft {
  const scene = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]), version });
  const noise = dice.pick(scene.armies === 3 ? ['copy', 'stale'] : ['copy', 'stale', 'both']);
  const heard = noise === 'both' ? 1 : 1 + dice.below(scene.quorum - 1);
  const stale = noise === 'copy' ? [] : [scene.answer(scene.nextNumber(scene.home), null, scene.general(-1))];
  const n = scene.nextNumber(scene.home);
  const fresh = scene.generals.slice(0, heard).map((army) => scene.answer(n, null, army));
  const copies = noise === 'stale' ? [] : fresh.slice(0, 1);
  for (const letter of dice.shuffled([...fresh, ...copies, ...stale])) scene.deliver(letter);
  const position = scene.position();
  const reason = promisesReason(scene, n);
  const key = repliesUntil(scene, n, null, heard, () => maySend(scene, n, scene.times[0]));
  const candidates = countCandidates(key, [
    [key - stale.length, 'old-promises-count'],
    [key - copies.length - stale.length, 'duplicates-count'],
    [scene.armies - heard, 'majority-is-not-enough'],
  ]);
  return { prompt: { form: 'promises-needed', n }, position, candidates, reason };
}

function allowedTimes(
  scene: QuestionGame,
  n: number,
  times: readonly (readonly [string, Misconception | null])[],
  reason: Reason,
  wish = scene.times[2],
): Draft {
  const allowed = TIMES.filter((value) => maySend(scene, n, value));
  const choices: readonly (readonly [Choice, Misconception | null])[] = [
    ...times.map(([value, misconception]) => [{ kind: 'time', value }, misconception] as const),
    [{ kind: 'any-time' }, 'own-value'],
    [{ kind: 'no-time' }, 'majority-is-not-enough'],
  ];
  return {
    prompt: { form: 'allowed-times', n, wish },
    position: scene.position(),
    candidates: judged(choices, (choice) =>
      choice.kind === 'time'
        ? allowed.length === 1 && allowed[0] === choice.value
        : allowed.length === (choice.kind === 'any-time' ? TIMES.length : 0),
    ),
    reason,
  };
}

/** Two rivals each get their own time accepted by a minority of `front`. The later one has a single vote. */
function rivalVotes(scene: QuestionGame, first: string, second: string): Pair {
  const { front, back, quorum } = scene;
  scene.ballot(scene.nextNumber(), first, front, front.slice(0, -1));
  const n = scene.nextNumber();
  scene.ballot(n, second, back, [scene.general(quorum - 1)]);
  return { n, value: second };
}

export function rivalReportsForm(dice: Dice, version: number): Draft {
  const scene = new QuestionGame(dice, 'officer', { armies: dice.pick([3, 5]), version });
  const [older, newer] = scene.times;
  const pair = rivalVotes(scene, older, newer);
  const n = scene.nextNumber(scene.home);
  const order = dice.shuffled(scene.front);
  scene.exchange(n, null, order);
  const byArrival = order.at(-1) === scene.front.at(-1) ? 'first-delivered' : 'last-delivered';
  const times = [
    [newer, null],
    [older, scene.armies > 3 ? 'most-frequent' : byArrival],
  ] as const;
  return allowedTimes(scene, n, times, { code: 'highest-report', pair });
}

/** One general has voted. Its promise is among a quorum, is the only one so far, or is missing. */
export function singleReportForm(dice: Dice, version: number): Draft {
  const scene = new QuestionGame(dice, 'officer', { version });
  const story = dice.pick(['reported', 'too-few', 'too-few', 'missing', 'missing'] as const);
  const pair = { n: scene.nextNumber(story === 'missing' ? scene.home : undefined), value: scene.times[0] };
  scene.exchange(pair.n, null, scene.front);
  scene.answer(pair.n, pair.value, scene.general(0));
  const n = scene.nextNumber(scene.home);
  const heard = { reported: scene.front, 'too-few': scene.front.slice(0, -1), missing: scene.back }[story];
  scene.exchange(n, null, dice.shuffled(heard));
  if (story === 'too-few')
    return allowedTimes(scene, n, [[pair.value, 'minority-is-enough']], promisesReason(scene, n));
  const reason: Reason = story === 'reported' ? { code: 'highest-report', pair } : { code: 'none-reported', n };
  // An officer who was free to pick their earlier proposal still wants that time.
  const wish = version >= 3 && story === 'missing' ? pair.value : undefined;
  return allowedTimes(scene, n, [[pair.value, 'first-proposal-wins']], reason, wish);
}

/** A report arrives after the accept has left. */
export function lateReportForm(dice: Dice, version: number): Draft {
  const scene = new QuestionGame(dice, 'officer', { version });
  const [reported, , wish] = scene.times;
  scene.ballot(scene.nextNumber(), reported, scene.front, [scene.general(0)]);
  const n = scene.nextNumber(scene.home);
  scene.ballot(n, wish, scene.back, []);
  scene.exchange(n, null, [scene.general(0)]);
  const times = [
    [wish, null],
    [reported, 'last-delivered'],
  ] as const;
  return allowedTimes(scene, n, times, { code: 'already-sent', pair: { n, value: wish } });
}

export function provenTimeForm(dice: Dice): Draft {
  const scene = new QuestionGame(dice, 'officer');
  const { front, back, quorum } = scene;
  const [other, value] = scene.times;
  const proven = dice.pick([true, true, false]);
  scene.ballot(scene.nextNumber(), other, front, [scene.general(0)]);
  scene.ballot(scene.nextNumber(), value, back, proven ? back : back.slice(1));
  if (!proven) scene.ballot(scene.nextNumber(), value, back, back.slice(0, 1));
  scene.exchange(scene.nextNumber(scene.home), null, dice.shuffled([scene.general(0), ...back]));

  const position = scene.position();
  const seen = votesSeen(position);
  const proof = seen.find(({ pair }) => canProve(officerOf(scene).knowledge, pair, quorum));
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
  const scene = new QuestionGame(dice, 'officer');
  const { armies, quorum, back } = scene;
  const [value] = scene.times;
  const older = dice.pick([1, 1, 0]);
  if (older > 0) scene.ballot(scene.nextNumber(), value, back, [scene.general(-1)]);
  const pair = { n: scene.nextNumber(scene.home), value };
  const generals = scene.generals.slice(0, 1 + dice.below(quorum - 1));
  scene.ballot(pair.n, value, back, generals);
  const position = scene.position();
  const isProven = (): boolean => canProve(officerOf(scene).knowledge, pair, quorum);
  const key = repliesUntil(scene, pair.n, value, generals.length, isProven);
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
  const scene = new QuestionGame(dice, 'officer', { version });
  const first = scene.nextNumber(scene.home);
  const tooLow = scene.nextNumber(scene.home);
  const promised = scene.nextNumber();
  const n = scene.nextNumber(scene.home);
  scene.exchange(promised, null, scene.front);
  scene.exchange(first, null, scene.front);
  const isGranted = (number: number, value: string | null, army: number): boolean =>
    textbookAnswer(generalIn(scene.referee, acceptorOf(army)).acceptor, scene.request(number, value, army)).reply
      ?.kind !== 'reject';
  const request = (number: number, value: string | null) => ({ kind: 'request', n: number, value }) as const;
  return {
    prompt: { form: 'retry' },
    position: scene.position(),
    candidates: judged(
      [
        [request(n, null), null],
        [request(tooLow, null), 'low-retry-helps'],
        [request(first, null), 'low-retry-helps'],
        [request(n, scene.times[0]), 'retry-skips-prepare'],
      ],
      (letter) =>
        maySend(scene, letter.n, letter.value) &&
        scene.generals.filter((army) => isGranted(letter.n, letter.value, army)).length >= scene.quorum,
    ),
    reason: { code: 'outbid', n, promised },
  };
}
