/** Short labels for a seat's undone task. */
import { m } from '../../i18n/generated/messages.js';
import type { TaskKind } from '../../paxos/class/seat-task.ts';

export const UNDONE: Readonly<Record<TaskKind, () => string>> = {
  letter: m.people_short_letter,
  first: m.people_short_first,
  again: m.people_short_again,
  accept: m.people_short_accept,
  claim: m.people_short_claim,
  announce: m.people_short_announce,
  order: m.people_short_order,
  write: m.people_short_write,
  question: m.people_short_question,
};
