/** The game that a move in a drill could lose. It comes from the search that plays out a wrong answer to a question. */
import { toReply } from '#shared/protocols/paxos/answer.ts';
import { isRequest } from '#shared/protocols/paxos/letters.ts';
import { applyNotebookChange, type PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import { hintsOn } from '#shared/protocols/paxos/play/help.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import { consequenceOf, type Consequence } from '#shared/protocols/paxos/questions/consequence/consequence.ts';
import type { Move, WrongAnswer } from '#shared/protocols/paxos/questions/consequence/wrong-answer.ts';
import { positionFromView } from '#shared/protocols/paxos/questions/knowledge.ts';
import type { Cell, Row, Table } from '#shared/protocols/paxos/table/table.ts';
import { m } from '#messages';
import { hintWords } from '#client/ui/words/explanations.ts';
import { GENERALS, type Decision } from './drill.ts';

export interface PlayedOut {
  /** A game that fits the player's letters. */
  readonly table: Table;
  readonly heading: () => string;
  readonly reason: () => string;
  /** The player made the move, and has to take it back. */
  readonly isMistake: boolean;
  /** It is the game that the decision's `trap` explains. */
  readonly isTrap: boolean;
}

/** Null if the referee has no objection to the move, or if it does no harm in any game that the search finds. */
export function playOutMistake(view: PlayerView, command: PlayerCommand, { move, trap }: Decision): PlayedOut | null {
  const [hint] = hintsOn(view, command);
  if (hint === undefined) return null;
  const mistake = { reason: () => hintWords(hint), isMistake: true, isTrap: false };
  const trusted = timeTrustedBy(command);
  if (trusted === null) {
    const split = splitBy(view, command);
    return split && { ...mistake, table: split.table, heading: () => m.drill_split(split.times) };
  }
  const defeat = defeatOf(view, trusted);
  if (defeat === null) return null;
  const { table, chosen } = defeat;
  const alone = { ...mistake, table, heading: () => m.drill_alone({ chosen, other: trusted }) };
  return trap && trusted === timeTrustedBy(move) ? { ...alone, reason: () => trap(chosen), isTrap: true } : alone;
}

/** The game that a player has escaped by waiting. Null if the decision has no trap. */
export function playOutTrap(view: PlayerView, { move, trap }: Decision): PlayedOut | null {
  const trusted = timeTrustedBy(move);
  if (trap === undefined || trusted === null) return null;
  const defeat = defeatOf(view, trusted);
  if (defeat === null) return null;
  const { table, chosen } = defeat;
  const heading = (): string => m.drill_avoided({ chosen });
  return { table, heading, reason: () => trap(chosen), isMistake: false, isTrap: true };
}

/** The time that a move takes for chosen. */
function timeTrustedBy(command: PlayerCommand): string | null {
  return command.type === 'claim' || command.type === 'announce' || command.type === 'order' ? command.value : null;
}

/** A game in which nobody breaks a rule, and a time other than the `trusted` one is chosen. */
function defeatOf(view: PlayerView, trusted: string): { table: Table; chosen: string } | null {
  const found = search({ kind: 'claim', position: positionFromView(view), claim: { about: 'open', holds: false } });
  if (found?.outcome.kind !== 'counterexample') return null;
  const chosen = found.outcome.chosen?.value;
  if (chosen === undefined || chosen === trusted) return null;
  const table = found.table.filter(({ value }) => value !== null).map((row) => onlyAcceptances(row, trusted));
  return { table, chosen };
}

/** Leaves out the promises, which choose nothing, and outlines the acceptances of the `trusted` time. */
function onlyAcceptances(row: Row, trusted: string): Row {
  const cells = row.cells.map((cell): Cell => {
    const { general, state } = cell;
    if (state !== 'accepted') return { general, state: 'unasked' };
    return row.value === trusted ? { general, state, isCited: true } : cell;
  });
  return { ...row, cells };
}

/** A game in which this move gets a second time chosen. */
function splitBy(
  view: PlayerView,
  command: PlayerCommand,
): { table: Table; times: { chosen: string; other: string } } | null {
  const move = searchableMove(view, command);
  const found = move && search({ kind: 'unsafe', position: positionFromView(view), move });
  if (found?.outcome.kind !== 'two-times') return null;
  return { table: found.table, times: { chosen: found.outcome.first.value, other: found.outcome.second.value } };
}

/** The search knows only replies, and proposals that go to every general. */
function searchableMove({ received, notebook }: PlayerView, command: PlayerCommand): Move | null {
  if (command.type === 'accept') {
    const isToAll = GENERALS.every((general) => command.to.includes(general));
    return isToAll ? { type: 'propose', n: command.n, value: command.value } : null;
  }
  if (command.type !== 'answer' || command.reply === null) return null;
  const request = received.get(command.re)?.letter;
  if (request === undefined || !isRequest(request)) return null;
  const reply = toReply(command.reply, request, 'answer');
  return { type: 'answer', request, reply, notebook: applyNotebookChange(notebook, command.entry) };
}

/** A drill has so few rounds that its search needs no pauses. */
function search(answer: Exclude<WrongAnswer, { kind: 'needless' }>): Consequence | null {
  const steps = consequenceOf(answer);
  let step = steps.next();
  while (!step.done) step = steps.next();
  return step.value;
}
