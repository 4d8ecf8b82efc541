/** The march's bots, which follow the rules and see only their own view. A `Strategy` sets the choices that the rules leave open. */
import {
  acceptorsOf,
  armyOf,
  isAcceptor,
  isProposer,
  quorumOf,
  type Acceptor,
  type Seat,
} from '#shared/engine/game/seats.ts';
import { provenClaim } from '../play/bots/officer-bot.ts';
import { advisedAnswer } from '../play/help.ts';
import { highestReported } from '../safe-values.ts';
import { type MarchMove, type PageAnswer } from './events.ts';
import { atFort, hasLongLetters, PATIENCE_FACTOR, fortOwner } from './header.ts';
import {
  fortsToResend,
  messengersAway,
  floodedGeneral,
  firstOpenFort,
  isTooLate,
  messengersHome,
  newNumber,
  pagesInEnvelope,
  prepareFor,
  whoSaid,
  type OfficerRound,
  type MarchView,
  type FortView,
  type PendingRequest,
} from './view.ts';
import { isVanguards } from '../forts.ts';

export interface Strategy {
  /** Milliseconds until a request is given up for lost. */
  readonly patience: number;
  /** How long a friend's fort may hold the army up, in milliseconds, before it is taken over. */
  readonly takeOver: number;
  readonly writesToAll: boolean;
  /** What one prepare covers, on a night with long letters. */
  readonly leads: 'fort' | 'own' | 'road';
  /** A general answers the nearest fort first, and not the oldest letter. */
  readonly triage: boolean;
  readonly horse: boolean;
  /** An officer goes for the citadel with any messengers to spare, and not only once their own fort has fallen. */
  readonly races?: true;
  /** The seats in which people play. Officers prefer to write to them, and wait longer for them. */
  readonly people: readonly Seat[];
}

export const DEFAULT_STRATEGY: Strategy = {
  patience: 14_000,
  takeOver: 35_000,
  writesToAll: false,
  leads: 'own',
  triage: true,
  horse: true,
  people: [],
};

/** Null while there is nothing worth doing. */
export function nextMarchMove(view: MarchView, now: number, way: Strategy = DEFAULT_STRATEGY): MarchMove | null {
  if (view.down || isTooLate(view, now)) return null;
  if (isAcceptor(view.seat)) return generalMove(view, now, way);
  return view.isTurncoat ? turncoatMove(view, now, way) : officerMove(view, now, way);
}

/** Whether answering can't help to take the fort. The vanguard awaits no replies, so its request matters only if it gets a vote. */
export function isPointlessToAnswer({ pages }: MarchView, { fort, letter }: PendingRequest): boolean {
  return isVanguards(letter.id) && advisedAnswer(atFort(pages, fort).view, letter.id).reply?.kind !== 'accepted';
}

function generalMove(view: MarchView, now: number, { triage, horse }: Strategy): MarchMove | null {
  const rank = (one: PendingRequest): number => {
    const page = atFort(view.pages, one.fort);
    if (isPointlessToAnswer(view, one)) return 200;
    if (page.view.received.get(one.letter.id)?.answered) return 100;
    return page.signal?.say === 'help' ? one.fort - 3 : one.fort;
  };
  // Answer lower numbers first, because a higher promise would force the general to refuse them.
  const [first] = triage ? view.pending.toSorted((a, b) => rank(a) - rank(b) || a.letter.n - b.letter.n) : view.pending;
  if (first === undefined) return null;
  const { fort, letter } = first;
  const answerTo = (one: PendingRequest): PageAnswer => ({
    fort: one.fort,
    re: one.letter.id,
    ...advisedAnswer(atFort(view.pages, one.fort).view, one.letter.id),
  });
  const answers = pagesInEnvelope(view, first).map(answerTo);
  const answer =
    answers.length > 1
      ? ({ type: 'long-answer', answers } as const)
      : ({ type: 'answer', ...answerTo(first) } as const);
  // Promising the vanguard would only block tonight's officers.
  if (isVanguards(letter.id))
    return triage && letter.kind === 'prepare'
      ? { type: 'answer', fort, re: letter.id, entry: {}, reply: null }
      : answer;
  const canRide = horse && view.horseAt <= now;
  if (floodedGeneral(view, now) === view.seat) return canRide ? { ...answer, horse: true } : null;
  const isUrgent = view.header.march.night !== 'storm' && fort <= (firstOpenFort(view)?.fort ?? 0) + 2;
  return canRide && isUrgent ? { ...answer, horse: true } : answer;
}

/** The attack that this officer can prove. */
function provenAttack({ fort, view }: FortView): MarchMove | null {
  const [value] = view.knowledge.known.keys();
  const claim = value === undefined ? null : provenClaim(view, value);
  return claim && { ...claim, type: 'attack', fort };
}

/** The turncoat waits this long between two outbiddings, which is about as long as the friend needs to ask again. */
const MEDDLING_MS = 12_000;

/** Outbids a friend at one fort, so that the friend seems to hold the army up. Beyond it, the turncoat leaves its own work half done. */
function turncoatMove(view: MarchView, now: number, way: Strategy): MarchMove | null {
  const { header, seat, pages } = view;
  const { armies, march } = header;
  const needed = pages.filter(({ fort, order }) => order === null && fort > armies && fort <= march.goals[1]);
  const target = needed.find(({ fort }) => fortOwner(header, fort) !== seat);
  if (target !== undefined && now - (target.ballot?.at ?? 0) > MEDDLING_MS * PATIENCE_FACTOR[march.clock]) {
    const to = byLoad(view, target, now, way).slice(0, widthOf(view, way));
    return to.length <= messengersHome(view, now) ? prepareFor([target], newNumber(target) + 2 * armies, to) : null;
  }
  const stalled = needed.filter(({ fort }) => fort >= (target?.fort ?? 0));
  const skips = (page: FortView): boolean =>
    stalled.includes(page) &&
    (fortOwner(header, page.fort) !== seat || Boolean(page.ballot?.value ?? provenAttack(page)));
  const move = officerMove(view, now, way, skips);
  return move?.type === 'accept' && stalled.some(({ fort }) => fort === move.fort)
    ? { ...move, to: move.to.slice(0, 1) }
    : move;
}

function officerMove(
  view: MarchView,
  now: number,
  way: Strategy,
  skips?: (page: FortView) => boolean,
): MarchMove | null {
  const open = view.pages.filter((page) => page.order === null && !skips?.(page));
  const [attack] = open.flatMap((page) => provenAttack(page) ?? []);
  if (attack !== undefined) return attack;
  const holdsBack = waitsForPerson(view, now, way);
  for (const page of open) {
    if (!isOurs(view, page, now, way) || (holdsBack && page.ballot === null)) continue;
    const { fort, ballot, signal } = page;
    const isBorrowed =
      reachOf(view, way) !== 'road' && ballot === null && (fortOwner(view.header, fort) ?? view.seat) !== view.seat;
    if (isBorrowed && signal?.by !== view.seat && view.signalAt <= now) return { type: 'signal', fort, say: 'mine' };
    const request = ballot === null ? ask(view, page, now, way) : pressOn(view, page, ballot, now, way);
    // If too few messengers are home for this fort, wait for them instead of using them on a later fort.
    if (request !== null) return request.to.length <= messengersHome(view, now) ? request : null;
  }
  return null;
}

/** A letter that has had no reply for this long may have been lost. */
const HOLD_BACK_MS = 30_000;

/** Without a clock there is no hurry, so an officer starts no other fort while a person has two of its letters to answer. */
function waitsForPerson({ header: { march }, pending }: MarchView, now: number, { people }: Strategy): boolean {
  if (march.clock !== 'none') return false;
  const recent = pending.filter(({ at }) => now - at < HOLD_BACK_MS);
  return people.some((person) => recent.filter(({ letter }) => letter.to === person).length >= 2);
}

/** What one prepare covers. */
const reachOf = ({ header: { march } }: MarchView, { leads }: Strategy): Strategy['leads'] =>
  hasLongLetters(march) ? leads : 'fort';

function isOurs(view: MarchView, page: FortView, now: number, way: Strategy): boolean {
  if (reachOf(view, way) === 'road') return true;
  const { takeOver, races, people } = way;
  const { header, seat, pages } = view;
  const { fort, signal, ballot } = page;
  const owner = fortOwner(header, fort);
  const wait = takeOver * PATIENCE_FACTOR[header.march.clock];
  const doneAt = Math.max(
    ...pages.map(({ order }, i) => (fortOwner(header, i + 1) === seat ? (order?.at ?? Infinity) : 0)),
  );
  const reachedAt = Math.max(0, ...pages.slice(0, fort - 1).map(({ order }) => order?.at ?? Infinity));
  if (owner === null) {
    // The citadel is left to the people, unless they call for help or are running out of time.
    const isCalled = signal !== null && signal.say !== 'mine';
    const isLate = now > (header.campaign?.ends ?? Infinity) - 2 * takeOver;
    return races === true || ballot !== null || (doneAt < Infinity && (isCalled || isLate || !people.some(isProposer)));
  }
  if (signal?.say === 'mine' && signal.by === seat) return true;
  const isClaimed = signal?.say === 'mine' && now - signal.at < wait;
  if (ballot !== null) return !isClaimed || ballot.value !== null;
  if (owner === seat || isClaimed) return !isClaimed;
  // The officers step in one after another, so that they don't duel.
  const turn = (armyOf(seat) - armyOf(signal?.say === 'take' ? signal.by : owner) + header.armies) % header.armies;
  if (signal?.say === 'take' && turn === 1) return true;
  if (header.march.night === 'first') return false;
  const before = pages[fort - 1 - header.armies];
  // An officer who was silent at the last fort is probably gone, and the others share what is left.
  const helper = before?.order?.by ?? (before?.signal?.say === 'mine' ? before.signal.by : owner);
  if (header.march.night === 'turncoat' && helper !== owner && view.accusation?.seat !== owner && wait < Infinity) {
    if (turn === (armyOf(helper) === (armyOf(owner) % header.armies) + 1 ? 2 : 1)) return true;
  }
  const overtakenAt = Math.min(...pages.slice(fort).map(({ order }) => order?.at ?? Infinity));
  const needsHelp = signal?.say === 'help' || signal?.say === 'unproven';
  const isPersons = people.includes(owner) && !needsHelp;
  // Wait longer at a person's first fort, because they may be new to the game.
  if (isPersons && before === undefined && now < 2.5 * wait) return false;
  if (now - Math.max(doneAt, reachedAt) > (wait * turn) / (isPersons ? 1.5 : 6)) return true;
  const lateSince = Math.min(Math.max(reachedAt - wait / 2, overtakenAt), reachedAt + wait);
  return now - lateSince > wait * (needsHelp ? turn / 4 : (turn + 1) / 2);
}

type Request = Extract<MarchMove, { to: unknown }>;

/**
 * The generals who seem to have the least to do come first, and those who haven't answered come last. A person gets one
 * prepare at a time, but most proposals, so that their vote is the one that takes the fort.
 */
function byLoad(view: MarchView, { fort, ballot }: FortView, now: number, { people }: Strategy): readonly Acceptor[] {
  const { armies } = view.header;
  const favour = ballot === null ? 0.6 : 3.5;
  const load = (general: Acceptor): number =>
    messengersAway(view, now).filter(({ letter }) => letter.to === general).length +
    view.pending.filter((one) => one.fort === fort && one.letter.to === general).length * 5 +
    (floodedGeneral(view, now) === general ? 100 : 0) -
    (people.includes(general) ? favour : 0) +
    ((armyOf(general) + fort) % armies) / 10;
  return acceptorsOf(armies).toSorted((a, b) => load(a) - load(b));
}

const widthOf = ({ header: { armies } }: MarchView, way: Strategy): number =>
  way.writesToAll ? armies : quorumOf(armies);

function ask(view: MarchView, page: FortView, now: number, way: Strategy): Request {
  const to = byLoad(view, page, now, way).slice(0, widthOf(view, way));
  const needsAsking = (one: FortView): boolean =>
    one.order === null && (one.ballot === null || whoSaid(one, 'reject').length > 0) && isOurs(view, one, now, way);
  const pages = view.pages.filter((one) => one === page || (reachOf(view, way) !== 'fort' && needsAsking(one)));
  return prepareFor(pages, Math.max(...pages.map(newNumber)), to);
}

function pressOn(
  view: MarchView,
  page: FortView,
  { n, value, at, tries }: OfficerRound,
  now: number,
  way: Strategy,
): Request | null {
  const { armies, march, wishes } = view.header;
  const { fort } = page;
  const leeway = PATIENCE_FACTOR[march.clock] * (march.night === 'first' ? 3 : 2);
  const refusers = whoSaid(page, 'reject');
  const willing = byLoad(view, page, now, way).filter((general) => !refusers.includes(general));
  const granted = whoSaid(page, value === null ? 'promise' : 'accepted');
  const reports = page.view.proposer.promises.get(n);
  if (value === null && reports !== undefined && granted.length >= quorumOf(armies)) {
    const to = willing.slice(0, widthOf(view, way));
    return { type: 'accept', fort, n, to, value: highestReported(reports)[0] ?? atFort(wishes, fort) };
  }
  const kind = value === null ? 'prepare' : 'accept';
  const asked = view.pending.filter((one) => one.fort === fort && one.letter.n === n && one.letter.kind === kind);
  if (willing.length < quorumOf(armies) || (refusers.length > 0 && tries === 1 && value === null)) {
    // A first refusal is usually caused by the vanguard's number. A later one means a rival, who needs time to finish.
    const isDuel = tries > 1 || value !== null || march.night === 'first';
    const backOff = fortOwner(view.header, fort) === view.seat ? 15_000 : 25_000 + 6000 * armyOf(view.seat);
    return isDuel && now - at < backOff * PATIENCE_FACTOR[march.clock] ? null : ask(view, page, now, way);
  }
  // Only people are given longer, so that a fort waits for their reply. A bot's silence always means a lost letter.
  const isAwaited = (general: Acceptor): boolean => {
    const patience = way.patience * (way.people.includes(general) ? leeway : 1);
    return asked.some((one) => one.letter.to === general && now - one.at < patience);
  };
  const spare = willing.filter((general) => !granted.includes(general) && !isAwaited(general));
  const missing = quorumOf(armies) - (willing.length - spare.length);
  // A general who calls for help has time for a letter.
  const { signal } = page;
  const caller = willing.filter((one) => signal?.by === one && signal.at > at && !granted.includes(one));
  const needed = missing <= 0 ? [] : way.writesToAll ? spare : spare.slice(0, missing);
  const to = (caller.length > 0 ? caller : needed).filter((general) => general !== floodedGeneral(view, now));
  if (to.length === 0) return null;
  return value === null ? prepareFor(fortsToResend(view, page), n, to) : { type: 'accept', fort, n, to, value };
}
