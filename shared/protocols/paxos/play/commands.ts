import type { ReplyDraft } from '../answer.ts';
import { pairOf } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { Acceptor, Seat } from '#shared/engine/game/seats.ts';
import type { EngineCommand } from '#shared/engine/game/commands.ts';

/** A general's change to the notebook. A missing field stays as it is; `accepted: null` erases the pair. */
export type NotebookChange = Partial<Notebook>;

/** The notebook after an entry. Fields are copied by name, so that a command's extra fields never reach the log. */
export function applyNotebookChange(before: Notebook, { promised, accepted }: NotebookChange): Notebook {
  return {
    promised: promised ?? before.promised,
    accepted: accepted === undefined ? before.accepted : pairOf(accepted),
  };
}

export type PlayerCommand =
  | { readonly type: 'prepare'; readonly to: readonly Acceptor[]; readonly n: number }
  | { readonly type: 'accept'; readonly to: readonly Acceptor[]; readonly n: number; readonly value: string }
  | { readonly type: 'answer'; readonly re: string; readonly entry: NotebookChange; readonly reply: ReplyDraft | null }
  | { readonly type: 'write'; readonly entry: NotebookChange }
  | { readonly type: 'claim'; readonly n: number; readonly value: string; readonly evidence: readonly string[] }
  | { readonly type: 'announce'; readonly to: readonly Seat[]; readonly value: string }
  | { readonly type: 'order'; readonly value: string | null };

export type Command = PlayerCommand | EngineCommand;
