/** Prompts and help texts for decisions that a player makes alone. Each call reads the current language. */
import type { PlayerCommand } from '#shared/protocols/paxos/play/commands.ts';
import type { PlayerView } from '#shared/protocols/paxos/play/view.ts';
import type { DecisionAct } from '#shared/protocols/paxos/lessons/lesson.ts';
import { isOwnNumber } from '#shared/protocols/paxos/own-numbers.ts';
import { m } from '#messages';
import { messageFor } from '#client/ui/words/by-id.ts';

export function decisionWords({ act, n }: { readonly act: DecisionAct; readonly n: number }): string {
  return messageFor(`decide_${act}`, { n });
}

export function helpWords(act: DecisionAct): readonly string[] {
  return [messageFor(`help_${act}_look`), messageFor(`help_${act}_rule`)];
}

/** Explains from the player's letters why a decision was right. Empty for an action that is not a decision. */
export function whyRightWords(command: PlayerCommand, view: PlayerView): string {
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
