/** Two-phase commit's short texts. Each call reads the current language, so callers redraw. */
import type { LetterKind, Notebook, NotebookState } from '#shared/protocols/two-phase-commit/letters.ts';
import type { Outcome } from '#shared/protocols/two-phase-commit/referee.ts';
import { messageFor } from '../../ui/words/by-id.ts';
import { defineWords } from '../../ui/words/protocol-words.ts';
import { cast } from './cast.ts';

/** A letter's text. In two-phase commit, a letter carries nothing but its kind. */
export const kindWords = (kind: string): string => messageFor(`tpc_kind_${kind as LetterKind}`);

export const meansWords = (kind: LetterKind): string => messageFor(`tpc_means_${kind}`);

/** A kind of letter's meaning in two or three words, for a card or a stamp. */
export const kindHintWords = (kind: LetterKind): string => messageFor(`tpc_hint_${kind}`);

export const stateWords = (state: NotebookState): string => messageFor(`tpc_state_${state}`);

export const commitOutcomeWords = (outcome: Outcome): string => messageFor(`tpc_outcome_${outcome}`);

export default defineWords({
  cast,
  letter: ({ kind }) => kindWords(kind),
  kind: ({ kind }) => kindWords(kind),
  face: ({ kind }) => ({ title: kindWords(kind), detail: kindHintWords(kind as LetterKind) }),
  notebook: (notebook) => stateWords((notebook as Notebook).state),
});
