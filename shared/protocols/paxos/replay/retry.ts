/** Finds a player's mistakes, judged by what that player knew, and the state before each, so that they can try again. */
import { applyNotebookChange, type PlayerCommand } from '../play/commands.ts';
import { adviceForOfficer, advisedAnswer, hintsOn } from '../play/help.ts';
import type { PlayerEvent } from '../play/redact.ts';
import type { Hint } from '../play/hint.ts';
import { newView, viewEvent, type PlayerView } from '../play/view.ts';
import { replyFits, toReply } from '../answer.ts';
import { isRain } from '#shared/engine/game/events.ts';
import { isMistake } from '#shared/engine/game/verdict.ts';
import { believedTime } from '../knowledge.ts';
import { isRequest } from '../letters.ts';
import { isProposer, type Seat } from '#shared/engine/game/seats.ts';
import type { PlayerHeader } from '../play/header.ts';

export interface PlayerLog {
  readonly header: PlayerHeader;
  readonly seat: Seat;
  readonly events: readonly PlayerEvent[];
}

export interface PlayerMistake {
  /** How many events of the player's own log came before it. */
  readonly count: number;
  readonly command: PlayerCommand;
  readonly remarks: readonly Hint[];
}

/** Doing nothing also counts as an attempt. */
export type RetryAttempt = PlayerCommand | 'nothing';

export function mistakesIn(log: PlayerLog): readonly PlayerMistake[] {
  const view = newView(log.header, log.seat);
  // After rain, a general may go by the empty notebook or by memory. Only what is wrong either way is a mistake.
  const remembering = log.events.some(isRain) ? newView(log.header, log.seat) : null;
  const mistakes: PlayerMistake[] = [];
  log.events.forEach((event, count) => {
    const before = log.events[count - 1];
    const command = isGoneOn(before, event) ? null : commandAt(log, count);
    if (command !== null) {
      // Judged by memory, a move would break G10 just by not restoring the erased entries, so that rule is ignored.
      const byMemory =
        remembering !== null &&
        hintsAgainst(remembering, command)
          .filter(isMistake)
          .every(({ rule }) => rule === 'G10');
      const remarks = hintsAgainst(view, command)
        .filter(isMistake)
        .filter(({ rule }) => !byMemory || rule === 'G10');
      if (remarks.length > 0) mistakes.push({ count, command, remarks });
    }
    viewEvent(view, event);
    if (remembering !== null && !isRain(event)) viewEvent(remembering, event);
  });
  return mistakes;
}

/** Whether a mistake continues the previous one. An unproven claim, its announcement and the order count as one. */
export function continuesMistake({ command }: PlayerMistake, { command: before }: PlayerMistake): boolean {
  const isSequel = command.type === 'announce' || command.type === 'order';
  return isSequel && (before.type === 'claim' || before.type === 'announce') && command.value === before.value;
}

export function viewBeforeMistake(
  { header, seat, events }: PlayerLog,
  { count }: Pick<PlayerMistake, 'count'>,
): PlayerView {
  return events.slice(0, count).reduce(viewEvent, newView(header, seat));
}

export function isCorrectRetry(log: PlayerLog, mistake: PlayerMistake, attempt: RetryAttempt): boolean {
  if (attempt === 'nothing') return mayBeLeft(log, mistake);
  const view = viewBeforeMistake(log, mistake);
  return hintsAgainst(view, attempt).length === 0 && isPossible(view, attempt) && isToThePoint(mistake, attempt);
}

/** A correct command to replace the mistake. Null if the player should have done nothing. */
export function solutionFor(log: PlayerLog, mistake: PlayerMistake): PlayerCommand | null {
  const view = viewBeforeMistake(log, mistake);
  const { command } = mistake;
  switch (command.type) {
    case 'answer': {
      const { entry, reply } = advisedAnswer(view, command.re);
      return reply === null ? null : { type: 'answer', re: command.re, entry, reply };
    }
    case 'write':
      return null;
    case 'order':
      return { type: 'order', value: believedTime(view.knowledge) };
    case 'prepare':
    case 'accept':
    case 'claim':
    case 'announce': {
      const advised = isProposer(view.seat) ? adviceForOfficer(view, view.at) : null;
      return advised !== null && hintsAgainst(view, advised).length === 0 ? advised : null;
    }
  }
}

/** What a right move would have added to the player's table and notebook. */
export function eventsOf(view: PlayerView, command: PlayerCommand): readonly PlayerEvent[] {
  const { at, seat, sent, received, notebook } = view;
  const id = `retry ${sent.length}`;
  if (command.type === 'answer') {
    const request = received.get(command.re)?.letter;
    if (request === undefined || !isRequest(request)) return [];
    const reply = command.reply && toReply(command.reply, request, id);
    return [{ at, type: 'answered', re: command.re, notebook: applyNotebookChange(notebook, command.entry), reply }];
  }
  if (!isProposer(seat) || (command.type !== 'prepare' && command.type !== 'accept')) return [];
  const content = command.type === 'accept' ? { kind: command.type, value: command.value } : { kind: command.type };
  return command.to.map((to) => ({
    at,
    type: 'sent',
    letter: { id: `${id} ${to}`, from: seat, to, n: command.n, ...content },
  }));
}

/** Whether it is right not to act at all. An answer or a proposal may only be left out if no right one exists. */
function mayBeLeft(log: PlayerLog, mistake: PlayerMistake): boolean {
  switch (mistake.command.type) {
    case 'claim':
    case 'announce':
    case 'order':
    case 'write':
      return true;
    case 'answer':
    case 'prepare':
    case 'accept':
      return solutionFor(log, mistake) === null;
  }
}

/** The hints that count against a command: certain faults, and an order for a time the player hasn't heard. */
export function hintsAgainst(view: PlayerView, command: PlayerCommand): readonly Hint[] {
  return hintsOn(view, command).filter(
    ({ rule, certain, severity }) => severity !== 'odd' && (certain || rule === 'X1'),
  );
}

/** After a wrong answer, the attempt must answer the same letter. */
function isToThePoint({ command }: PlayerMistake, attempt: PlayerCommand): boolean {
  return command.type !== 'answer' || (attempt.type === 'answer' && attempt.re === command.re);
}

/** A command that would be refused is no solution, although it gets no hints. */
function isPossible({ seat, received }: PlayerView, command: PlayerCommand): boolean {
  switch (command.type) {
    case 'answer': {
      const letter = received.get(command.re)?.letter;
      if (isProposer(seat) || letter === undefined) return false;
      return command.reply === null || replyFits(command.reply, letter);
    }
    case 'write':
      return !isProposer(seat);
    case 'prepare':
    case 'accept':
      return isProposer(seat) && isNumber(command.n) && areAddressees(command.to, seat);
    case 'claim':
      return isProposer(seat) && command.evidence.every((id) => received.has(id));
    case 'announce':
      return areAddressees(command.to, seat);
    case 'order':
      return true;
  }
}

function isNumber(n: number): boolean {
  return Number.isSafeInteger(n) && n > 0;
}

function areAddressees(to: readonly Seat[], from: Seat): boolean {
  return to.length > 0 && new Set(to).size === to.length && !to.includes(from);
}

/** The command that begins at this index of the log. Null if no command of this player begins there. */
function commandAt({ seat, events }: PlayerLog, count: number): PlayerCommand | null {
  const event = events[count];
  switch (event?.type) {
    case 'sent':
      return commandToSend(sentTogether(events, count));
    case 'answered':
      return { type: 'answer', re: event.re, entry: event.notebook, reply: event.reply };
    case 'wrote':
      return event.world === true ? null : { type: 'write', entry: event.notebook };
    case 'claimed':
      return { type: 'claim', n: event.n, value: event.value, evidence: event.evidence };
    case 'ordered':
      return event.by === seat ? { type: 'order', value: event.value } : null;
    default:
      return null;
  }
}

type Sent = Extract<PlayerEvent, { type: 'sent' }>;

/** Letters with the same content that one command sends to several seats. */
function sentTogether(events: readonly PlayerEvent[], count: number): readonly Sent[] {
  const letters: Sent[] = [];
  for (let i = count; i < events.length; i += 1) {
    const event = events[i];
    if (event?.type !== 'sent' || (i > count && !isGoneOn(events[i - 1], event))) break;
    letters.push(event);
  }
  return letters;
}

function isGoneOn(before: PlayerEvent | undefined, event: PlayerEvent): boolean {
  if (before?.type !== 'sent' || event.type !== 'sent' || before.at !== event.at) return false;
  return before.letter.to !== event.letter.to && contentOf(before) === contentOf(event);
}

function contentOf({ letter }: Sent): string {
  const n = letter.kind === 'announce' ? 0 : letter.n;
  return `${letter.kind} ${n} ${letter.kind === 'prepare' ? '' : letter.value}`;
}

function commandToSend(letters: readonly Sent[]): PlayerCommand | null {
  const letter = letters[0]?.letter;
  if (letter === undefined) return null;
  const to = letters.map((sent) => sent.letter.to);
  if (letter.kind === 'announce') return { type: 'announce', to, value: letter.value };
  const generals = letters.flatMap(({ letter: one }) => (one.kind === 'announce' ? [] : [one.to]));
  return letter.kind === 'prepare'
    ? { type: 'prepare', to: generals, n: letter.n }
    : { type: 'accept', to: generals, n: letter.n, value: letter.value };
}
