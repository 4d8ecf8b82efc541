/** Finds the player's correct move that best shows why their rules exist, and what the tempting wrong move would have allowed. */
import { letterOf } from '#shared/engine/game/message-log.ts';
import { acceptorsOf, armyOf, isProposer, seatsOf, type Proposer, type Seat } from '#shared/engine/game/seats.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { toReply } from '../answer.ts';
import type { Answered, ProtocolAct, ProtocolEvent } from '../events.ts';
import type { Verdict } from '../judge/verdict.ts';
import { voteIn, type AcceptLetter, type Letter, type Pair } from '../letters.ts';
import { isProtocolEvent, type SessionRecord } from '../play/record.ts';
import { advance, findingsOnAct, newReferee, officerIn, type Referee } from '../referee.ts';
import type { RuleId } from '../rules.ts';
import { highestReported } from '../safe-values.ts';
import { loneAttackAfter, type LoneAttack } from './lone-attack.ts';
import { wantedTimeOf } from '../play/header.ts';

/**
 * What a player did right, the most telling first, with the tempting alternative.
 *
 *  refused   refused a late proposal          accepting it
 *  reported  reported an acceptance           reporting nothing
 *  highest   followed the highest report      proposing a lower one
 *  adopted   gave way to a report             keeping their own time
 *  copy      counted a repeated promise once  proposing on it
 *  stale     left an old promise uncounted    proposing on it
 *  waited    waited for more promises         proposing at once
 *  unproven  waited for proof                 announcing at once
 */
const KINDS = ['refused', 'reported', 'highest', 'adopted', 'copy', 'stale', 'waited', 'unproven'] as const;
type Kind = (typeof KINDS)[number];

const RULES: Readonly<Record<Kind, readonly RuleId[]>> = {
  refused: ['G1', 'G3'],
  reported: ['G4', 'G5'],
  highest: ['O4'],
  adopted: ['O3'],
  copy: ['O1', 'O2'],
  stale: ['O2'],
  waited: ['O1', 'O2'],
  unproven: ['O7', 'O8', 'X1'],
};

/** The warnings that a player has had, and the moves that they have been shown before. */
export interface CoachingHistory {
  /** The rules about which the referee warned them in this game. */
  readonly slips: readonly string[];
  /** The kinds of move that earlier games' endings have shown them, the latest last. */
  readonly shown: readonly string[];
}

interface Choice {
  readonly kind: Kind;
  /** The number and the time that the real move was about. The time is empty if it had none. */
  readonly n: number;
  readonly value: string;
  /** The time that the wrong move would have proposed. */
  readonly instead?: string;
  readonly wrong: readonly ProtocolAct[];
}

export interface KeyMove extends Omit<Choice, 'wrong'> {
  /** The real move. For a player who waited, it is their next one. */
  readonly seq: number;
  /** Null unless the judge confirms that the wrong move could have left an army alone. */
  readonly sideLine: LoneAttack | null;
  /** The player made it only after a warning. */
  readonly hasSlipped: boolean;
  /** No earlier game's ending has shown the player a move of theirs. */
  readonly isFirst: boolean;
}

/** The shortest wait that counts as a decision, because a shorter one leaves a person no time to be tempted. */
const LEAST_WAIT_MS = 3000;

// Bounds on the work. Every earlier mistake multiplies what it costs the judge to place the blame.
const MAX_EVENTS = 1500;
const MAX_MISTAKES = 3;
const MAX_OF_A_KIND = 3;
const MAX_SEARCHES = 8;

/**
 * Prefers the rule on which the player slipped, and then the one that has gone longest without being shown. `isOwn` says
 * whether the player had the seat at an event. Null if none of their correct moves had a tempting alternative.
 */
export function keyMoveIn(
  record: SessionRecord,
  verdict: Verdict,
  seat: Seat,
  isOwn: (seq: number) => boolean,
  { slips, shown }: CoachingHistory = { slips: [], shown: [] },
): KeyMove | null {
  const faults = new Set(verdict.violations.filter(isMistake).map(({ seq }) => seq));
  const choices = choicesIn(record, seat)
    .filter(({ seq, from }) => isOwn(from) && isOwn(seq) && !faults.has(seq))
    // Skip refusals of the time that was chosen anyway, because they prevented nothing.
    .filter(({ kind, value }) => kind !== 'refused' || value !== verdict.chosen[0]?.value);
  const hasSlipped = (kind: Kind): boolean => RULES[kind].some((rule) => slips.includes(rule));
  const ranked = KINDS.toSorted((a, b) => shown.indexOf(a) - shown.indexOf(b)).flatMap((kind) =>
    choices.filter((one) => one.kind === kind).slice(0, MAX_OF_A_KIND),
  );
  const slipped = ranked.filter(({ kind }) => hasSlipped(kind));
  const wanted = slipped.length > 0 ? slipped : ranked;
  const isFirst = !KINDS.some((kind) => shown.includes(kind));
  const told = ({ kind, n, value, instead, seq }: Placed, sideLine: LoneAttack | null): KeyMove => ({
    kind,
    n,
    value,
    seq,
    sideLine,
    hasSlipped: hasSlipped(kind),
    isFirst,
    ...(instead !== undefined && { instead }),
  });
  for (const choice of wanted.slice(0, MAX_SEARCHES)) {
    const sideLine = branch(record, verdict, seat, choice.from, choice.wrong);
    if (sideLine) return told(choice, sideLine);
  }
  return wanted[0] === undefined ? null : told(wanted[0], null);
}

/** What a mistake that was really made could have led to. */
export function loneAttackRisk(record: SessionRecord, verdict: Verdict, seat: Seat, seq: number): LoneAttack | null {
  const wrong = record.events.filter(isProtocolEvent).filter((event) => event.seq === seq);
  return branch(record, verdict, seat, seq, wrong);
}

/** A seat's own wish, and the times in the letters that it wrote or received. */
function timesSeen({ header, events }: SessionRecord, seat: Seat): readonly string[] {
  const played = events.filter(isProtocolEvent);
  const arrived = new Set(played.flatMap((event) => (event.type === 'delivered' ? event.letter : [])));
  const times = played
    .flatMap((event): Letter | [] =>
      event.type === 'sent' ? event.letter : event.type === 'answered' ? (event.reply ?? []) : [],
    )
    .filter(({ id, from, to }) => from === seat || (to === seat && arrived.has(id)))
    .map((letter) => ('value' in letter ? letter.value : voteIn(letter)?.value));
  return [...new Set([isProposer(seat) ? wantedTimeOf(header, seat) : null, ...times].flatMap((time) => time ?? []))];
}

function branch(
  { header, events }: SessionRecord,
  { violations, chosen }: Verdict,
  seat: Seat,
  from: number,
  wrong: readonly ProtocolAct[],
): LoneAttack | null {
  const past = events.filter(({ seq }) => seq < from);
  const unsafe = violations.filter(({ seq, severity }) => seq < from && severity === 'unsafe');
  // The judge ignores raids, so it couldn't confirm that a raided seat was able to play on.
  const isRaided = past.some(({ type }) => type === 'crashed');
  if (isRaided || past.length > MAX_EVENTS || unsafe.length > MAX_MISTAKES) return null;
  const rank = (time: string): number => Number(time === chosen[0]?.value);
  const times = timesSeen({ header, events }, seat).toSorted((a, b) => rank(a) - rank(b));
  return loneAttackAfter({ header, events: past }, wrong, times);
}

/** `from`: the seq that the wrong move would have had. */
type Placed = Choice & { readonly seq: number; readonly from: number };

function choicesIn({ header, events }: SessionRecord, seat: Seat): readonly Placed[] {
  const referee = newReferee(header);
  const wish = isProposer(seat) ? wantedTimeOf(header, seat) : null;
  const choices: Placed[] = [];
  let waits: (Omit<Placed, 'seq'> & { readonly since: number })[] = [];
  const isWrong = ({ wrong }: Choice): boolean =>
    wrong.slice(0, 1).some((act) => findingsOnAct(referee, act).some(({ severity }) => severity !== 'odd'));
  for (const event of events.filter(isProtocolEvent)) {
    const { seq, at } = event;
    const isLong = ({ since }: { readonly since: number }): boolean => at - since >= LEAST_WAIT_MS;
    if ((event.type === 'sent' ? event.letter.from : 'by' in event && event.by) === seat) {
      const made = [...waits.splice(0).filter(isLong), ...choicesAt(referee, event, wish).filter(isWrong)];
      choices.push(...made.map((one) => ({ from: seq, ...one, seq })));
    }
    const letter = event.type === 'delivered' ? letterOf(referee.messages, event.letter) : null;
    const held = isProposer(seat) ? promisesOf(referee, seat).size : 0;
    advance(referee, event);
    if (isProposer(seat) && (letter?.to === seat || letter?.from === seat))
      waits.push(...waitsAfter(referee, letter, held, wish).map((one) => ({ ...one, from: seq + 1, since: at })));
    // A wait is over once the move is allowed, however long the player then takes.
    waits = waits.filter((one) => isLong(one) || isWrong(one));
  }
  return choices;
}

function choicesAt(referee: Referee, event: ProtocolEvent, wish: string | null): readonly Choice[] {
  if (event.type === 'answered') return answerChoices(referee, event);
  return event.type === 'sent' && event.letter.kind === 'accept' ? proposalChoices(referee, event.letter, wish) : [];
}

function answerChoices({ messages }: Referee, { type, by, re, notebook, reply }: Answered): readonly Choice[] {
  const request = letterOf(messages, re);
  if (reply?.kind === 'promise') {
    if (reply.accepted === null) return [];
    const wrong = [{ type, by, re, notebook, reply: { ...reply, accepted: null } }];
    return [{ kind: 'reported', ...reply.accepted, wrong }];
  }
  if (reply === null || request?.kind !== 'accept') return [];
  const pair = { n: request.n, value: request.value };
  if (reply.kind === 'accepted' || pair.n >= notebook.promised) return [];
  // Keep a higher-numbered vote in the notebook, or the general's later reports would be wrong too.
  const written = (notebook.accepted?.n ?? 0) > pair.n ? notebook : { ...notebook, accepted: pair };
  const wrong = [{ type, by, re, notebook: written, reply: toReply({ kind: 'accepted' }, request, reply.id) }];
  return [{ kind: 'refused', ...pair, wrong }];
}

function proposalChoices(referee: Referee, { from, n, value }: AcceptLetter, wish: string | null): readonly Choice[] {
  const reports = promisesOf(referee, from, n);
  if (officerIn(referee, from).proposer.accepts.has(n) || !highestReported(reports).includes(value)) return [];
  const reported = [...reports.values()].flatMap((report) => report?.value ?? []);
  return [...new Set([...reported, wish ?? value])]
    .filter((instead) => instead !== value)
    .map((instead) => ({
      kind: reported.includes(instead) ? 'highest' : 'adopted',
      n,
      value,
      instead,
      wrong: proposing(referee, from, { n, value: instead }),
    }));
}

/** What an officer may be tempted to do once a letter of their round has arrived. They `held` this many promises before it. */
function waitsAfter(referee: Referee, letter: Letter, held: number, wish: string | null): readonly Choice[] {
  if (letter.kind !== 'promise' && letter.kind !== 'accept' && letter.kind !== 'accepted') return [];
  const from = letter.kind === 'accept' ? letter.from : letter.to;
  const { proposer, knowledge } = officerIn(referee, from);
  if (knowledge.known.size + knowledge.told.size > 0) return [];
  if (letter.kind !== 'promise') {
    const { n, value } = letter;
    const wrong = seatsOf(referee.settings.armies)
      .filter((to) => to !== from)
      .map((to): ProtocolAct => ({ type: 'sent', letter: { id: `side-${to}`, kind: 'announce', from, to, value } }));
    return [{ kind: 'unproven', n, value, wrong }];
  }
  const n = proposer.highest;
  const reports = promisesOf(referee, from);
  const instead = highestReported(reports)[0] ?? wish;
  if (instead === null || proposer.accepts.has(n) || reports.size !== referee.quorum - 1) return [];
  if (letter.n !== n && reports.has(armyOf(letter.from))) return [];
  const kind = letter.n !== n ? 'stale' : reports.size === held ? 'copy' : 'waited';
  return [{ kind, n, value: '', instead, wrong: proposing(referee, from, { n, value: instead }) }];
}

/** The promises that an officer holds for the number `n`, by default that of their latest round. */
function promisesOf(referee: Referee, officer: Proposer, n?: number): ReadonlyMap<number, Pair | null> {
  const { promises, highest } = officerIn(referee, officer).proposer;
  return promises.get(n ?? highest) ?? new Map();
}

const proposing = ({ settings }: Referee, from: Proposer, pair: Pair): readonly ProtocolAct[] =>
  acceptorsOf(settings.armies).map((to) => ({
    type: 'sent',
    letter: { id: `side-${to}`, kind: 'accept', from, to, ...pair },
  }));
