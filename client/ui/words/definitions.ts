/** The glossary's definitions, which lessons cite. Each call reads the current language. */
import type { Definition } from '../../../shared/learning/lessons/lesson.ts';
import { m } from '../../platform/i18n/generated/messages.js';

const WORDS: Readonly<Record<Definition, readonly [name: () => string, means: () => string]>> = {
  quorum: [m.def_quorum, m.def_quorum_means],
  chosen: [m.def_chosen, m.def_chosen_means],
  agreement: [m.def_agreement, m.def_agreement_means],
  evidence: [m.def_evidence, m.def_evidence_means],
  knows: [m.def_knows, m.def_knows_means],
  told: [m.def_told, m.def_told_means],
  duty: [m.def_duty, m.def_duty_means],
  battle: [m.def_battle, m.def_battle_means],
  blame: [m.def_blame, m.def_blame_means],
  choosable: [m.def_choosable, m.def_choosable_means],
  coordinator: [m.glossary_coordinator, m.glossary_coordinator_means],
  participant: [m.glossary_participant, m.glossary_participant_means],
  'in-doubt': [m.glossary_in_doubt, m.glossary_in_doubt_means],
  blocking: [m.glossary_blocking, m.glossary_blocking_means],
};

export function isDefinition(cites: string): cites is Definition {
  return Object.hasOwn(WORDS, cites);
}

export function definitionName(definition: Definition): string {
  return WORDS[definition][0]();
}

export function definitionWords(definition: Definition): string {
  return WORDS[definition][1]();
}
