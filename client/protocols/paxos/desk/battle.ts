/** What the desk says about the stakes of a battle, from the player's own view. Each call reads the current language. */
import { isMistake } from '../../../../shared/engine/game/verdict.ts';
import { samePair, type Request } from '../../../../shared/protocols/paxos/letters.ts';
import type { PlayerCommand } from '../../../../shared/protocols/paxos/play/commands.ts';
import type { PlayerHeader } from '../../../../shared/protocols/paxos/play/header.ts';
import { hintsOn } from '../../../../shared/protocols/paxos/play/help.ts';
import { patienceInBattle } from '../../../../shared/protocols/paxos/play/patience.ts';
import type { PlayerView } from '../../../../shared/protocols/paxos/play/view.ts';
import type { RuleId } from '../../../../shared/protocols/paxos/rules.ts';
import type { Hint } from '../../../game/seat/submission.svelte.ts';
import { m } from '../../../platform/i18n/generated/messages.js';
import { ruleWords } from '../../../ui/words/by-id.ts';
import type { Cast } from '../../../ui/words/protocol-words.ts';

/** The story's scenes have `battle` too, but are led like lessons. */
export const isBattle = ({ battle, story }: PlayerHeader): boolean => battle === true && story === undefined;

/** The game time at which an officer is advised to ask again, unless a letter comes first. */
export const retryAt = (view: PlayerView, company: boolean): number =>
  view.lastSentAt + patienceInBattle(view, company);

/** Sets the letter against the notebook, or says what a general is waiting for. Null if the usual prompt will do. */
export function generalPrompt({ notebook, order }: PlayerView, letter: Request | null): string | null {
  const { promised, accepted } = notebook;
  if (promised === 0) return null;
  if (letter?.kind === 'prepare') return m.desk_weigh_prepare({ promised, n: letter.n });
  if (letter?.kind === 'accept') return m.desk_weigh_accept({ promised, n: letter.n, value: letter.value });
  if (order !== undefined) return null;
  return accepted?.n === promised ? m.desk_await_announcement() : m.desk_await_proposal();
}

/** How to answer a letter. It reads the same whether or not this one should be refused. */
export function answerWords({ header, notebook }: PlayerView, letter: Request, isWritten: boolean): string {
  const { promised, accepted } = notebook;
  const isCoached = header.level !== 'exam';
  if (isWritten)
    return isCoached && letter.kind === 'prepare' && accepted !== null ? m.desk_how_report() : m.desk_how_reply();
  return promised === 0 ? m.desk_how_agree({ n: letter.n }) : m.desk_how_decide();
}

/**
 * What a general's last reply protected. Empty after a mistake. `isBusy`: the next letter is open, so only a refusal
 * or a report is worth a line.
 */
export function protectedWords(
  { sent, acceptor, notebook, received }: PlayerView,
  { label }: Cast,
  isBusy: boolean,
): string {
  const reply = sent.at(-1);
  if (reply === undefined || !('re' in reply)) return '';
  const { promised, accepted } = acceptor;
  if (notebook.promised !== promised || !samePair(notebook.accepted, accepted)) return '';
  const { n } = reply;
  if (reply.kind === 'reject') {
    if (n >= promised) return '';
    const request = received.get(reply.re)?.letter;
    return request?.kind === 'accept' && request.value !== accepted?.value
      ? m.desk_kept_out({ promised, value: request.value })
      : m.desk_kept_word({ promised });
  }
  if (n < promised) return '';
  if (reply.kind === 'accepted') return isBusy ? '' : m.desk_kept_vote({ value: reply.value });
  if (!samePair(reply.accepted, accepted)) return '';
  const who = label(reply.to);
  if (accepted !== null) return m.desk_kept_report({ who, value: accepted.value });
  return isBusy ? '' : m.desk_kept_promise({ who, n });
}

/** Short reasons for the rules that a battle tempts players to break. */
const REASONS: Partial<Record<RuleId, () => string>> = {
  G3: m.desk_reason_promise,
  G4: m.desk_reason_report,
  O1: m.desk_reason_majority,
  O2: m.desk_reason_stale,
  O3: m.desk_reason_adopt,
};

function reasonFor(rule: RuleId, { proposer }: PlayerView, command: PlayerCommand): string {
  if (rule === 'O4' && command.type === 'accept') {
    const reports = [...(proposer.promises.get(command.n)?.values() ?? [])].filter((report) => report !== null);
    reports.sort((a, b) => b.n - a.n);
    const [highest, taken] = [reports[0], reports.find(({ value }) => value === command.value)];
    if (highest && taken)
      return m.desk_reason_highest({ n: highest.n, value: highest.value, lower: taken.n, taken: taken.value });
  }
  return REASONS[rule]?.() ?? ruleWords(rule, 'why');
}

/** The referee's hints. No lesson comes before a battle, so its warnings also say why the rule exists. */
export function explainedHints(view: PlayerView, command: PlayerCommand): readonly Hint[] {
  return hintsOn(view, command).map((hint) =>
    isBattle(view.header) && isMistake(hint) ? { ...hint, reason: () => reasonFor(hint.rule, view, command) } : hint,
  );
}
