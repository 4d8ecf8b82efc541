/** Texts for a room's card. */
import type { Named } from '../../../shared/game/protocol-id.ts';
import { classPart } from '../../class/load-parts.ts';
import type { Task } from '../../class/protocol-parts.ts';
import { m } from '../../i18n/generated/messages.js';
import { listed } from '../../words/text.ts';
import type { RoomSummary, Slip } from './room-summary.ts';

export function outcomeWords(summary: RoomSummary | null): string {
  if (summary === null) return m.board_entering();
  if (summary.phase === 'lobby') return m.board_lobby();
  const part = classPart(summary, 'dashboard');
  return summary.outcome === null || part === undefined ? m.board_playing() : part.rooms.outcomeWords(summary);
}

/** The most important detail to show beside the outcome. */
export function lineWords(summary: RoomSummary, armies: number, now: number): string {
  return summary.outcome === null ? '' : (classPart(summary, 'dashboard')?.rooms.lineWords(summary, armies, now) ?? '');
}

/** A short label and a sentence for a task that has been left undone. */
export function undoneWords(task: Pick<Task, 'todo'> & Named): readonly [label: string, sentence: string] {
  const [label, sentence] = classPart(task, 'dashboard')?.rooms.undone[task.todo] ?? [];
  return [label?.() ?? '', sentence?.() ?? ''];
}

export function slipWords(slips: readonly Slip[]): string {
  return listed(slips.map(({ rule, times }) => (times === 1 ? rule : m.board_slip_times({ rule, times }))));
}
