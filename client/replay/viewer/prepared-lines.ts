import type { RecordEvent } from '../../../shared/engine/game/record.ts';

/** The protocol's events of a line that branches off after the event `after`, or the seq of a mistake to correct. */
export type PreparedLine =
  | { readonly after: number; readonly events: readonly RecordEvent[] }
  | { readonly corrects: number };

/** By the game's id: a line that its dawn told of, and that its replay is about to open on. */
export const linesToOpen = new Map<string, PreparedLine>();
