/** Two-phase commit's short texts. Each call reads the current language, so callers redraw. */
import type { LetterKind, Notebook, NotebookState } from '../../../shared/protocols/two-phase-commit/letters.ts';
import type { Outcome } from '../../../shared/protocols/two-phase-commit/referee.ts';
import { m } from '../../platform/i18n/generated/messages.js';
import { defineWords } from '../../ui/words/protocol-words.ts';
import { cast } from './cast.ts';

type Table<Key extends string> = Readonly<Record<Key, () => string>>;

const MEANINGS: Table<LetterKind> = {
  prepare: m.tpc_means_prepare,
  yes: m.tpc_means_yes,
  no: m.tpc_means_no,
  commit: m.tpc_means_commit,
  abort: m.tpc_means_abort,
  ask: m.tpc_means_ask,
  unsure: m.tpc_means_unsure,
};

const GLOSSES: Table<LetterKind> = {
  prepare: m.tpc_hint_prepare,
  yes: m.tpc_hint_yes,
  no: m.tpc_hint_no,
  commit: m.tpc_hint_commit,
  abort: m.tpc_hint_abort,
  ask: m.tpc_hint_ask,
  unsure: m.tpc_hint_unsure,
};

const STATES: Table<NotebookState> = {
  working: m.tpc_state_working,
  prepared: m.tpc_state_prepared,
  committed: m.tpc_state_committed,
  aborted: m.tpc_state_aborted,
};

const OUTCOMES: Table<Outcome> = {
  committed: m.tpc_outcome_committed,
  aborted: m.tpc_outcome_aborted,
  blocked: m.tpc_outcome_blocked,
  undecided: m.tpc_outcome_undecided,
  broken: m.tpc_outcome_broken,
};

/** A letter says only its kind, in every language. This is what the kind means. */
export const meansWords = (kind: LetterKind): string => MEANINGS[kind]();

/** The same in two or three words, for a card or a stamp. */
export const glossWords = (kind: LetterKind): string => GLOSSES[kind]();

export const stateWords = (state: NotebookState): string => STATES[state]();

export const outcomeWords = (outcome: Outcome): string => OUTCOMES[outcome]();

export default defineWords({
  cast,
  letter: ({ kind }) => kind,
  face: ({ kind }) => ({ title: kind, detail: glossWords(kind as LetterKind) }),
  notebook: (notebook) => stateWords((notebook as Notebook).state),
});
