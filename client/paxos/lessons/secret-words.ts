/**
 * The text of a saboteur's secret task. It names the exact action, as far as the player can see what it contradicts.
 */
import type { PlayerView } from '../../../shared/paxos/play/view.ts';
import type { RuleId } from '../../../shared/paxos/rules.ts';
import { m } from '../../i18n/generated/messages.js';
import type { Cast } from '../../words/protocol-words.ts';
import { ruleWords } from '../../words/by-id.ts';

export function secretWords(rule: RuleId, view: PlayerView, { label }: Cast): string {
  const { wish } = view.header;
  if (wish === null || (rule !== 'O3' && rule !== 'O4')) {
    return m.lesson_secret_order({ name: ruleWords(rule) });
  }
  const reports = [...view.received.values()].flatMap(({ letter }) =>
    letter.kind === 'promise' && letter.n === view.proposer.highest && letter.accepted !== null
      ? [{ who: label(letter.from), ...letter.accepted }]
      : [],
  );
  const [highest] = reports.sort((one, other) => other.n - one.n);
  return highest === undefined || highest.value === wish
    ? m.lesson_secret_wish({ value: wish })
    : m.lesson_secret_send({ value: wish, who: highest.who, other: highest.value });
}
