/** The questions that can fairly be asked about a position, by concept. */
import type { Concept, Misconception } from '../concepts.ts';
import { game } from '../moves.ts';
import { GENERALS, lastTermOf, termAt, type Delivery, type Id, type Log, type RaftPosition } from '../position.ts';
import { UNLIMITED_RAFT, type Choice, type Prompt, type Reason } from './question.ts';

export interface Draft {
  readonly prompt: Prompt;
  readonly reason: { readonly code: Reason; readonly who: Id };
  readonly answer: Choice;
  /** What each misconception would answer, the most telling first. Some may happen to be right. */
  readonly guesses: readonly (readonly [Choice, Misconception])[];
}

export const FORMS: Readonly<Record<Concept, (position: RaftPosition) => readonly Draft[]>> = {
  voting: (position) => lettersIn(position, 'request').flatMap((letter) => vote(position, letter) ?? []),
  terms: (position) => lettersIn(position, 'request', 'append').flatMap((letter) => standing(position, letter) ?? []),
  matching: (position) => lettersIn(position, 'append').flatMap((letter) => append(position, letter) ?? []),
  leading: electable,
  committing: (position) => GENERALS.flatMap((id) => committed(position, id) ?? []),
};

/** Only letters of their sender's present term, so that what they say can be seen in the picture. */
function lettersIn(position: RaftPosition, ...kinds: readonly Delivery['kind'][]): readonly Delivery[] {
  return game
    .legalMoves(UNLIMITED_RAFT, position)
    .filter((move) => 'from' in move)
    .filter(({ kind, from, term }) => kinds.includes(kind) && term === position.generals[from].term);
}

type Order = (a: Log, b: Log) => number;
const byLength: Order = (a, b) => a.length - b.length;
const byLastTerm: Order = (a, b) => lastTermOf(a) - lastTermOf(b);
const byRecency: Order = (a, b) => byLastTerm(a, b) || byLength(a, b);

const OVERLOOKED = { stale: 'old-term-counts', voted: 'votes-twice', behind: 'anyone-leads' } as const;

function vote({ generals }: RaftPosition, letter: Delivery): Draft | null {
  const { log } = generals[letter.from];
  const voter = generals[letter.to];
  const holds = {
    stale: letter.term < voter.term,
    voted: letter.term === voter.term && voter.votedFor !== null,
    behind: byRecency(log, voter.log) < 0,
  };
  const [ground, second] = (['stale', 'voted', 'behind'] as const).filter((one) => holds[one]);
  // With two grounds for refusing, two options would be right.
  if (second !== undefined || voter.votedFor === null || log.length + voter.log.length === 0) return null;
  const reply = ground ?? 'granted';
  return {
    prompt: { form: 'vote', letter },
    reason: { code: reply, who: letter.to },
    answer: { kind: 'reply', reply },
    guesses: [
      ...(ground === undefined ? [] : [[{ kind: 'reply', reply: 'granted' }, OVERLOOKED[ground]] as const]),
      // The picture doesn't show how the voter voted in an earlier term.
      ...(holds.stale ? [] : [[{ kind: 'reply', reply: 'voted' }, 'vote-outlasts-term'] as const]),
      [{ kind: 'reply', reply: 'behind' }, byLength(log, voter.log) < 0 ? 'longest-leads' : 'needs-better-log'],
      [{ kind: 'reply', reply: 'stale' }, 'current-term-refused'],
    ],
  };
}

function standing(position: RaftPosition, letter: Delivery): Draft | null {
  const { role, term } = position.generals[letter.to];
  if (role === 'follower' || term === letter.term) return null;
  const { generals, refusal } = game.play(UNLIMITED_RAFT, position, letter);
  const after = generals[letter.to];
  const isStale = refusal === 'stale';
  return {
    prompt: { form: 'standing', letter },
    reason: { code: isStale ? 'earlier-term' : refusal === null ? 'later-term' : 'later-but-refused', who: letter.to },
    answer: { kind: 'standing', role: after.role, term: after.term },
    guesses: [
      [{ kind: 'standing', role, term }, 'term-is-private'],
      [{ kind: 'standing', role, term: letter.term }, isStale ? 'term-goes-back' : 'role-outlasts-term'],
      [{ kind: 'standing', role: 'follower', term }, isStale ? 'old-term-counts' : 'term-is-private'],
      [{ kind: 'standing', role: 'follower', term: letter.term }, 'old-term-counts'],
    ],
  };
}

function appendReason(log: Log, sent: Log, step: number): Reason {
  if (log.length < step - 1) return 'gap';
  if (termAt(log, step - 1) !== termAt(sent, step - 1)) return 'mismatch';
  if (log.length < step) return 'extends';
  return termAt(log, step) === termAt(sent, step) ? 'copy' : 'conflict';
}

function append(position: RaftPosition, letter: Delivery): Draft | null {
  const { from, to, term, step } = letter;
  const { log: sent } = position.generals[from];
  const { log, term: own } = position.generals[to];
  if (term < own || log.length === 0) return null;
  const code = appendReason(log, sent, step);
  const head = log.slice(0, step - 1);
  const entry = sent.slice(step - 1, step);
  const tail = log.slice(step);
  const logOf = (...parts: readonly Log[]): Choice => ({ kind: 'log', terms: parts.flat().map((one) => one.term) });
  const unchecked = code === 'gap' ? 'append-anywhere' : 'length-is-enough';
  return {
    prompt: { form: 'append', letter },
    reason: { code, who: to },
    answer: logOf(game.play(UNLIMITED_RAFT, position, letter).generals[to].log),
    guesses: [
      [logOf(log), code === 'extends' ? 'written-once-committed' : 'entries-are-final'],
      ...(code === 'mismatch' ? [[logOf(head.slice(0, -1)), 'refusal-truncates'] as const] : []),
      [logOf(head, entry), code === 'copy' ? 'always-truncate' : unchecked],
      [logOf(head, entry, tail), code === 'conflict' ? 'tail-survives' : unchecked],
      [logOf(log, entry), 'append-anywhere'],
      [logOf(sent), 'copies-whole-log'],
    ],
  };
}

/** The generals who could get this many votes, their own included, if voters compared logs in this order. */
function winners({ generals }: RaftPosition, order: Order, votes = 2): readonly Id[] {
  return GENERALS.filter((id) => generals.filter(({ log }) => order(generals[id].log, log) >= 0).length >= votes);
}

function electable(position: RaftPosition): readonly Draft[] {
  const ids = winners(position, byRecency);
  const loser = GENERALS.find((id) => !ids.includes(id));
  const among = (order: Order, votes?: number): Choice => ({ kind: 'generals', ids: winners(position, order, votes) });
  const reason: Draft['reason'] =
    loser === undefined
      ? { code: 'tied-logs', who: winners(position, byRecency, 3)[0] ?? 0 }
      : { code: winners(position, byLastTerm).includes(loser) ? 'shorter-log' : 'older-log', who: loser };
  // An older log that is also the shortest would let the wrong rule give the right answer.
  if (reason.code === 'older-log' && !winners(position, byLength).includes(reason.who)) return [];
  const latest = Math.max(...position.generals.map(({ term }) => term));
  const guesses: Draft['guesses'] = [
    [among(byRecency, 3), 'needs-best-log'],
    [among(byLength), 'longest-leads'],
    [among(byLastTerm), 'last-term-is-enough'],
    [among(() => 0), 'anyone-leads'],
    [{ kind: 'generals', ids: GENERALS.filter((id) => position.generals[id].term === latest) }, 'latest-term-leads'],
  ];
  return [{ prompt: { form: 'electable' }, reason, answer: { kind: 'generals', ids }, guesses }];
}

function committed(position: RaftPosition, leader: Id): Draft | null {
  const { generals } = position;
  const { role, term, log, route } = generals[leader];
  if (role !== 'leader' || generals.some((one) => one.term > term)) return null;
  const holders = (step: number) => GENERALS.filter((id) => termAt(generals[id].log, step) === termAt(log, step));
  const heldBy = (count: number): Log => log.filter(({ step }) => holders(step).length >= count);
  const lasting = log.filter(({ step }) => winners(position, byRecency).every((id) => holders(step).includes(id)));
  const counted = lastTermOf(heldBy(2)) === term ? heldBy(2) : [];
  // Otherwise the answer would depend on what earlier leaders committed, which the logs don't show.
  if (counted.length !== route.length || counted.length !== lasting.length) return null;
  const own = route.filter((entry) => entry.term === term);
  const stepsOf = (entries: Log): Choice => ({ kind: 'steps', steps: entries.map(({ step }) => step) });
  const whyNone = heldBy(2).length > 0 ? 'old-term' : 'unreplicated';
  const whySome = own.length < route.length ? 'carried-along' : 'own-term';
  return {
    prompt: { form: 'committed', leader },
    reason: { code: route.length === 0 ? whyNone : whySome, who: leader },
    answer: stepsOf(route),
    guesses: [
      [stepsOf(heldBy(2)), 'old-entries-count'],
      [stepsOf(own), 'old-entries-never-commit'],
      [stepsOf(heldBy(3)), 'commit-needs-all'],
      [stepsOf(log), 'written-is-committed'],
      [stepsOf(log.slice(0, heldBy(2).length + 1)), 'written-is-committed'],
    ],
  };
}
