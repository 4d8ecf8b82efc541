/** What a player's desk asks of them now. Each call reads the current language, so the calling page updates. */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import { isBattle, isNight, modeOf } from '#shared/engine/game/mode.ts';
import type { LessonForPlayers } from '#shared/learning/lessons/for-players.ts';
import type { Goal } from '#shared/learning/lessons/lesson.ts';
import { firstKnownAt } from '#shared/protocols/paxos/knowledge.ts';
import { actIn } from '#shared/protocols/paxos/lessons/decisions.ts';
import { isRequest, type Request } from '#shared/protocols/paxos/letters.ts';
import { firstOwnNumbers } from '#shared/protocols/paxos/own-numbers.ts';
import { correctAnswerTo } from '#shared/protocols/paxos/play/bots/general-bot.ts';
import { highestPromisedRound } from '#shared/protocols/paxos/play/bots/officer-bot.ts';
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { adviceForOfficer } from '#shared/protocols/paxos/play/help.ts';
import { isRefused } from '#shared/protocols/paxos/play/patience.ts';
import { promptedMove } from '#shared/protocols/paxos/play/scene/moves.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { RuleId } from '#shared/protocols/paxos/rules.ts';
import { ruleWords } from '#client/ui/words/by-id.ts';
import { m } from '#messages';
import { progress } from '#client/learning/progress/progress.svelte.ts';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { adviceWords } from '../words/advice.ts';
import { ownNumbersWords } from '../words/own-numbers.ts';
import { decisionWords, helpWords } from './decision-words.ts';
import type { LessonContext } from './lesson-context.svelte.ts';

export interface NextStep {
  readonly words: string;
  /** The correct move, if the lesson or the level of help has one in mind. Only the guided level ever shows it. */
  readonly move: PlayerCommand | null;
  /** Hints, from the gentlest to the rule itself. Empty if the prompt names the move, and null if help is off. */
  readonly help: readonly string[] | null;
  readonly waits: boolean;
  /** No move is due, so a solo player may end the night. */
  readonly isFree: boolean;
  /** A move that a script dictates, and that the usual stamps may not be able to make. It gets a stamp of its own. */
  readonly scripted?: PlayerCommand;
}

/** `letter` is the request on a general's desk, and `now` is game time. */
export function nextStepFor(
  here: LessonContext,
  view: PlayerView,
  letter: Request | null,
  now: number,
  cast: Cast,
): NextStep {
  // The board already tells a raided player what has happened.
  if (view.down) return waitFor(m.lesson_wait_letters());
  if (letter !== null) return answering(here, view, letter, cast);
  const asked = here.asked(view);
  if (view.ends !== null && view.order === undefined) return ask(m.order_dawn());
  if (asked?.type === 'answer') return ask(m.desk_letter_aside());
  if (here.isDirected(view)) return inScene(here, view, asked);
  if (view.header.letters === 'announcements') return announcing(view);
  // Between letters, a battle's general is only told to wait or to give the order, which gives nothing away.
  const isUnaided = view.header.level === 'exam' && !(isBattle(view.header) && isAcceptor(view.seat));
  return isUnaided ? unaided(here, view) : freely(here, view, now);
}

/** What this player is trying to achieve in a lesson. It holds from start to finish, and never gives the outcome away. */
export function lessonTaskWords({ goals }: LessonForPlayers, { seat, header }: PlayerView): string {
  const wants = (kind: Goal['kind']): boolean => goals.some((goal) => goal.kind === kind);
  if (header.letters === 'announcements') return m.task_two_armies();
  if (isAcceptor(seat)) return wants('consensus') ? m.task_general_choose() : m.task_general();
  if (header.officers?.some((officer) => officer === seat) === false) return m.task_watch();
  return wants('know') ? m.task_prove() : m.task_officer();
}

/** A saboteur's task. It names the exact action, as far as the player can see what it contradicts. */
export function secretOrderWords(
  rule: RuleId,
  { header: { wish }, received, proposer }: PlayerView,
  cast: Cast,
): string {
  if (wish === null || (rule !== 'O3' && rule !== 'O4')) return m.lesson_secret_order({ name: ruleWords(rule) });
  const reports = [...received.values()].flatMap(({ letter }) =>
    letter.kind === 'promise' && letter.n === proposer.highest && letter.accepted !== null
      ? [{ who: cast.label(letter.from), ...letter.accepted }]
      : [],
  );
  const [highest] = reports.sort((one, other) => other.n - one.n);
  return highest === undefined || highest.value === wish
    ? m.lesson_secret_wish({ value: wish })
    : m.lesson_secret_send({ value: wish, who: highest.who, other: highest.value });
}

/** Whether the order belongs on the desk now. At any other time it is under More. `isLed`: the lesson says whose turn it is. */
export function isSecretOrderDue(isLed: boolean, view: PlayerView, { move }: NextStep): boolean {
  if (view.down || view.order !== undefined) return move?.type === 'order';
  if (move?.type === 'order' || view.ends !== null) return true;
  if (isLed) return false;
  return view.header.letters === 'announcements'
    ? isConfirmed(view)
    : view.claims.length + view.knowledge.told.size > 0;
}

function answering(here: LessonContext, view: PlayerView, letter: Request, cast: Cast): NextStep {
  const asked = here.asked(view);
  const move = asked?.type === 'answer' && asked.re === letter.id ? asked : correctAnswerTo(view, letter);
  const words = (letter.kind === 'prepare' ? m.desk_asks : m.desk_proposes)({ who: cast.label(letter.from) });
  return helped(view, ask(words, move), helpWords(`answer-${letter.kind}`));
}

/** The prompt follows from the player's cue and their own letters. Only the guided level ever names the move. */
function inScene(here: LessonContext, view: PlayerView, move: PlayerCommand | null): NextStep {
  const { cue, header } = view;
  const isAsked = cue?.task === 'ask' && view.order === undefined;
  if (move === null) return waitFor(isAsked ? m.lesson_question_due() : sceneWaitWords(view));
  if (header.letters === 'announcements') {
    if (move.type === 'order') return ask(m.lesson_order_enough(), move);
    return ask(view.received.size === 0 ? m.lesson_name_time() : m.lesson_confirm(), move);
  }
  const act = actIn(move, view);
  const isResent = move.type === 'accept' && view.proposer.accepts.has(move.n);
  const isOpen = cue?.open === true;
  if (act === null || isResent || (header.level === 'guided' && !isOpen && !here.decides(move, view))) {
    return helped(view, ask(adviceWords(move, view), move), []);
  }
  const words = isOpen ? m.table_what_now() : view.sent.length === 0 ? m.table_first_letter() : decisionWords(act);
  return helped(view, ask(words, move), move.type === 'prepare' ? prepareHelp(view, isOpen) : helpWords(act.act));
}

function prepareHelp({ seat, header, sent }: PlayerView, isOpen: boolean): readonly string[] {
  if (sent.length === 0) return [ownNumbersWords(seat, header)];
  return isOpen ? [m.help_count_look(), m.help_count_rule()] : helpWords('prepare');
}

/** Says why the scene asks again after a move that broke no rule but wasn't enough. Empty otherwise. */
export function askAgainWords(view: PlayerView): string {
  const move = view.cue?.again === true ? promptedMove(view) : null;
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
  return highestPromisedRound(view) === n ? m.lesson_again_used({ n }) : m.lesson_again_few({ n });
}

const hasNewReply = ({ received, lastSentAt }: PlayerView): boolean =>
  [...received.values()].some(({ firstAt }) => firstAt > lastSentAt);

function sceneWaitWords(view: PlayerView): string {
  const { seat, header, sent, order } = view;
  if (order !== undefined) return m.officer_advice_done();
  if (isAcceptor(seat)) return m.lesson_wait_letters();
  if (!header.officers?.some((officer) => officer === seat)) return m.lesson_watches();
  if (sent.length === 0) return m.lesson_turn_later();
  if (modeOf(header) === 'story' && hasNewReply(view)) return m.lesson_others_turn();
  if (header.letters === 'announcements') return m.lesson_no_word();
  return hasNewReply(view) ? '' : m.desk_crossing();
}

/** Names the move in `words`, unless the lesson leaves it to the player. */
export function stepForMove(here: LessonContext, view: PlayerView, move: PlayerCommand, words: string): NextStep {
  const act = actIn(move, view);
  return act !== null && view.header.level !== 'exam' && here.decides(move, view)
    ? helped(view, ask(decisionWords(act), move), helpWords(act.act))
    : helped(view, ask(words, move), []);
}

function freely(here: LessonContext, view: PlayerView, now: number): NextStep {
  const { seat, header, sent, order, knowledge } = view;
  const isGuided = header.level === 'guided';
  if (isAcceptor(seat)) {
    if (order !== undefined) return waitFor(doneWords(view), true);
    const heard = firstKnownAt(knowledge.known) ?? firstKnownAt(knowledge.told);
    if (heard === null) return waitFor(m.lesson_wait_letters(), view.received.size > 0);
    const move = { type: 'order', value: heard.value } as const;
    return helped(
      view,
      ask(isGuided ? adviceWords(move, view) : isBattle(header) ? m.desk_how_order() : m.order_step_in(), move),
      [],
    );
  }
  const move = adviceForOfficer(view, now, here.company);
  if (move === null) {
    if (order !== undefined) return waitFor(doneWords(view), true);
    // Once a reply has come, the question is the one that a due move gets, so that it doesn't do the counting.
    return waitFor(!isGuided && hasNewReply(view) ? m.table_what_now() : waitingWords(view));
  }
  const act = actIn(move, view);
  const decides = here.decides(move, view);
  if (move.type === 'prepare' && sent.length === 0 && (!isGuided || decides)) {
    const [n = 1] = firstOwnNumbers(seat, header);
    return helped(view, ask(m.table_first_prepare({ n }), move), prepareHelp(view, false));
  }
  // In a night, the officer also decides which kind of move is due.
  const isOwn = decides ? isNight(header) : !isGuided || (act !== null && progress.can(act.act));
  if (act === null || !isOwn) return stepForMove(here, view, move, adviceWords(move, view));
  return { ...helped(view, ask(m.table_what_now(), move), helpWords(act.act)), isFree: order !== undefined };
}

function unaided({ part }: LessonContext, view: PlayerView): NextStep {
  const { seat, order, sent, received } = view;
  if (order !== undefined) return waitFor(doneWords(view), true);
  const words = part?.breaks ? m.lesson_free_secretly() : m.lesson_free();
  return { ...ask(words), waits: isAcceptor(seat), isFree: sent.length + received.size > 0 };
}

/** After this many confirmations, the player has seen that further ones add no certainty. */
const ENOUGH = 2;

const isConfirmed = ({ sent, received }: PlayerView): boolean => received.size >= ENOUGH && sent.length >= ENOUGH;

/** With announcements only, agreement is impossible. The player names a time, confirms letters, and finally stops. */
function announcing(view: PlayerView): NextStep {
  const { order, sent, received, lastSentAt } = view;
  if (order !== undefined) return waitFor(m.officer_advice_done(), true);
  if (isConfirmed(view)) return ask(m.lesson_order_enough());
  const last = Math.max(-1, ...[...received.values()].map(({ firstAt }) => firstAt));
  if (sent.length === 0) return ask(last === -1 ? m.lesson_name_time() : m.lesson_confirm());
  return last > lastSentAt ? { ...ask(m.lesson_confirm()), isFree: true } : waitFor(m.lesson_no_word(), last !== -1);
}

/** The text shown while waiting. It reveals nothing about later events, and leaves an officer's replies to their drawing. */
export function waitingWords(view: PlayerView): string {
  if (view.sent.length === 0 || isAcceptor(view.seat)) return m.lesson_wait_letters();
  if (isRefused(view)) return m.lesson_other_first();
  return hasNewReply(view) ? '' : m.desk_crossing();
}

export const doneWords = ({ header }: PlayerView): string =>
  isBattle(header) ? m.desk_done_battle() : m.officer_advice_done();

function helped({ header }: PlayerView, step: NextStep, help: readonly string[]): NextStep {
  return header.level === 'exam' ? step : { ...step, help };
}

export function ask(words: string, move: PlayerCommand | null = null): NextStep {
  return { words, move, help: null, waits: false, isFree: false };
}

export function waitFor(words: string, isFree = false): NextStep {
  return { words, move: null, help: null, waits: true, isFree };
}
