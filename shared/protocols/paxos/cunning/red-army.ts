/**
 * The cunning red army (ADR 52). It holds a messenger just before arrival if its plan says so, releases it once the plan
 * allows, and tells bots when to begin a round. It forges no letters, so it can't split armies that play correctly.
 */
import { nextArrival } from '#shared/engine/game/delivery.ts';
import { letterOf } from '#shared/engine/game/message-log.ts';
import type { Messenger } from '#shared/engine/game/network.ts';
import type { TimedEvents, Protocol } from '#shared/engine/game/protocol.ts';
import { acceptorsOf, armiesOf, isProposer, type Proposer } from '#shared/engine/game/seats.ts';
import { hasEnded, messengerKey } from '#shared/engine/game/state.ts';
import { isRequest, type Letter, type Request } from '../letters.ts';
import type { GameEvent } from '../play/events.ts';
import { exploitMistake, letRoundFinish } from './endgame.ts';
import { Situation, type RedArmyIntent } from './field.ts';
import { isCunning, arePeopleCutOff, isMemoryFull, newMemory, updateRedMemory, type CunningState } from './memory.ts';
import { LetterSurvey } from './rounds.ts';
import { botForSpareLetter, isSpare } from './spare-letters.ts';
import { trapPlan } from './trap.ts';
import { dueStrike, withCopy } from './tricks.ts';

/**
 * How long after the first letter the red army stops setting traps, which is extended for slow players. `LAST_STAND`
 * later, it holds only the requests that would disturb the leading round.
 */
const RETIREMENT = 170_000;
const LAST_STAND = 180_000;
/** If nothing has happened for this long and nobody has a move, the red army releases the held letters. */
const LULL = 13_000;
/** A resent request is released only after a lull this long. Otherwise resends could pile up faster than a slow general answers. */
const LONG_LULL = 120_000;

/** Adds the cunning red army to live games. A replay or a fork sees its holds as ordinary `diverted` events. */
export function withCunning(protocol: Protocol): Protocol {
  return {
    ...protocol,
    extendState: (state) =>
      Object.assign(protocol.extendState(state), state.header['ambush'] !== undefined && { memory: newMemory() }),
    evolve(state, event) {
      protocol.evolve(state, event);
      if (isCunning(state)) updateRedMemory(state, event as GameEvent);
    },
    dispatch: (state, letter, drawn, acts, at) =>
      protocol.dispatch(state, letter, isCunning(state) ? withCopy(state, letter as Letter, drawn) : drawn, acts, at),
    nextHappening(state) {
      const own = protocol.nextHappening(state);
      if (!isCunning(state)) return own;
      const move = moveIn(state);
      // An automatic order doesn't show that anyone is there, so it must not end a battle that everyone has left.
      return own === null || arePeopleCutOff(state) || (move !== null && move.at <= own.at) ? move : own;
    },
  };
}

/**
 * Results cached for one state, because between two events the host asks several times, and each bot once a second. The
 * survey behind them isn't kept: it is large, and on a busy server would outlive the young generation's collections.
 */
interface Findings {
  readonly seq: number;
  move?: TimedEvents | null;
  cue?: { readonly from: number; readonly until: number; readonly bot: Proposer | undefined };
}

const FINDINGS = new WeakMap<CunningState, Findings>();

function findingsFor(state: CunningState): Findings {
  let findings = FINDINGS.get(state);
  if (findings?.seq !== state.seq) FINDINGS.set(state, (findings = { seq: state.seq }));
  return findings;
}

function moveIn(state: CunningState): TimedEvents | null {
  const findings = findingsFor(state);
  if (findings.move === undefined) findings.move = nextMove(state);
  return findings.move;
}

/** Whether the red army has stopped playing. Its plans don't allow for a host's raids or for last orders. */
function hasLeft(state: CunningState): boolean {
  const { memory, decidedAt, ends } = state;
  return decidedAt !== undefined || ends !== null || memory.isDisturbed === true || isMemoryFull(state);
}

const retiresAt = ({ state, slowness }: Situation): number =>
  (state.memory.beganAt ?? Infinity) + RETIREMENT * slowness;

function planFor(field: Situation): RedArmyIntent {
  if (field.hasCome(retiresAt(field) + LAST_STAND)) {
    const { cue, holdsBack } = letRoundFinish(field);
    return { cue, holdsBack: (letter) => isRequest(letter) && holdsBack(letter) };
  }
  const { header, referee } = field.state;
  const isFoiled =
    armiesOf(header.armies).some((army) => referee.officers[army - 1]?.knowledge.known.size !== 0) ||
    acceptorsOf(header.armies).some((general) => field.isIdle(general)) ||
    field.hasCome(retiresAt(field));
  return exploitMistake(field) ?? (isFoiled ? null : trapPlan(field)) ?? letRoundFinish(field);
}

/** The bot that should begin a round now, if any. Null once the red army has stopped playing. */
export function botToCue(state: CunningState, now: number): Proposer | undefined | null {
  if (hasLeft(state)) return null;
  const findings = findingsFor(state);
  const { cue } = findings;
  if (cue !== undefined && cue.from <= now && now < cue.until) return cue.bot;
  const field = new Situation(state, new LetterSurvey(state), now);
  const people = [...state.memory.people];
  // Bots don't play an officer's battle for them while everyone is away.
  const isDeserted = people.some(isProposer) && people.every((seat) => field.isIdle(seat));
  const bot = isDeserted ? undefined : (planFor(field).cue ?? botForSpareLetter(field));
  findings.cue = { from: now, until: field.alarm, bot };
  return bot;
}

/** Looks ahead as far as the next arrival, after which the host asks again. */
function nextMove(state: CunningState): TimedEvents | null {
  if (hasEnded(state)) return null;
  const { shelved, held } = state.memory;
  // Release the shelved prepares only once the battle is decided, or they would swamp the round that can end it.
  if (hasLeft(state)) {
    const all = heldIn(state, state.decidedAt === undefined ? held : [...shelved, ...held]);
    return diverting(state.at, all, state.at + state.header.valley.walk[1]);
  }
  const arrival = nextArrival(state) ?? Infinity;
  let field = new Situation(state, new LetterSurvey(state), state.at);
  for (let now = state.at; now < Infinity; now = Math.min(field.alarm, arrival)) {
    field = field.at(now);
    const step = now >= arrival ? intercept : arrival === Infinity && isLull(field) ? endLull : release;
    const move = (now === state.at ? dueStrike(field, heldIn(state), now) : null) ?? step(field, now);
    if (move !== null || now >= arrival) return move;
  }
  return null;
}

function isLull(field: Situation): boolean {
  const { memory, at, header } = field.state;
  const isThinking = [...memory.people].some((seat) => field.dueSince(seat) !== null && !field.isIdle(seat));
  return !isThinking && field.hasCome(at + Math.max(LULL, 2 * (header.pace?.[1] ?? 0)));
}

/** Releases held letters after a lull. Requests of abandoned rounds go last, because they would only swamp the generals. */
function endLull(field: Situation, now: number): TimedEvents | null {
  const { state, survey } = field;
  const idsOf = (test: (letter: Letter) => boolean): ReadonlySet<string> =>
    new Set(survey.underWay.filter(test).map(({ id }) => id));
  const isAbandoned = (letter: Letter): boolean => {
    const round = isRequest(letter) ? survey.roundOf(letter) : undefined;
    return round !== undefined && !field.isCurrent(round);
  };
  const firstLike = (letter: Letter): Letter | undefined =>
    survey.underWay.find(
      (one) => one.kind === letter.kind && one.to === letter.to && survey.roundOf(one) === survey.roundOf(letter),
    );
  const isResent = (letter: Letter): boolean =>
    isRequest(letter) && (survey.isRepeat(letter) || firstLike(letter) !== letter);
  const waiting = idsOf((letter) => isResent(letter) && !field.hasCome(state.at + LONG_LULL));
  const abandoned = idsOf(isAbandoned);
  const free = heldIn(state).filter(({ letter }) => !waiting.has(letter));
  const useful = free.filter(({ letter }) => !abandoned.has(letter));
  return diverting(now, useful, now) ?? diverting(now, free, now + state.header.valley.walk[1]);
}

function holder(field: Situation): (messenger: Messenger) => boolean {
  const { survey, state } = field;
  return (messenger) => {
    const letter = letterOf(state.referee.messages, messenger.letter);
    if (letter === null || state.memory.arrivedAt.has(letter.id)) return false;
    if (state.referee.messages.down.has(letter.to)) return true;
    // Hold a hasty officer's prepare while the general has a request to answer, or letters would pile up faster than that.
    const isInHand = ({ to, n }: Request): boolean => to === letter.to && n >= survey.promisedBy(to);
    if (letter.kind === 'prepare' && survey.open.some(isInHand) && field.isHasty(letter.from)) return true;
    if (isSpare(field, letter)) return !field.isStarved(letter.to);
    // A general needn't answer a resent request while the first answer is on its way.
    if (survey.isRepeat(letter)) return true;
    field.plan ??= planFor(field);
    return field.plan.holdsBack(letter) && !field.isUnplanned(letter);
  };
}

const heldIn = ({ memory, messengers }: CunningState, keys: Iterable<string> = memory.held): readonly Messenger[] =>
  [...keys].flatMap((key) => messengers.get(key) ?? []);

function diverting(at: number, messengers: readonly Messenger[], due: number | null): TimedEvents | null {
  return messengers.length === 0 ? null : { at, events: messengers.map((one) => ({ type: 'diverted', ...one, due })) };
}

/** Letters arrive one at a time, because two that are harmless apart may make a proof together. */
function intercept(field: Situation, now: number): TimedEvents | null {
  const { messengers, memory } = field.state;
  const arriving = [...messengers.values()].filter((one) => (memory.walking.get(messengerKey(one)) ?? Infinity) <= now);
  if (arriving.length === 0) return null;
  const isHeld = holder(field);
  const passing = arriving.find((one) => !isHeld(one));
  const stopped = arriving.filter((one) => one !== passing);
  return diverting(now, stopped, null);
}

function release(field: Situation, now: number): TimedEvents | null {
  const held = heldIn(field.state);
  if (held.length === 0) return null;
  const isHeld = holder(field);
  const freed = held.find((one) => !isHeld(one));
  return freed === undefined ? null : diverting(now, [freed], now);
}
