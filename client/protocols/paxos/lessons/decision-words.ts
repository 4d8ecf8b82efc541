/** Prompts and help texts for decisions that a player makes alone. Each call reads the current language. */
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import type { DecisionAct } from '../../../../shared/protocols/paxos/lessons/lesson.ts';
import { isOwnNumber } from '../../../../shared/protocols/paxos/own-numbers.ts';
import { m } from '../../../platform/i18n/generated/messages.js';

export function decisionWords({ act, n }: { readonly act: DecisionAct; readonly n: number }): string {
  switch (act) {
    case 'prepare':
      return m.decide_prepare();
    case 'accept':
      return m.decide_accept({ n });
    case 'claim':
      return m.decide_claim();
    case 'answer-prepare':
      return m.decide_answer_prepare({ n });
    case 'answer-accept':
      return m.decide_answer_accept({ n });
  }
}

/** Where to look, then the rule. */
export function helpWords(act: DecisionAct): readonly string[] {
  switch (act) {
    case 'prepare':
      return [m.help_prepare_look(), m.help_prepare_rule()];
    case 'accept':
      return [m.help_accept_look(), m.help_accept_rule()];
    case 'claim':
      return [m.help_claim_look(), m.help_claim_rule()];
    case 'answer-prepare':
      return [m.help_answer_prepare_look(), m.help_answer_prepare_rule()];
    case 'answer-accept':
      return [m.help_answer_accept_look(), m.help_answer_accept_rule()];
  }
}

/** Explains from the player's letters why a decision was right. Empty for an action that is not a decision. */
export function rightWords(command: PlayerCommand, view: PlayerView): string {
  const { seat, header, proposer, received, highestSeen } = view;
  switch (command.type) {
    case 'prepare':
      return command.n > highestSeen && isOwnNumber(seat, header, command.n) ? m.right_prepare({ n: command.n }) : '';
    case 'accept': {
      const reports = [...(proposer.promises.get(command.n)?.values() ?? [])].filter((pair) => pair !== null);
      const [highest] = reports.sort((a, b) => b.n - a.n);
      if (highest === undefined) return m.right_accept_free();
      return highest.value === command.value ? m.right_accept(highest) : '';
    }
    case 'claim':
      return m.right_claim({ n: command.n, value: command.value });
    case 'answer': {
      const letter = received.get(command.re)?.letter;
      const n = letter !== undefined && 'n' in letter ? letter.n : 0;
      if (command.reply?.kind === 'promise' && command.reply.accepted !== null) return m.right_report();
      return command.reply?.kind === 'reject'
        ? m.right_reject({ n, promised: command.reply.promised })
        : m.right_promise({ n });
    }
    case 'announce':
    case 'order':
    case 'write':
      return '';
  }
}
