/**
 * Help for one player: a warning before a wrong move, and the next correct move. It reads only the player's view, so it
 * reveals nothing. An honest bot is a player who always makes the next correct move.
 */
import type { NetworkSettings } from '../../engine/game/network.ts';
import { acceptorsOf, isAcceptor, type Seat } from '../../engine/game/seats.ts';
import type { Severity } from '../../engine/game/verdict.ts';
import type { Answer, PlayerCommand } from './events.ts';
import { isDecision, STATE_OF, type Decision, type Letter, type NotebookState, type SentKind } from './letters.ts';
import { OFFICER, outline, type RuleId } from './outline.ts';
import { findingOn, isInDoubt, type Effect } from './rules.ts';
import type { PlayerView } from './view.ts';

/** Every rule depends only on the player's own past, so a hint is always certain. */
export interface Hint {
  readonly rule: RuleId;
  readonly severity: Severity;
  readonly certain: true;
  /** Names the message `remark_…`, which `facts` fill. */
  readonly sentence: RuleId;
  /** How many generals' `yes` the player holds, and how many a commit needs. */
  readonly facts: { readonly have: number; readonly need: number };
}

/** At most one hint: the rule that the referee would select, even if it has reported that rule before. */
export function hintsOn(view: PlayerView, command: PlayerCommand): readonly Hint[] {
  const { armies } = view.header;
  const finding = findingOn(view, intendedEffect(view, command), armies);
  if (finding === null) return [];
  const { rule, severity } = finding;
  return [{ rule, severity, certain: true, sentence: rule, facts: { have: view.held.yes.size, need: armies } }];
}

function intendedEffect({ notebook }: PlayerView, command: PlayerCommand): Effect {
  if (command.type === 'send') return { state: notebook.state, sends: command.kind };
  const sends = command.type === 'answer' ? (command.reply?.kind ?? null) : null;
  return { state: command.entry.state ?? notebook.state, sends };
}

/** The letters that call for an answer, in order of arrival: requests, and a decision while the player has none. */
export function unansweredLetters({ received, duty }: PlayerView): readonly Letter[] {
  const isDue = ({ kind }: Letter): boolean =>
    kind === 'prepare' || kind === 'ask' || (isDecision(kind) && duty.decision === null);
  return [...received.values()].flatMap(({ letter, answered }) => (!answered && isDue(letter) ? [letter] : []));
}

/** The correct, cooperative answer to a letter. */
export function advisedAnswer(view: PlayerView, letterId: string): Answer {
  const kind = view.received.get(letterId)?.letter.kind;
  const decision = decisionDue(view);
  const isFree = isAcceptor(view.seat) && decision === null && !view.duty.promised;
  const entry = { state: stateDue(view) };
  if (kind === 'prepare') {
    if (decision === 'abort' || (isFree && view.header.ready === false)) {
      return { entry: { state: 'aborted' }, reply: { kind: 'no' } };
    }
    return { entry: isFree ? { state: 'prepared' } : entry, reply: { kind: 'yes' } };
  }
  if (kind !== 'ask') return { entry, reply: null };
  if (isFree) return { entry: { state: 'aborted' }, reply: { kind: 'abort' } };
  return { entry, reply: { kind: decision ?? 'unsure' } };
}

/** The player's own decision or, failing that, the one that follows from the letters that it holds. */
export function decisionDue(view: PlayerView): Decision | null {
  const { duty, held, header } = view;
  const [told] = held.decisions;
  const known = duty.decision ?? told;
  if (known !== undefined) return known;
  if (refusers(view).length > 0) return 'abort';
  return held.yes.size === header.armies ? 'commit' : null;
}

function refusers({ received }: PlayerView): readonly Seat[] {
  return [...received.values()].flatMap(({ letter }) => (letter.kind === 'no' ? [letter.from] : []));
}

function stateDue(view: PlayerView): NotebookState {
  const decision = decisionDue(view);
  if (decision !== null) return STATE_OF[decision];
  return view.duty.promised ? 'prepared' : view.notebook.state;
}

/** How long to wait for a reply before trying again, in milliseconds of game time, where the network isn't known. */
const PATIENCE = 30_000;
/** The officer sends a general this many prepare letters before it gives up and aborts. */
const MAX_PREPARES = 3;
/** Nothing is acknowledged, so decisions and questions are repeated, but only this often between raids. */
const MAX_REPEATS = 10;

/** A bot's patience: a round trip, and the time that both sides take to think. */
export function botPatience({ walk }: NetworkSettings, pace: readonly [number, number]): number {
  return Math.max(PATIENCE, 2 * (walk[1] + pace[1]));
}

/**
 * The next correct move, or null while the player should wait. `now` is game time. Officers and generals both have
 * time-outs, so the result can change although no event has happened.
 */
export function nextMove(view: PlayerView, now: number, patience = PATIENCE): PlayerCommand | null {
  if (view.ended || view.down) return null;
  const letters = unansweredLetters(view);
  const letter = letters.find(({ kind }) => isDecision(kind)) ?? letters[0];
  if (letter !== undefined) return { type: 'answer', re: letter.id, ...advisedAnswer(view, letter.id) };
  const state = stateDue(view);
  if (state !== view.notebook.state) return { type: 'write', entry: { state } };
  // Each attempt waits longer than the one before, up to a limit.
  const isOverdue = (attempts: number): boolean => now - view.waitingSince >= patience * Math.min(attempts, 3);
  return view.seat === OFFICER ? officerMove(view, isOverdue) : generalMove(view, isOverdue);
}

type IsOverdue = (attempts: number) => boolean;

const ABORT: PlayerCommand = { type: 'write', entry: { state: 'aborted' } };

function officerMove(view: PlayerView, isOverdue: IsOverdue): PlayerCommand | null {
  const { duty, held, header, sentBeforeRaid } = view;
  // The raid has burnt the votes, and the notebook shows no decision, so nobody can have committed.
  if (duty.decision === null && (sentBeforeRaid ?? 0) > 0) return ABORT;
  const kind = duty.decision ?? 'prepare';
  const settled = kind === 'prepare' ? [...held.yes] : refusers(view);
  const open = acceptorsOf(header.armies).filter((general) => !settled.includes(general));
  if (open.length === 0) return null;
  const attempts = Math.min(...open.map((general) => countSent(view, kind, general)));
  if (!isOverdue(attempts)) return null;
  if (kind === 'prepare' && attempts >= MAX_PREPARES) return ABORT;
  const to = open.filter((general) => countSent(view, kind, general) === attempts);
  return attempts < MAX_REPEATS ? { type: 'send', kind, to } : null;
}

/** The first question goes only to the officer, because asking a general who hasn't voted yet makes it abort. */
function generalMove(view: PlayerView, isOverdue: IsOverdue): PlayerCommand | null {
  const attempts = countSent(view, 'ask', OFFICER);
  if (!isInDoubt(view.duty) || attempts >= MAX_REPEATS || !isOverdue(attempts + 1)) return null;
  const others = outline.seats(view.header.armies).filter((seat) => seat !== view.seat);
  return { type: 'send', kind: 'ask', to: attempts === 0 ? [OFFICER] : others };
}

/** A raid wipes the player's memory of what it has sent. */
function countSent({ sent, sentBeforeRaid }: PlayerView, kind: SentKind, to: Seat): number {
  return sent.slice(sentBeforeRaid ?? 0).filter((letter) => letter.kind === kind && letter.to === to).length;
}
