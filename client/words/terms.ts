/** The textbook's words that stand beside the story's in labels. */
import { m } from '../i18n/generated/messages.js';
import { terms } from '../i18n/terms.svelte.ts';

const WORDS = {
  acceptor: m.terms_acceptor,
  proposer: m.terms_proposer,
  coordinator: m.terms_coordinator,
  participant: m.terms_participant,
  learner: m.terms_learner,
  adversary: m.terms_adversary,
  network: m.terms_network,
  message: m.terms_message,
  storage: m.terms_storage,
  ballot: m.terms_ballot,
  value: m.terms_value,
  quorum: m.terms_quorum,
};
/** A letter's phase is worth showing in either vocabulary. */
const PHASES = {
  prepare: m.terms_phase_prepare,
  promise: m.terms_phase_promise,
  accept: m.terms_phase_accept,
  accepted: m.terms_phase_accepted,
};

export type TermId = keyof typeof WORDS | keyof typeof PHASES;

const isPhase = (id: TermId): id is keyof typeof PHASES => id in PHASES;

/** Empty if the label already uses the textbook's word. */
export function termWords(id: TermId): string {
  if (isPhase(id)) return PHASES[id]();
  return terms.textbook ? '' : WORDS[id]();
}
