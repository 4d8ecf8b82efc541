/** Describes a player's next step in a lesson. Each call reads the current language, so the calling page updates. */
import type { PlayerCommand } from '../../../shared/paxos/play/commands.ts';
import { adviceForOfficer, adviceOn } from '../../../shared/paxos/play/help.ts';
import { isRefused } from '../../../shared/paxos/play/patience.ts';
import { roundInHand } from '../../../shared/paxos/play/bots/officer-bot.ts';
import { moveAsked } from '../../../shared/paxos/play/scene/moves.ts';
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import { actIn } from '../../../shared/paxos/lessons/decisions.ts';
import { isRequest } from '../../../shared/paxos/letters.ts';
import { firstKnownAt } from '../../../shared/paxos/knowledge.ts';
import { firstOwnNumbers } from '../../../shared/paxos/own-numbers.ts';
import { isAcceptor } from '../../../shared/game/seats.ts';
import { m } from '../../i18n/generated/messages.js';
import { seatLabel } from '../../words/judge.ts';
import { adviceWords } from '../words/advice.ts';
import { decisionWords, helpWords } from './decision-words.ts';
import { ownNumbersWords } from '../words/own-numbers.ts';
import type { LessonContext } from './lesson-context.svelte.ts';
import { cueActionWords } from './script-words.ts';
import { cueOf } from './part.ts';

/** Help that is revealed on request, one step at a time. */
export interface Help {
  /** Where to look, then the rule. */
  readonly steps: readonly string[];
  /** The command that the last step fills in; null if it is not revealed. */
  readonly act: PlayerCommand | null;
}

export interface NextStep {
  readonly words: string;
  readonly kind: 'now' | 'wait';
  /** The button beside the text. It fills a form with a command, or opens the next letter. */
  readonly button: { readonly does: 'open' } | { readonly does: 'write'; readonly act: PlayerCommand } | null;
  /** Nothing is left to do, so a solo player may end the night. */
  readonly free: boolean;
  /** Help for a decision that the player makes alone. */
  readonly help: Help | null;
}

const OPEN = { does: 'open' } as const;

export function nextStepFor(here: LessonContext, view: PlayerView): NextStep {
  const { part } = here;
  const isExam = view.header.level === 'exam';
  // The correct next step may depend on an unopened letter.
  const letter = isAcceptor(view.seat) ? answerTo(here, view) : null;
  if (letter !== null) return letter;
  if ((here.table?.pressing() ?? 0) > 0 && !(isExam && !hasCues(here, view))) {
    return { ...now(m.officer_advice_open()), button: OPEN };
  }
  if (here.isDirected(view)) return inScene(here, view);
  if (view.header.letters === 'announcements') return announcing(view);
  const cue = part === null ? null : cueOf(part);
  if (cue !== null) {
    const asked = here.asked(view);
    if (asked !== null) return stepTo(here, view, asked, cueActionWords(cue.do));
    const isFirst = view.sent.length === 0 && view.received.size === 0;
    return waitFor(isFirst ? m.lesson_turn_later() : waitingWords(view), false);
  }
  if (part?.rests === true) return waitFor(part.cues.length === 0 ? m.lesson_watches() : m.lesson_rests(), true);
  return isExam && !hasCues(here, view) ? silently(view, (part?.breaks ?? null) !== null) : freely(here, view);
}

function hasCues(here: LessonContext, view: PlayerView): boolean {
  return here.isDirected(view) || (here.part?.cues.length ?? 0) > 0;
}

/** The prompt follows from the player's cue and their own letters. Only the guided level ever names the move. */
function inScene(here: LessonContext, view: PlayerView): NextStep {
  const { cue, header } = view;
  const move = here.asked(view);
  if (move === null) return waitFor(cue?.task === 'ask' ? m.lesson_question_due() : sceneWaitWords(view), false);
  if (header.letters === 'announcements') {
    if (move.type === 'order') return now(m.lesson_order_enough());
    return now(view.received.size === 0 ? m.lesson_name_time() : m.lesson_confirm());
  }
  const act = actIn(move, view);
  const isResent = move.type === 'accept' && view.proposer.accepts.has(move.n);
  if (act === null || isResent) return { ...now(adviceWords(move, view, 0)), button: writeButton(view, move) };
  const isOpen = cue?.open === true;
  if (header.level === 'guided' && !isOpen && !here.decides(move, view)) {
    return stepTo(here, view, move, adviceWords(move, view, 0));
  }
  const steps = move.type === 'prepare' ? prepareHelp(view, isOpen) : helpWords(act.act);
  return {
    ...now(isOpen ? m.table_what_now() : view.sent.length === 0 ? m.table_first_letter() : decisionWords(act)),
    help: header.level === 'exam' ? null : { steps, act: header.level === 'guided' ? move : null },
  };
}

function prepareHelp({ seat, header, sent }: PlayerView, isOpen: boolean): readonly string[] {
  if (sent.length === 0) return [ownNumbersWords(seat, header)];
  return isOpen ? [m.help_count_look(), m.help_count_rule()] : helpWords('prepare');
}

/** Says why the scene asks again after a move that broke no rule but wasn't enough. Empty otherwise. */
export function againWords(view: PlayerView): string {
  const move = view.cue?.again === true ? moveAsked(view) : null;
  const last = view.sent.findLast(isRequest);
  if (last === undefined || (move?.type !== 'prepare' && move?.type !== 'accept')) return '';
  const { n } = last;
  const replies = [...view.received.values()].flatMap(({ letter }) =>
    're' in letter && letter.n === n ? [letter] : [],
  );
  if (move.type === 'accept') {
    if (view.proposer.accepts.has(move.n)) return m.lesson_again_accept();
    return view.cue?.task === 'accept' ? m.lesson_again_promised({ n: move.n }) : '';
  }
  if (replies.some(({ kind }) => kind === 'reject')) return m.lesson_again_rejected({ n });
  if (last.kind === 'accept') return m.lesson_again_silence();
  return roundInHand(view) === n ? m.lesson_again_used({ n }) : m.lesson_again_few({ n });
}

function sceneWaitWords(view: PlayerView): string {
  const { seat, header, sent, received, order, down, lastSentAt } = view;
  // The table already tells a raided player what has happened.
  if (down) return '';
  if (order !== undefined) return m.officer_advice_done();
  if (isAcceptor(seat)) return m.lesson_wait_letters();
  if (!header.officers?.some((officer) => officer === seat)) return m.lesson_watches();
  if (sent.length === 0) return m.lesson_turn_later();
  if (header.letters === 'announcements') return m.lesson_no_word();
  return [...received.values()].some(({ firstAt }) => firstAt > lastSentAt)
    ? m.lesson_wait_letters()
    : m.lesson_under_way();
}

/** Names the correct command, and offers to fill it in at the guided level. Does neither if the player must decide. */
function stepTo(here: LessonContext, view: PlayerView, act: PlayerCommand, sentence: string): NextStep {
  const { level } = view.header;
  if (level !== 'exam' && here.decides(act, view)) return decide(view, act);
  return { ...now(sentence), button: writeButton(view, act) };
}

function writeButton({ header }: PlayerView, act: PlayerCommand): NextStep['button'] {
  return header.level === 'guided' ? { does: 'write', act } : null;
}

function decide(view: PlayerView, act: PlayerCommand): NextStep {
  const decision = actIn(act, view);
  if (decision === null) return now(m.lesson_next_letter());
  const written = view.header.level === 'guided' ? act : null;
  return { ...now(decisionWords(decision)), help: { steps: helpWords(decision.act), act: written } };
}

/** The next step when no part prescribes one. */
function freely(here: LessonContext, view: PlayerView): NextStep {
  // Every player gives last orders.
  if (view.ends !== null && view.order === undefined) return now(m.order_dawn());
  const isGuided = view.header.level === 'guided';
  const isOrdered = view.order !== undefined;
  if (isAcceptor(view.seat)) {
    const order = isGuided ? adviceForOrder(view) : null;
    if (order !== null) return stepTo(here, view, order, adviceWords(order, view, 0));
    if (isOrdered) return waitFor(m.officer_advice_done(), true);
    return waitFor(m.lesson_wait_letters(), view.received.size > 0);
  }
  const advice = here.table?.advice() ?? adviceForOfficer(view, view.at, here.company);
  if (advice === null && isOrdered) return waitFor(m.officer_advice_done(), true);
  // The text does not say how long to wait. At the guided level and in missions, the advice says when to retry.
  if (advice === null) {
    const isAdvised = isGuided || view.header.mission !== undefined;
    return waitFor(isAdvised || view.sent.length === 0 ? waitingWords(view) : m.lesson_wait_or_retry(), false);
  }
  if (advice.type === 'prepare' && view.sent.length === 0 && (!isGuided || here.decides(advice, view))) {
    return firstLetter(view, isGuided ? advice : null);
  }
  // In a mission, the officer also decides which kind of move is due.
  if (view.header.mission !== undefined && here.decides(advice, view)) {
    return { ...decide(view, advice), words: m.table_what_now() };
  }
  if (isGuided || advice.type === 'announce' || here.decides(advice, view)) {
    return stepTo(here, view, advice, adviceWords(advice, view, 0));
  }
  const decision = actIn(advice, view);
  return {
    ...now(m.lesson_next_letter()),
    free: isOrdered,
    help: decision === null ? null : { steps: helpWords(decision.act), act: null },
  };
}

function firstLetter({ seat, header }: PlayerView, act: PlayerCommand | null): NextStep {
  const [n = 1] = firstOwnNumbers(seat, header);
  return { ...now(m.table_first_prepare({ n })), help: { steps: [ownNumbersWords(seat, header)], act } };
}

/** At the exam level, the player gets no advice, only notice that the night is ending. */
function silently({ ends, order, sent, received }: PlayerView, secretly: boolean): NextStep {
  if (order !== undefined) return waitFor(m.officer_advice_done(), true);
  if (ends !== null) return now(m.order_dawn());
  return { ...now(secretly ? m.lesson_free_secretly() : m.lesson_free()), free: sent.length > 0 || received.size > 0 };
}

/** This many confirmations show that further ones add no certainty. */
const ENOUGH = 2;

export function isConfirmed({ sent, received }: Pick<PlayerView, 'sent' | 'received'>): boolean {
  return received.size >= ENOUGH && sent.length >= ENOUGH;
}

/** With announcements only, agreement is impossible. The player names a time, confirms letters, and finally stops. */
function announcing({ ends, order, sent, received, lastSentAt }: PlayerView): NextStep {
  if (order !== undefined) return waitFor(m.officer_advice_done(), true);
  if (ends !== null) return now(m.order_dawn());
  if (isConfirmed({ sent, received })) return now(m.lesson_order_enough());
  const last = Math.max(-1, ...[...received.values()].map(({ firstAt }) => firstAt));
  if (sent.length === 0) return now(last === -1 ? m.lesson_name_time() : m.lesson_confirm());
  return last > lastSentAt ? { ...now(m.lesson_confirm()), free: true } : waitFor(m.lesson_no_word(), last !== -1);
}

/** The step for a letter that a general must answer, whether it is open or not. */
function answerTo(here: LessonContext, view: PlayerView): NextStep | null {
  if (view.header.level === 'exam' && !hasCues(here, view)) return null;
  const waiting = [...view.received.values()].find(({ letter, answered }) => !answered && isRequest(letter));
  if (waiting === undefined) return null;
  const { letter } = waiting;
  if (here.table?.reading() !== letter.id) {
    return { ...now(m.table_has_written({ who: seatLabel(letter.from) })), button: OPEN };
  }
  const act: PlayerCommand = { type: 'answer', re: letter.id, ...adviceOn(view, letter.id) };
  // An open letter shows its own question.
  return here.decides(act, view) ? decide(view, act) : now('');
}

/** A general that was told a time attacks at it. */
function adviceForOrder({ knowledge, order }: PlayerView): PlayerCommand | null {
  const heard = firstKnownAt(knowledge.known) ?? firstKnownAt(knowledge.told);
  return heard === null || order !== undefined ? null : { type: 'order', value: heard.value };
}

/** The text shown while waiting. It reveals nothing about later events. */
function waitingWords(view: PlayerView): string {
  if (view.sent.length === 0 || isAcceptor(view.seat)) return m.lesson_wait_letters();
  return isRefused(view) ? m.lesson_other_first() : m.lesson_under_way();
}

function now(words: string): NextStep {
  return { words, kind: 'now', button: null, free: false, help: null };
}

function waitFor(words: string, free: boolean): NextStep {
  return { words, kind: 'wait', button: null, free, help: null };
}
