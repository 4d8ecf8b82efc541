/**
 * The status line of a Paxos desk, from the player's own view. It says what has happened, and leaves the decision to the
 * player. Each call reads the current language, so callers redraw.
 */
import { isAcceptor, quorumOf, type Acceptor } from '#shared/engine/game/seats.ts';
import { isContested, isVersus } from '#shared/engine/game/mode.ts';
import { samePair, type Letter, type Request } from '#shared/protocols/paxos/letters.ts';
import { isRefused } from '#shared/protocols/paxos/play/patience.ts';
import { nextNumber } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { m } from '#messages';
import type { NamedCast } from '#client/ui/words/named-cast.ts';
import { scenePremise } from '#client/ui/words/story.ts';
import { sentences } from '#client/ui/words/text.ts';
import { askAgainWords, doneWords } from '../lessons/next-step.ts';
import { generalsWords } from '../words/letters.ts';
import { ownNumbersWords } from '../words/own-numbers.ts';
import { deskNextStep, type DeskPrompt } from './prompt.ts';
import type { Progress } from './general.ts';
import { awaitedGenerals, currentRequests, repliesSince, sendersOf, silentGenerals } from './letters.ts';
import { narrationOf } from './narration.ts';
import { hasMajority, hasOrdered, hasRetryRow, officerStepsOf, yesReplyKind } from './officer.ts';

interface Focus {
  readonly letter: Request | null;
  readonly progress: Progress | null;
  /** Why a lesson's last decision was right. */
  readonly praise: string;
  /** The referee has fallen silent since the player's last battle, or has begun to warn again. */
  readonly hasCoachChanged?: boolean;
  /** A general has gone without a letter for a while. */
  readonly isQuiet?: boolean;
  /** A general may still be reading about their last reply. */
  readonly isReading?: boolean;
}

export function statusLineOf(prompt: DeskPrompt, focus: Focus): string {
  const { view, isLed, choosesStep } = prompt;
  const { header, seat, ends, order } = view;
  if (prompt.retry) return focus.letter === null ? m.table_what_now() : deskNextStep(prompt, focus.letter).words;
  if (ends !== null && order === undefined) return m.order_dawn();
  if (isAcceptor(seat) && !isLed && focus.letter === null && order !== undefined) return orderWords(prompt);
  if (focus.hasCoachChanged && view.sent.length + view.knowledge.told.size === 0) return coachWords(header);
  if (focus.isQuiet) return isVersus(header) ? m.desk_quiet_versus() : m.desk_quiet();
  if (isContested(header) && isAcceptor(seat)) return generalsLine(prompt, focus);
  const isAdvised = isLed || choosesStep || header.level === 'guided' || header.letters === 'announcements';
  if (isAdvised || isAcceptor(seat)) return lessonsLine(prompt, focus);
  return sentences([focus.praise, officersLine(prompt)]);
}

/** Whether the referee warns this player before a mistake in a battle, and why. */
export function coachWords({ uncoached, learnt, redLimits }: PlayerView['header']): string {
  if (uncoached) return learnt ? m.desk_uncoached_learnt() : m.desk_uncoached();
  return redLimits ? m.desk_coached_match() : m.desk_coached();
}

/** What has just happened, and then what the lesson, the story or the guide asks for. */
function lessonsLine(prompt: DeskPrompt, { letter, progress, praise, isReading }: Focus): string {
  const { view, cast } = prompt;
  const { header, sent } = view;
  const { words, waits } = deskNextStep(prompt, letter);
  const premise = header.story !== undefined && sent.length === 0 ? scenePremise(header.story) : '';
  const story = narrationOf(view, cast) ?? premise;
  if (letter !== null) {
    if (isReading && story !== '') return story;
    const how = view.narration === null ? progress?.words : undefined;
    return sentences([praise !== '' && m.right_last_reply({ why: praise }), how ?? words]);
  }
  const news = praise || story;
  return sentences([news, askAgainWords(view), (!waits || news === '') && words]);
}

function orderWords({ view, cast }: DeskPrompt): string {
  const { order, seat, orderedBy = seat } = view;
  if (orderedBy === seat) return sentences([standingOrderWords(view), doneWords(view)]);
  const who = cast.label(orderedBy);
  return order ? m.order_other_attack({ who, value: order }) : m.order_other_hold({ who });
}

export function standingOrderWords({ order }: PlayerView): string {
  if (order === undefined) return m.order_standing_none();
  return order === null ? m.order_standing_hold() : m.order_standing_attack({ value: order });
}

function generalsLine(prompt: DeskPrompt, { letter, isReading }: Focus): string {
  const { view, cast, defersOrder } = prompt;
  const { header, sent, received, notebook, knowledge } = view;
  const explanation = header.level === 'exam' && !header.uncoached ? '' : replyWords(prompt);
  if (isReading && explanation !== '')
    return letter === null ? explanation : m.right_last_reply({ why: cast.sentence(explanation) });
  if (letter === null && knowledge.told.size > 0) return defersOrder ? m.desk_officer_orders() : m.desk_told();
  if (sent.length === 0)
    return isVersus(header) ? m.desk_job_versus() : m.desk_job_general({ quorum: quorumOf(header.armies) });
  if (letter === null) return explanation || m.lesson_wait_letters();
  const who = cast.label(letter.from);
  const isUnasked =
    header.trick === 'capture' &&
    ![...received.values()].some((one) => one.letter.kind === 'prepare' && one.letter.n === letter.n);
  if (letter.kind === 'accept') return (isUnasked ? m.desk_weigh_unasked : m.desk_weigh_accept)({ who });
  if ([...received.values()].some((one) => one.letter.kind === 'accept' && one.letter.n === letter.n))
    return m.desk_weigh_late({ who });
  return notebook.accepted === null ? m.desk_weigh_first({ who }) : m.desk_weigh_prepare({ who });
}

/** The time that the general's last acceptance replaced. Undefined after a broken promise, when replacing may have been unsafe. */
function replacedBy({ sent }: PlayerView): string | undefined {
  const reply = sent.at(-1);
  const breaksPromise = (one: Letter, i: number): boolean =>
    one.kind === 'accepted' && sent.slice(0, i).some((earlier) => earlier.kind === 'promise' && earlier.n > one.n);
  if (reply?.kind !== 'accepted' || sent.some(breaksPromise)) return undefined;
  const before = sent.findLast((one) => one.kind === 'accepted' && one.n < reply.n);
  return before?.kind === 'accepted' && before.value !== reply.value ? before.value : undefined;
}

/** What a general's last reply did. Empty after a mistake. */
function replyWords({ view, cast }: DeskPrompt): string {
  const { sent, acceptor, notebook } = view;
  const reply = sent.at(-1);
  const { promised, accepted } = acceptor;
  if (reply === undefined || !('re' in reply)) return '';
  if (notebook.promised !== promised || !samePair(notebook.accepted, accepted)) return '';
  const { n } = reply;
  const who = cast.label(reply.to);
  if (reply.kind === 'reject') return n < promised ? m.desk_kept_word({ n, promised }) : '';
  if (n < promised) return '';
  if (reply.kind === 'accepted') {
    const value = replacedBy(view);
    if (value !== undefined) return m.desk_replaced({ value });
    const isCopied = (view.received.get(reply.re)?.arrivals ?? 0) > 1;
    return (isCopied ? m.desk_kept_copy : m.desk_kept_vote)({ value: reply.value });
  }
  if (!samePair(reply.accepted, accepted)) return '';
  return accepted === null ? m.desk_kept_promise({ who, n }) : m.desk_kept_report({ who, value: accepted.value });
}

function officersLine(prompt: DeskPrompt): string {
  const { view, cast, isTimedOut, isLesson, idle, detail } = prompt;
  const { header, seat, knowledge, proposer } = view;
  const steps = officerStepsOf(prompt);
  if (steps.includes('order')) return knowledge.told.size === 0 ? m.desk_how_order() : m.desk_told();
  if (hasOrdered(view) && steps.length === 0) return hasRetryRow(view) ? m.desk_news_unsure() : orderWords(prompt);
  // The others may be waiting for this officer, so the line mustn't suggest waiting for a reply.
  if (view.mishap === 'raid' && steps.includes('ask')) return raidWords(view, steps.includes('announce'));
  const [request] = currentRequests(view);
  if (request === undefined && isLesson) return idle.words;
  if (request === undefined && !isContested(header))
    return sentences([m.desk_ask_first(), ownNumbersWords(seat, header)]);
  if (request === undefined && isVersus(header)) return m.desk_job_versus();
  if (request === undefined) return m.desk_job_officer({ quorum: quorumOf(header.armies), n: nextNumber(view) });
  const isProven = steps.includes('announce') && knowledge.known.size > 0 && detail === 'verdicts';
  if (isProven) return request.kind === 'accept' && hasMajority(view) ? '' : m.desk_how_proof();
  if (isRefused(view)) return refusalWords(prompt);
  const replies = repliesSince(view);
  // The desk draws the replies, so there is nothing to say about a yes until the others are overdue.
  if (replies.some(({ kind }) => kind === yesReplyKind(request))) {
    const awaited = awaitedGenerals(view);
    const isStuck = isTimedOut && detail !== 'letters' && awaited.length > 0 && !hasMajority(view);
    return isStuck ? m.desk_silent(named(awaited, cast)) : '';
  }
  if (replies.some(({ kind, n }) => kind === 'reject' && n === request.n)) return refusalWords(prompt);
  if (isTimedOut) return m.desk_silent(named(silentGenerals(view), cast));
  return proposer.prepared.size === 1 && request.kind === 'prepare' && !header.uncoached
    ? m.desk_round_promise()
    : m.desk_crossing();
}

/** Gives a reason only if every refusal names a higher promise. A general may also refuse by mistake. */
function refusalWords({ view, cast }: DeskPrompt): string {
  const isOutbid = repliesSince(view).every((one) => one.kind !== 'reject' || one.promised > one.n);
  return (isOutbid ? m.desk_refused : m.desk_refused_plain)(named(sendersOf(view, 'reject'), cast));
}

/** Promises that arrive after a raid appear in the table, so the line has to say why they don't count. */
function raidWords(view: PlayerView, mayProve: boolean): string {
  if (mayProve) return m.desk_raided();
  return sendersOf(view, 'promise').length > 0 ? m.desk_raided_ask() : m.desk_ask_first();
}

const named = (generals: readonly Acceptor[], cast: NamedCast) => ({
  who: generalsWords(generals, cast),
  count: generals.length,
});
