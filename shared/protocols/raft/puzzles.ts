/** Eight puzzles whose repairs add up to Raft, and five about mistakes in implementing it. */
import type { PlanFlaw, Model, Rematch } from '../../learning/puzzles/part.ts';
import { RAFT, type Plan } from './design.ts';
import { positionKey } from './key.ts';
import { game, holdersOf } from './moves.ts';
import {
  GENERALS,
  lastTermOf,
  divergenceStep,
  toOtherAddressee,
  type Challenge,
  type Move,
  type RaftPosition,
} from './position.ts';

export interface Types {
  readonly challenge: Challenge;
  readonly position: RaftPosition;
  readonly move: Move;
}

/** How each wrong repair changes the plan. Some only reword it, because waiting proves nothing here. */
const WRONG_REPAIRS = {
  unanimous: { need: '3' },
  followers_vote: { votes: 'followers' },
  no_objection: {},
  all_hold: { quorum: '3' },
  leaders_refuse: { stale: 'leaders' },
  stale_by_log: { stale: 'by-log' },
  exact_length: { check: 'exact' },
  not_later: { check: 'not-later' },
  // Also repairs `write`, or the shortest attack would use a later puzzle's flaw.
  not_empty: { whom: 'not-empty', write: 'conflict' },
  covers_route: { whom: 'marched' },
  last_term: { whom: 'last-term' },
  term_or_length: { whom: 'either' },
  never_erase: { write: 'keep' },
  keep_route: { write: 'unmarched' },
  own_orders: { commit: 'own-orders' },
  after_own: { commit: 'after-own' },
  wait_to_vote: {},
  save_vote: { store: 'lose-log' },
  clear_on_append: { clear: 'append' },
  clear_on_win: { clear: 'winner' },
  recent_votes: { count: 'recent' },
  distinct_voters: {},
  save_route: { store: 'marched' },
  save_log: { store: 'lose-vote' },
  long_enough: { follow: 'length' },
  current_leader: {},
} as const satisfies Record<string, Partial<Plan>>;
type WrongRepair = keyof typeof WRONG_REPAIRS;

/** Some wrong repairs take a longer game, or another goal, to show how they fail. */
const WIDER: Readonly<Partial<Record<WrongRepair, Partial<Challenge>>>> = {
  all_hold: { isAboutProgress: true },
  not_empty: { orders: 3 },
  last_term: { orders: 5 },
  never_erase: { terms: 3, orders: 4 },
  after_own: { orders: 4 },
  save_vote: { terms: 2 },
  save_log: { orders: 3 },
};

interface Draft extends Omit<Challenge, 'plan' | 'start'> {
  /** The faulty choice in one line of the plan. */
  readonly flaw: Partial<Plan>;
  readonly start: string;
  readonly wrong: readonly WrongRepair[];
}

const TWO_REIGNS = 'tA vAC1 tC vCB2';
const COMMITTED = 'tA vAC1 oA aAB1-1';
const RIVALS = 'tA tB vAC1 oA';

/** Each plan has its own flaw and all later ones, so each repair gives the next plan. */
const LADDER = {
  'two-leaders': { flaw: { votes: 'many' }, start: '', terms: 1, orders: 2, wrong: ['unanimous', 'followers_vote'] },
  'march-at-once': {
    flaw: { quorum: '1' },
    start: 'tA vAB1',
    terms: 2,
    orders: 2,
    cutOff: 0,
    wrong: ['no_objection', 'all_hold'],
  },
  'old-leader': {
    flaw: { stale: 'obey' },
    start: TWO_REIGNS,
    terms: 2,
    orders: 2,
    wrong: ['leaders_refuse', 'stale_by_log'],
  },
  patchwork: {
    flaw: { check: 'length' },
    start: `${TWO_REIGNS} oA`,
    terms: 2,
    orders: 3,
    wrong: ['exact_length', 'not_later'],
  },
  'empty-handed': {
    flaw: { whom: 'anyone' },
    start: COMMITTED,
    terms: 2,
    orders: 2,
    wrong: ['not_empty', 'covers_route'],
  },
  'longest-log': {
    flaw: { whom: 'longest' },
    start: 'tA vAC1 oA oA tC vCA2 vCB2 oC aCB2-1',
    terms: 3,
    orders: 4,
    wrong: ['last_term', 'term_or_length'],
  },
  'late-copy': {
    flaw: { write: 'cut' },
    start: `${COMMITTED} aAC1-1 oA aAB1-2`,
    terms: 2,
    orders: 3,
    wrong: ['never_erase', 'keep_route'],
  },
  'figure-8': {
    flaw: { commit: 'any' },
    start: 'tA vAC1 oA tC vCA2 vCB2 oC tA vAC3',
    terms: 4,
    orders: 3,
    wrong: ['own_orders', 'after_own'],
  },
} as const satisfies Record<string, Draft>;

/** Each of these puzzles is Raft with a single flaw. */
const EXTRAS = {
  'forgotten-vote': {
    flaw: { store: 'lose-vote' },
    start: RIVALS,
    terms: 1,
    orders: 2,
    raids: true,
    wrong: ['wait_to_vote', 'save_vote'],
  },
  'cleared-vote': {
    flaw: { clear: 'any-letter' },
    start: `${RIVALS} oA`,
    terms: 1,
    orders: 3,
    wrong: ['clear_on_append', 'clear_on_win'],
  },
  'late-vote': {
    flaw: { count: 'any-term' },
    start: 'tA tA tB tB',
    terms: 2,
    orders: 2,
    keepsRequests: true,
    wrong: ['recent_votes', 'distinct_voters'],
  },
  'unsaved-log': {
    flaw: { store: 'lose-log' },
    start: COMMITTED,
    terms: 2,
    orders: 2,
    raids: true,
    wrong: ['save_route', 'save_log'],
  },
  'blind-march': {
    flaw: { follow: 'blind' },
    start: `${TWO_REIGNS} oA`,
    terms: 2,
    orders: 2,
    wrong: ['long_enough', 'current_leader'],
  },
} as const satisfies Record<string, Draft>;

const DRAFTS = { ...LADDER, ...EXTRAS };
export type PuzzleId = keyof typeof DRAFTS;
export const CORE_PUZZLE_IDS = Object.keys(LADDER) as readonly PuzzleId[];

/** The plan once a puzzle is repaired. Of two flaws in one line, the earlier hides the later. */
function planAfter(id: PuzzleId): Plan {
  const later = CORE_PUZZLE_IDS.includes(id) ? CORE_PUZZLE_IDS.slice(CORE_PUZZLE_IDS.indexOf(id) + 1) : [];
  return later.reduceRight<Plan>((plan, rung) => ({ ...plan, ...DRAFTS[rung].flaw }), RAFT);
}

/** The right repair is named after its puzzle. */
function puzzle(id: PuzzleId): Challenge & { readonly flaw: PlanFlaw } {
  const { flaw, start, wrong, ...limits }: Draft = DRAFTS[id];
  const plan = { ...planAfter(id), ...flaw };
  const [line = ''] = Object.keys(flaw);
  return {
    ...limits,
    puzzle: id,
    plan,
    start: game.movesNamed({ plan, start: [], terms: Infinity }, start.split(' ')),
    flaw: { line, repairs: [...wrong, id], right: id },
  };
}

function repaired(challenge: Challenge, repair: string): Challenge {
  if (repair === challenge.puzzle) return { ...challenge, plan: planAfter(repair as PuzzleId) };
  const wrong = repair as WrongRepair;
  return { ...challenge, ...WIDER[wrong], repair, plan: { ...challenge.plan, ...WRONG_REPAIRS[wrong] } };
}

function isWon(challenge: Challenge, position: RaftPosition): boolean {
  const { isAboutProgress = false, isOutage = false } = challenge;
  if (isOutage) {
    const { generals } = playOutUndisturbed(challenge, position).at(-1) ?? position;
    return generals.filter(({ route }) => route.length > 0).length < 2;
  }
  if (!isAboutProgress) return divergenceStep(position) !== null;
  return position.generals.some((general) => holdersOf(general, general.route.length + 1) > 1);
}

/** Plays on without the red army: the latest leader, or else the general with the best log, gets every army an order. */
export function playOutUndisturbed(challenge: Challenge, start: RaftPosition): readonly RaftPosition[] {
  const unlimited = { ...challenge, terms: Infinity, orders: Infinity };
  const latest = Math.max(...start.generals.map(({ term }) => term));
  const merits = start.generals.map(({ role, term, log }) => {
    if (role === 'leader') return term === latest ? Infinity : -1;
    return 100 * lastTermOf(log) + log.length;
  });
  const best = GENERALS.find((id) => merits[id] === Math.max(...merits)) ?? 0;

  function after(position: RaftPosition): readonly RaftPosition[] {
    const { role, term, log } = position.generals[best];
    const isDue = (move: Move): boolean => {
      if ('from' in move)
        return (
          move.from === best &&
          move.term === term &&
          (move.kind !== 'append' || move.step > position.generals[best].matchIndex[move.to])
        );
      return (
        move.at === best &&
        (role === 'leader'
          ? move.kind === 'order' && lastTermOf(log) < term
          : move.kind === 'timeout' && term <= latest)
      );
    };
    const next = game
      .legalMoves(unlimited, position)
      .filter(isDue)
      .map((move) => game.play(unlimited, position, move))
      .find(({ isIdle }) => !isIdle);
    return next === undefined ? [] : [next, ...after(next)];
  }
  const positions = after(start);
  // Beyond the puzzle's limits, a later puzzle's flaw may show.
  return positions.some((position) => divergenceStep(position) !== null) ? [] : positions;
}

/**
 * Plays a move in a replay, and lets the third general refuse the letter too, because a rule about refusing depends on
 * what both other generals do. If that would change the game, it happens only if the first general also refuses.
 */
function playToBoth(challenge: Challenge, position: RaftPosition, move: Move): RaftPosition {
  const alone = game.play(challenge, position, move);
  const { flaw }: Draft = DRAFTS[challenge.puzzle as PuzzleId];
  if ('at' in move || !('stale' in flaw || 'whom' in flaw)) return alone;
  const refusal = 'stale' in flaw ? 'stale' : 'behind';
  const twin = toOtherAddressee(move);
  const refused = game.play(challenge, position, twin);
  if (refused.refusal !== refusal || !(refused.isIdle || alone.refusal === refusal)) return alone;
  return { ...game.play(challenge, refused, move), alsoRefused: twin.to };
}

/** Replays an attack against the repaired plan, leaving out moves that have become impossible. */
function rematch(original: Challenge, attack: readonly Move[], challenge: Challenge): Rematch<RaftPosition> {
  let position = game.opening(challenge);
  const positions = [position];
  let turnsAt: number | undefined;
  const before = game.positionsOf(original, attack);
  for (const [index, move] of attack.entries()) {
    const isLegal = index < challenge.start.length || game.legalMove(challenge, position, game.moveId(move));
    // Don't use `playToBoth` for a move that the original attack had refused too, or the replay would stray from that attack.
    const play = index < challenge.start.length || before[index + 1]?.refusal ? game.play : playToBoth;
    if (isLegal && !isWon(challenge, position)) positions.push((position = play(challenge, position, move)));
    if (JSON.stringify(position.generals) !== JSON.stringify(before[index + 1]?.generals))
      turnsAt ??= positions.length - 1;
  }
  const isBroken = isWon(challenge, position);
  const attackEnds = positions.length - 1;
  if (!isBroken && challenge.repair === undefined) positions.push(...playOutUndisturbed(challenge, position));
  return { positions, isBroken, attackEnds, turnsAt: turnsAt ?? attackEnds };
}

export const puzzles: Model<Types> = {
  ...game,
  puzzle: (id) => puzzle(id as PuzzleId),
  prologue: ({ start }) => start,
  isWon,
  keyOf: positionKey,
  // Only waiting for all three can stall a safe design, and that shows in the first round.
  isHopeless: ({ isOutage = false }) => isOutage,
  repaired,
  rematch,
};
