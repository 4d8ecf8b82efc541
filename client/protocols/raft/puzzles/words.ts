/** What happens in a game of Raft and why, in the reader's language. */
import { game, holdersOf, findByTerm } from '#shared/protocols/raft/moves.ts';
import {
  lastTermOf,
  NAMES,
  termAt,
  type Challenge,
  type Delivery,
  type Id,
  type Log,
  type Move,
  type RaftPosition,
} from '#shared/protocols/raft/position.ts';
import { m } from '#messages';
import { listed, sentences } from '#client/ui/words/text.ts';
import { placeName } from '../board/places.ts';

export const placesIn = (log: Log): string => listed(log.map(placeName));

/** The log that a leader's letter was copied from. */
export const letterSourceLog = ({ generals }: RaftPosition, { kind, from, term }: Delivery): Log =>
  kind === 'request' ? [] : findByTerm(generals[from].reigns, term).log;

type Facts = Pick<Delivery, 'kind' | 'term' | 'step'> &
  Readonly<Record<'from' | 'to' | 'place', string>> & {
    /** The term of the entry that the letter is about. */
    readonly entry: number;
  };

export function letterTextParams(position: RaftPosition, letter: Delivery): Facts {
  const { from, to, step } = letter;
  const log = letterSourceLog(position, letter);
  return {
    ...letter,
    from: NAMES[from],
    to: NAMES[to],
    place: placesIn(log.slice(step - 1, step)),
    entry: termAt(log, step),
  };
}

/** A move as an instruction, without a capital letter. */
export function moveWords(position: RaftPosition, move: Move): string {
  return 'at' in move
    ? m.raft_move_power({ kind: move.kind, who: NAMES[move.at] })
    : m.raft_move_letter(letterTextParams(position, move));
}

export interface PlayedTurn {
  readonly challenge: Challenge;
  readonly before: RaftPosition;
  readonly after: RaftPosition;
  readonly move: Move;
}

export function lastTurn(challenge: Challenge, positions: readonly RaftPosition[]): PlayedTurn | null {
  const [before, after] = positions.slice(-2);
  return before === undefined || !after?.last ? null : { challenge, before, after, move: after.last };
}

export function entriesErasedBy({ before, after }: PlayedTurn, id: Id): Log {
  return before.generals[id].log.filter(({ place }, index) => after.generals[id].log[index]?.place !== place);
}

/** Explains why a general took a letter although the logs differ: the check compares terms at one step only. */
function unnoticed({ before, after, move }: PlayedTurn): string {
  if ('at' in move || after.refusal !== null) return '';
  const sent = letterSourceLog(before, move).slice(0, move.step);
  const { log } = after.generals[move.to];
  const entry = sent.findLast(({ step, place }) => step <= log.length && log[step - 1]?.place !== place);
  if (entry === undefined) return '';
  const facts = { ...letterTextParams(before, move), checked: entry.step };
  return termAt(log, entry.step) === entry.term ? m.raft_turn_same_term(facts) : m.raft_turn_unchecked(facts);
}

/** A leader counts the copies of one entry, and any uncommitted entries before it commit along with that one. */
function commitWords({ challenge: { plan }, before, after }: PlayedTurn, id: Id): string {
  const leader = after.generals[id];
  const entries = leader.route.slice(before.generals[id].route.length);
  const counted = entries.slice(-1);
  const earlier = entries.slice(0, -1);
  const facts = { who: NAMES[id], place: placesIn(counted), count: holdersOf(leader, leader.route.length) };
  const skipsOld = plan.commit === 'own-term' && earlier.some(({ term }) => term < leader.term);
  return sentences([
    skipsOld ? m.raft_turn_commits_own(facts) : m.raft_turn_commits(facts),
    earlier.length > 0 ? m.raft_turn_commits_earlier({ places: placesIn(earlier) }) : '',
  ]);
}

/** Describes what a general has lost or achieved in this turn. */
function changesTo(turn: PlayedTurn, id: Id): readonly string[] {
  const { challenge, before, after, move } = turn;
  const was = before.generals[id];
  const now = after.generals[id];
  const who = NAMES[id];
  const erased = entriesErasedBy(turn, id);
  const committed = after.generals.flatMap(({ route }) => route.map(({ place }) => place));
  const isHarmless =
    move.kind === 'append' && erased.every(({ term, place }) => term < move.term && !committed.includes(place));
  const places = placesIn(now.route.slice(was.route.length));
  const isMisled =
    move.kind === 'append' &&
    now.route.some(
      ({ place }, index) => index >= was.route.length && after.generals[move.to].log[index]?.place !== place,
    ) &&
    now.route.at(-1)?.place === after.generals[move.to].log[move.step - 1]?.place;
  const commits = isMisled ? m.raft_turn_commits_blind({ who, places }) : commitWords(turn, id);
  const marches = now.role === 'leader' ? commits : m.raft_turn_marches({ who, places });
  return [
    erased.length > 0 ? (isHarmless ? m.raft_turn_drops : m.raft_turn_erases)({ who, places: placesIn(erased) }) : '',
    was.votedFor !== null && now.votedFor === null && was.term === now.term ? m.raft_turn_forgets({ who }) : '',
    was.role !== 'leader' && now.role === 'leader'
      ? m.raft_turn_leads({ who, term: now.term, count: Number(challenge.plan.need) })
      : '',
    now.route.length > was.route.length ? marches : '',
  ];
}

/** Why a leader hasn't committed a step. */
function waitWords({ challenge: { plan }, after }: PlayedTurn, id: Id, step: number): string {
  const leader = after.generals[id];
  const who = NAMES[id];
  if (leader.route.length >= step) return '';
  const count = Number(plan.quorum) - holdersOf(leader, step);
  if (count > 0) return m.raft_turn_waits({ who, count });
  const facts = { who, old: termAt(leader.log, step), term: leader.term };
  if (plan.commit === 'own-orders') return m.raft_turn_not_own_order(facts);
  if (plan.commit === 'after-own') return m.raft_turn_no_own_entry(facts);
  return plan.commit === 'or-all' ? m.raft_turn_needs_all(facts) : m.raft_turn_old_entry(facts);
}

function voteWords({ challenge: { plan }, before, after }: PlayedTurn, letter: Delivery): string {
  const facts = letterTextParams(before, letter);
  const { votedFor, term, role, log, route } = before.generals[letter.to];
  const rival = term === letter.term && votedFor !== null && votedFor !== letter.from ? NAMES[votedFor] : null;
  if (after.refusal === 'voted') {
    if (plan.votes === 'followers') return m.raft_turn_not_follower({ ...facts, role: m.raft_board_role({ role }) });
    return rival === null || plan.votes === 'newer'
      ? m.raft_turn_not_newer(facts)
      : m.raft_turn_voted({ ...facts, rival });
  }
  const { length, lastTerm } = findByTerm(before.generals[letter.from].requests, letter.term);
  const ownTerm = lastTermOf(log);
  const logs = { ...facts, length, lastTerm, ownTerm, ownLength: log.length, marched: route.length };
  const older = m.raft_turn_older(logs);
  const shorter = m.raft_turn_shorter(logs);
  const isOlder = length > 0 && lastTerm < ownTerm;
  if (after.refusal === 'behind') {
    if (plan.whom === 'marched') return m.raft_turn_short_of_route(logs);
    const isByTerm = plan.whom === 'last-term' || (plan.whom === 'up-to-date' && isOlder);
    return m.raft_turn_behind({ ...facts, reason: isByTerm ? older : shorter });
  }
  if (rival !== null) return m.raft_turn_votes_again({ ...facts, rival });
  const readsTerms = plan.whom === 'up-to-date' || plan.whom === 'last-term' || plan.whom === 'either';
  if (readsTerms && ownTerm > 0 && lastTerm > ownTerm) return m.raft_turn_votes_later(logs);
  if (!isOlder && length >= log.length) return m.raft_turn_votes(facts);
  return m.raft_turn_votes_although({ ...facts, reason: isOlder ? older : shorter });
}

/** Why a letter from an earlier term is refused. Every plan refuses such a vote request for its term alone. */
function staleWords({ challenge: { plan }, before }: PlayedTurn, letter: Delivery): string {
  const { term: own, log } = before.generals[letter.to];
  const facts = { ...letterTextParams(before, letter), own, ownTerm: lastTermOf(log) };
  if (letter.kind === 'request' || plan.stale === 'refuse') return m.raft_turn_stale(facts);
  return plan.stale === 'by-log' ? m.raft_turn_stale_by_log(facts) : m.raft_turn_stale_to_leader(facts);
}

/** In Raft, a refusal from a later term makes its addressee step down. In this model, no refusal ever arrives. */
export function isRefusalMissed({ generals }: RaftPosition, { from, to }: Delivery): boolean {
  return generals[from].role !== 'follower' && generals[from].term < generals[to].term;
}

function alsoRefusedWords({ after: { alsoRefused } }: PlayedTurn): string {
  return alsoRefused === undefined ? '' : m.raft_turn_also_refuses({ who: NAMES[alsoRefused] });
}

function answerWords(turn: PlayedTurn, letter: Delivery): string {
  const { before, after } = turn;
  const facts = letterTextParams(before, letter);
  const { log, route } = before.generals[letter.to];
  if (after.refusal === 'stale')
    return sentences([staleWords(turn, letter), isRefusalMissed(after, letter) ? m.raft_turn_captured(facts) : '']);
  if (letter.kind === 'request') return voteWords(turn, letter);
  const sent = letterSourceLog(before, letter);
  const checked = letter.kind === 'march' ? letter.step : letter.step - 1;
  const check = { ...facts, checked, held: termAt(log, checked), stated: termAt(sent, checked) };
  if (after.refusal !== null) {
    const rule = turn.challenge.plan[letter.kind === 'march' ? 'follow' : 'check'];
    if (rule === 'term' || rule === 'matching') return m.raft_turn_mismatch(check);
    if (log.length < checked) return m.raft_turn_too_short(check);
    return rule === 'exact' ? m.raft_turn_too_long(check) : m.raft_turn_later_entry(check);
  }
  const unchecked = unnoticed(turn);
  if (letter.kind === 'march') return sentences([m.raft_turn_told(facts), unchecked]);
  const held = after.generals[letter.to].log.slice(checked, letter.step);
  const isUnchanged = held[0]?.place === log[checked]?.place;
  // The wording depends on the write rule, because each rule may keep the same entry for a different reason.
  const { write } = turn.challenge.plan;
  const rule = write === 'unmarched' && route.length < letter.step ? 'cut' : write;
  return sentences([
    isUnchanged
      ? m.raft_turn_holds({ ...facts, rule, place: placesIn(held) })
      : m.raft_turn_writes({ ...facts, term: lastTermOf(held) }),
    unchecked,
  ]);
}

function termWords({ before, after }: PlayedTurn, letter: Delivery): string {
  const was = before.generals[letter.to];
  const now = after.generals[letter.to];
  const facts = { ...letterTextParams(before, letter), own: was.term, role: was.role };
  // The board shows a follower's new term, which is news only if it refuses the letter.
  if (now.term > was.term) return was.role === 'follower' && after.refusal === null ? '' : m.raft_turn_adopts(facts);
  if (letter.term < was.term && after.refusal === null) return m.raft_turn_obeys(facts);
  return was.role === now.role ? '' : m.raft_turn_steps_down(facts);
}

/** Explains why the reply to a letter didn't help the letter's sender. */
function replyWords(turn: PlayedTurn, { kind, from, term, step }: Delivery): string {
  const was = turn.before.generals[from];
  const now = turn.after.generals[from];
  const who = NAMES[from];
  if (turn.after.refusal !== null || kind === 'march') return '';
  if (kind === 'append')
    return now.role === 'leader' && now.term === term
      ? waitWords(turn, from, step)
      : m.raft_turn_deposed({ who, term });
  if (now.term > term) {
    const facts = { who, term, own: now.term };
    if (was !== now) return m.raft_turn_late_counted(facts);
    // A plan that counts late votes passes over this one for another reason: it is a repeat, or the election is over.
    const { count } = turn.challenge.plan;
    return count === 'this-term' || (count === 'recent' && now.term > term + 1) ? m.raft_turn_late_ignored(facts) : '';
  }
  return now.role === 'candidate' ? m.raft_turn_needs_votes({ who }) : '';
}

function powerWords({ after }: PlayedTurn, { kind, at }: Exclude<Move, Delivery>): string {
  const { term, log } = after.generals[at];
  const who = NAMES[at];
  if (kind === 'order') return m.raft_turn_order({ who, place: placesIn(log.slice(-1)), step: log.length });
  return kind === 'timeout' ? m.raft_turn_timeout({ who, term }) : m.raft_turn_raid({ who });
}

export function turnWords(challenge: Challenge, positions: readonly RaftPosition[]): string {
  const turn = lastTurn(challenge, positions);
  if (turn === null) return '';
  const { move, before, after } = turn;
  if ('at' in move) {
    const changes = sentences(changesTo(turn, move.at));
    const otherwise = {
      timeout: '',
      raid: m.raft_turn_intact(),
      order: waitWords(turn, move.at, after.generals[move.at].log.length),
    };
    return sentences([powerWords(turn, move), changes || otherwise[move.kind]]);
  }
  const { role, log } = after.generals[move.from];
  const isElected = role === 'leader' && before.generals[move.from].role !== role;
  return sentences([
    termWords(turn, move),
    answerWords(turn, move),
    ...changesTo(turn, move.to),
    ...changesTo(turn, move.from),
    isElected && log.length > 0 ? m.raft_turn_resends() : '',
    after.isIdle && after.refusal === null ? m.raft_turn_idle() : replyWords(turn, move),
    alsoRefusedWords(turn),
  ]);
}

/** Explains why letters went into the pile: one changed nothing, or none that a move sent would. */
export function pileWords(challenge: Challenge, position: RaftPosition): string | null {
  const { last, isIdle, refusal, generals } = position;
  if (last === null || last.kind === 'raid' || !('at' in last))
    return isIdle && refusal === null ? m.raft_board_piled() : null;
  const { term, log } = generals[last.at];
  const step = last.kind === 'order' ? log.length : 0;
  const sent = game
    .legalMoves(challenge, position)
    .filter((move) => 'from' in move && move.from === last.at && move.term === term && move.step === step);
  const isUnseen = sent.length > 0 && sent.every((letter) => game.play(challenge, position, letter).isIdle);
  return isUnseen ? m.raft_board_sent_idle({ who: NAMES[last.at], count: sent.length }) : null;
}

/** Describes an election, a march or a loss, if the last move caused one. */
export function milestoneWords(challenge: Challenge, positions: readonly RaftPosition[]): string | null {
  const turn = lastTurn(challenge, positions);
  if (turn === null) return null;
  const { move } = turn;
  return sentences(('at' in move ? [move.at] : [move.to, move.from]).flatMap((id) => changesTo(turn, id))) || null;
}

/** The gist of the last move, unless it is routine. */
export function highlight(challenge: Challenge, positions: readonly RaftPosition[]): string | null {
  const turn = lastTurn(challenge, positions);
  if (turn === null || 'at' in turn.move) return milestoneWords(challenge, positions);
  const gist =
    turn.after.refusal === null
      ? [unnoticed(turn), milestoneWords(challenge, positions) ?? replyWords(turn, turn.move)]
      : [answerWords(turn, turn.move)];
  return sentences([...gist, alsoRefusedWords(turn)]) || null;
}

/** What the last move did for one general, which answers a prediction about that general. */
export function moveEffectWords(turn: PlayedTurn, id: Id): string {
  const { challenge, before, move, after } = turn;
  const changes = sentences(changesTo(turn, id));
  const whole = turnWords(challenge, [before, after]);
  if ('at' in move) return changes || whole;
  if (id === move.to || after.refusal !== null)
    return sentences([answerWords(turn, move), changes, alsoRefusedWords(turn)]);
  return changes || replyWords(turn, move) || whole;
}
