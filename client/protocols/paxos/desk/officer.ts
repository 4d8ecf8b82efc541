/** Which moves an officer's desk offers, and their stamps. An offer never says whether the move is right. */
import { acceptorsOf, armyOf, isAcceptor, quorumOf, seatsOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { isContested, isVersus, modeOf } from '#shared/engine/game/mode.ts';
import { firstKnownAt } from '#shared/protocols/paxos/knowledge.ts';
import { samePair, voteIn, type Reply, type Request } from '#shared/protocols/paxos/letters.ts';
import { firstOwnNumbers } from '#shared/protocols/paxos/own-numbers.ts';
import { nextNumber, highestPromisedRound, armiesNotYetTold } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { FRIEND, isRefused } from '#shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { Offer } from '#client/game/seat/offer.ts';
import { m } from '#messages';
import { ballotLabel, generalsWords } from '../words/letters.ts';
import type { DeskPrompt } from './prompt.ts';
import { currentRequests, lettersOf, numbersFor, chosenEvidenceIn, repliesSince, sendersOf } from './letters.ts';
import { silentGenerals, timeOptionsIn, type ChosenEvidence } from './letters.ts';
import { orderOffers, type MoveSender } from './offers.ts';

export type OfficerAction = 'ask' | 'resend' | 'propose' | 'announce' | 'order';

const stepOf = ({ type }: PlayerCommand): OfficerAction =>
  type === 'prepare' ? 'ask' : type === 'accept' ? 'propose' : type === 'order' ? 'order' : 'announce';

/** An order from the army's general ends the officer's work only once the time has been announced, to or by the officer. */
export const hasOrdered = (view: PlayerView): boolean =>
  view.order !== undefined && (view.orderedBy === view.seat || view.knowledge.told.size > 0 || hasAnnounced(view));

const hasAnnounced = ({ sent }: PlayerView): boolean => sent.some(({ kind }) => kind === 'announce');

/** The kinds of move that are offered on the desk. All others are under More. */
export function officerStepsOf(prompt: DeskPrompt): readonly OfficerAction[] {
  const { view, asked, idle, mayWrite, isLed, choosesStep, offersOrders, retry } = prompt;
  if (retry) return retriedTurn(view, retry.moves);
  if (!mayWrite || view.ended) return [];
  if (offersOrders && (isLed || view.ends !== null)) return ['order'];
  if (isLed) return asked === null ? [] : choosesStep ? openTurn(view) : [stepOf(asked)];
  const turn = freeTurn(prompt);
  // The guide's line names a move, which must be on the desk.
  const advised = view.header.level === 'guided' && idle.move !== null ? stepOf(idle.move) : null;
  return advised === null || turn.includes(advised) ? turn : [advised];
}

/** The player must pick the kind of move, so the same kinds are offered whichever is right. */
const openTurn = ({ proposer }: PlayerView): readonly OfficerAction[] =>
  proposer.highest === 0 ? ['ask'] : ['propose', 'announce', 'ask'];

/** A general's only stamps here are orders. */
function retriedTurn({ seat }: PlayerView, moves: readonly PlayerCommand[]): readonly OfficerAction[] {
  const all: readonly OfficerAction[] = isAcceptor(seat) ? ['order'] : ['propose', 'announce', 'order', 'ask'];
  return all.filter((step) => moves.map(stepOf).includes(step));
}

function freeTurn(prompt: DeskPrompt): readonly OfficerAction[] {
  const { view, detail } = prompt;
  const { knowledge, header } = view;
  const knows = knowledge.known.size > 0;
  // Without help, an announcement leads on to the order with or without proof, or the desk would reveal which it was.
  const hasToldAll = header.level === 'exam' ? hasAnnounced(view) : knows && armiesNotYetTold(view).length === 0;
  if (hasToldAll || knowledge.told.size > 0) return hasOrdered(view) ? [] : ['order'];
  if (knows && (detail === 'verdicts' || hasAnnounced(view))) return ['announce'];
  // An order isn't enough: until the time is announced, the other armies are still waiting for it.
  if (hasAnnounced(view) && hasOrdered(view)) return [];
  const turn = roundTurn(prompt);
  // Proof can also come from reports, or from late acceptances of an older round. A guide points it out anyway.
  const addsProof = header.level !== 'guided' && mayHaveProof(prompt) && !turn.includes('announce');
  return addsProof ? ['announce', ...turn] : turn;
}

/** In graded work, a majority for one time is enough, under whichever numbers. Otherwise the stamp would be the answer. */
function mayHaveProof({ view, detail }: DeskPrompt): boolean {
  if (view.knowledge.known.size > 0) return true;
  if (detail !== 'letters') return false;
  const letters = lettersOf(view);
  const countFor = (time: string): number =>
    new Set(letters.filter((letter) => voteIn(letter)?.value === time).map(({ from }) => from)).size;
  return timeOptionsIn(view, letters).some((time) => countFor(time) >= quorumOf(view.header.armies));
}

/** The next step's stamps appear after the first yes, so their appearance doesn't reveal that there is a majority. */
function roundTurn({ view, isTimedOut, choosesStep }: DeskPrompt): readonly OfficerAction[] {
  const [request] = currentRequests(view);
  // A raid ends the round, but acceptances that were under way still count.
  if (view.mishap === 'raid' && sendersOf(view, 'accepted').length > 0) return ['announce', 'ask'];
  if (request === undefined || view.mishap === 'raid') return ['ask'];
  const next = request.kind === 'prepare' ? 'propose' : 'announce';
  const hasYes = repliesSince(view).some(({ kind }) => kind === yesReplyKind(request));
  if (hasRetryRow(view)) return hasYes && !isRefused(view) ? [next] : [];
  const asks: readonly OfficerAction[] = isTimedOut || choosesStep ? ['ask'] : [];
  if (isRefused(view)) return asks;
  const isAwaited = silentGenerals(view).length > 0;
  // Resending helps against a lost letter, but not against one that is being held.
  const resends: readonly OfficerAction[] = isTimedOut && isAwaited && !view.header.cunning ? ['resend'] : [];
  return hasYes ? [next, ...asks] : [...resends, ...asks];
}

/**
 * Whether the officer gets a separate row for resending and asking again. They do if a friend plays the red
 * army, from their first letter until they are told the time.
 */
export function hasRetryRow(view: PlayerView): boolean {
  const { header, knowledge, down, ended, mishap } = view;
  if (!isVersus(header) || down || ended) return false;
  // A guide still asks for the proof after an announcement, and that stamp would slide down if the row beneath it went.
  const isUntold = knowledge.told.size === 0 || (header.level === 'guided' && knowledge.known.size > 0);
  return hasAnnounced(view) || (isUntold && currentRequests(view).length > 0 && mishap !== 'raid');
}

/** Whether an officer's round is still open to replies. They can then always choose to wait, whether or not they have enough. */
export function isInRound({ view, retry }: DeskPrompt): boolean {
  const { knowledge, down, ended, order } = view;
  if (down || ended || currentRequests(view).length === 0) return false;
  return retry !== undefined || (knowledge.told.size === 0 && !(order !== undefined && hasAnnounced(view)));
}

/** Each tap gives the generals another letter to answer, so these stamps are disabled while replies may be under way. */
function unlessAwaiting({ view, hasJustAsked }: DeskPrompt, offers: readonly Offer[]): readonly Offer[] {
  if (hasJustAsked !== true || !hasRetryRow(view)) return offers;
  const delay = { from: view.lastSentAt, until: view.lastSentAt + FRIEND.silence };
  return offers.map((offer) => ({ ...offer, disabled: true, delay }));
}

/** The stamps for resending and asking again. An officer who has announced can only resend the announcement. */
export function retryOffers(prompt: DeskPrompt, sender: MoveSender): readonly Offer[] {
  const { view } = prompt;
  const news = view.sent.findLast((one) => one.kind === 'announce');
  if (news === undefined) {
    const resend = stepOffers(prompt, 'resend', null, sender).map((one) => ({ ...one, key: 'resend' }));
    const again = stepOffers(prompt, 'ask', null, sender).map((one) => ({
      ...one,
      label: undefined,
      title: m.desk_ask_again(),
      detail: m.desk_gives_up({ n: view.proposer.highest }),
    }));
    return [...resend, ...again];
  }
  const to = seatsOf(view.header.armies).filter((other) => armyOf(other) !== armyOf(view.seat));
  const onpress = (): void => sender.submit({ type: 'announce', to, value: news.value });
  return [{ key: 'resend', title: m.desk_resend(), detail: m.desk_resend_news(news), onpress }];
}

export const yesReplyKind = ({ kind }: Request): Reply['kind'] => (kind === 'prepare' ? 'promise' : 'accepted');

/** The stamps of one step. `shown` is the move that a hint points at. `isAll`: they are for More, so none is left out. */
export function stepOffers(
  prompt: DeskPrompt,
  step: OfficerAction,
  shown: PlayerCommand | null,
  sender: MoveSender,
  isAll = false,
): readonly Offer[] {
  // The `given` move's number and time are always among the stamps.
  const hand = { prompt, shown, sender, given: prompt.isDictated ? prompt.asked : shown };
  switch (step) {
    case 'ask':
      return unlessAwaiting(prompt, asking(hand));
    case 'resend':
      return unlessAwaiting(prompt, resending(hand));
    case 'propose':
      return proposing(hand);
    case 'announce':
      return announcing(hand, isAll);
    case 'order':
      return orderOffers(prompt, shown, sender, isAll);
  }
}

interface Hand {
  readonly prompt: DeskPrompt;
  readonly shown: PlayerCommand | null;
  readonly given: PlayerCommand | null;
  readonly sender: MoveSender;
}

const generalsFor = ({ asked, view }: DeskPrompt, type: 'prepare' | 'accept'): readonly Acceptor[] =>
  asked?.type === type ? asked.to : acceptorsOf(view.header.armies);

/** The ballot numbers to offer. A battle has only one, since choosing isn't its point, and the story dictates its own. */
function numbersOf({ prompt: { view, asked }, given }: Hand): readonly number[] {
  if (isContested(view.header)) return [nextNumber(view)];
  if (modeOf(view.header) === 'story' && asked?.type === 'prepare') return [asked.n];
  return [...new Set([...numbersFor(view), ...(given?.type === 'prepare' ? [given.n] : [])])].sort((a, b) => a - b);
}

function asking(hand: Hand): readonly Offer[] {
  const { prompt, shown, sender } = hand;
  const { prepared } = prompt.view.proposer;
  const { seat, header } = prompt.view;
  const numbers = numbersOf(hand);
  const isAgain = prepared.size > 0 && isContested(header);
  // The first retry skips other officers' numbers, so its stamp lists this officer's own.
  const own =
    isAgain && prepared.size === 1 ? m.desk_own_numbers({ own: firstOwnNumbers(seat, header).join(', ') }) : '';
  return numbers.map((n) => {
    const label = (isAgain ? m.desk_ask_again_with : m.desk_ask_label)({ n });
    return {
      key: `ask ${n}`,
      title: numbers.length === 1 ? label : ballotLabel(n),
      detail: prepared.has(n) ? m.desk_used() : own,
      label,
      hinted: shown?.type === 'prepare' && shown.n === n,
      onpress: () => sender.submit({ type: 'prepare', to: generalsFor(prompt, 'prepare'), n }),
    };
  });
}

function resending({ prompt: { view, cast, isLed }, sender }: Hand): readonly Offer[] {
  const last = currentRequests(view).at(-1);
  const to = silentGenerals(view);
  if (last === undefined || to.length === 0 || isLed) return [];
  const { n } = last;
  const move: PlayerCommand =
    last.kind === 'accept' ? { type: 'accept', to, n, value: last.value } : { type: 'prepare', to, n };
  const detail = m.desk_resend_to({ who: generalsWords(to, cast) });
  return [{ key: `resend ${last.kind} ${n}`, title: m.desk_resend(), detail, onpress: () => sender.submit(move) }];
}

function proposing({ prompt, given, shown, sender }: Hand): readonly Offer[] {
  const { view, asked, retry } = prompt;
  const { proposer, header, sent } = view;
  const n = given?.type === 'accept' ? given.n : asked?.type === 'accept' ? asked.n : proposer.highest;
  if (n === 0) return [];
  // Late promises may have completed an earlier round. In a battle that is common, and would crowd out the current one.
  const earlier = isContested(header) && !retry ? n : (highestPromisedRound(view) ?? n);
  const rounds = earlier === n || proposer.accepts.has(earlier) ? [n] : [n, earlier];
  const proposal = sent.findLast((one) => one.kind === 'accept');
  const more = [given?.type === 'accept' ? given.value : null, proposal?.n === n ? proposal.value : null];
  return rounds.flatMap((round) =>
    timeOptionsIn(view, lettersOf(view), ...more).map((value) => ({
      key: `propose ${round} ${value}`,
      title: m.desk_propose_label({ time: value }),
      detail: rounds.length > 1 ? m.desk_with({ n: round }) : '',
      hinted: shown?.type === 'accept' && shown.value === value && shown.n === round,
      onpress: () => sender.submit({ type: 'accept', to: generalsFor(prompt, 'accept'), n: round, value }),
    })),
  );
}

/** In a battle, one tap shows the proof, announces the time and orders the attack. */
function announcing({ prompt, given, shown, sender }: Hand, isAll: boolean): readonly Offer[] {
  const { view, asked, isQuiet } = prompt;
  const { header, seat, sent, claims, knowledge } = view;
  const proposal = sent.findLast((one) => one.kind === 'accept') ?? null;
  const scripted = given?.type === 'announce' ? { n: 0, value: given.value } : given?.type === 'claim' ? given : null;
  const proofs = chosenEvidenceIn(lettersOf(view), scripted ?? claims.at(-1) ?? proposal);
  const attacks = isContested(header) && !hasOrdered(view) && !isAll;
  const time = firstKnownAt(knowledge.known)?.value ?? proposal?.value;
  const to = asked?.type === 'announce' ? asked.to : seatsOf(header.armies).filter((other) => other !== seat);

  function movesFor(proof: ChosenEvidence): readonly PlayerCommand[] {
    const { value } = proof;
    const isClaimed = given?.type === 'announce' || claims.some((one) => samePair(one, proof));
    return [
      ...(isClaimed && !isQuiet ? [] : [{ type: 'claim', ...proof } as const]),
      ...(isQuiet ? [] : [{ type: 'announce', to, value } as const]),
      ...(attacks ? [{ type: 'order', value } as const] : []),
    ];
  }

  return proofs
    .filter(({ value }) => !attacks || value === time)
    .map((proof) => ({
      key: `prove ${proof.value}${attacks ? ' and attack' : ''}`,
      title: (attacks ? m.desk_attack : isQuiet ? m.desk_declare : m.desk_announce)(proof),
      detail: attacks ? m.desk_and_tell() : '',
      hinted: (shown?.type === 'claim' || shown?.type === 'announce') && shown.value === proof.value,
      onpress: () => sender.submit(...movesFor(proof)),
    }));
}

export function hasMajority(view: PlayerView): boolean {
  const [request] = currentRequests(view);
  return request !== undefined && sendersOf(view, yesReplyKind(request)).length >= quorumOf(view.header.armies);
}
