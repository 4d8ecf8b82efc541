import { pairOf } from '../letters.ts';
import type { Notebook } from '../notebook.ts';
import type { NotebookChange } from './commands.ts';

/** The notebook after an entry. Fields are copied by name, so that a command's extra fields never reach the log. */
export function enter(before: Notebook, { promised, accepted }: NotebookChange): Notebook {
  return {
    promised: promised ?? before.promised,
    accepted: accepted === undefined ? before.accepted : pairOf(accepted),
  };
}
