/** What the table says to a player. Each call reads the current language, so callers redraw. */
import { isAcceptor, type Seat } from '../../../shared/game/seats.ts';
import type { PlayerCommand } from '../../../shared/two-phase-commit/events.ts';
import type { Letter, ReplyKind } from '../../../shared/two-phase-commit/letters.ts';
import type { PlayerView } from '../../../shared/two-phase-commit/view.ts';
import { m } from '../../i18n/generated/messages.js';
import { listed } from '../../words/text.ts';
import { cast } from '../parts.ts';
import { stateWords } from '../words.ts';
import { isSending, silent, type Option, type Task } from './turn.ts';

const list = (seats: readonly Seat[]): string => listed(seats.map((seat) => cast.label(seat)));

export function answerPrompt({ header, duty }: PlayerView, { kind }: Letter): string {
  if (kind === 'ask') return m.tpc_prompt_asked();
  if (kind !== 'prepare') return m.tpc_prompt_obey();
  if (duty.promised || duty.decision !== null) return m.tpc_prompt_vote_again();
  return header.ready === false ? m.tpc_prompt_vote_unready() : m.tpc_prompt_vote_ready();
}

export function movePrompt(view: PlayerView, task: Task | null): string {
  switch (task) {
    case 'prepare':
      return m.tpc_prompt_prepare();
    case 'decide':
      return m.tpc_prompt_decide();
    case 'tell':
      return view.duty.decision === null ? m.tpc_prompt_decide() : m.tpc_prompt_tell();
    case 'obey':
      return m.tpc_prompt_obey();
    case 'time-out':
      return m.tpc_prompt_time_out();
    case 'wait':
      return m.tpc_prompt_wait();
    case null:
      return m.table_what_now();
  }
}

export function waitPrompt({ seat, duty, sent }: PlayerView): string {
  if (!isAcceptor(seat)) {
    if (duty.decision !== null) return m.tpc_waiting_told();
    return sent.length === 0 ? m.tpc_waiting() : m.tpc_waiting_votes();
  }
  if (duty.decision !== null) return duty.decision === 'commit' ? m.tpc_waiting_attacks() : m.tpc_waiting_home();
  return duty.promised ? m.tpc_waiting_doubt() : m.tpc_waiting_prepare();
}

/** What a waiting player knows, and what they can't know. */
export function knowledgeWords(view: PlayerView): { readonly known: string; readonly unknown: string } {
  const { seat, duty, sent } = view;
  if (isAcceptor(seat)) {
    const isInDoubt = duty.promised && duty.decision === null;
    return isInDoubt
      ? { known: m.tpc_known_promised(), unknown: m.tpc_unknown_decision() }
      : { known: '', unknown: '' };
  }
  if (duty.decision !== null) return { known: '', unknown: m.tpc_unknown_told() };
  const unheard = sent.length === 0 ? [] : silent(view);
  return { known: '', unknown: unheard.length === 0 ? '' : m.tpc_unknown_votes({ who: list(unheard) }) };
}

/** Whether the option only keeps the notebook as it is. That is how a general tells a scene that they will wait. */
export const isWaiting = ({ notebook }: PlayerView, option: Option): boolean =>
  option === 'prepared' && notebook.state === option;

/** An option's name, and what it does. */
export function optionWords(view: PlayerView, option: Option): { readonly words: string; readonly hint: string } {
  if (isSending(option)) {
    const hint = m.tpc_option_sends({ kind: option });
    if (option === 'ask') return { words: m.tpc_option_ask(), hint };
    if (option === 'prepare') return { words: m.tpc_option_prepare(), hint };
    return { words: option === 'commit' ? m.tpc_option_tell_commit() : m.tpc_option_tell_abort(), hint };
  }
  const hint = (isWaiting(view, option) ? m.tpc_option_stays : m.tpc_option_writes)({ state: stateWords(option) });
  const isGeneral = isAcceptor(view.seat);
  if (option === 'committed') return { words: isGeneral ? m.tpc_option_attack() : m.tpc_option_commit(), hint };
  if (option === 'aborted') return { words: isGeneral ? m.tpc_option_go_home() : m.tpc_option_abort(), hint };
  return { words: option === 'prepared' ? m.tpc_option_wait() : m.tpc_option_erase(), hint };
}

export function replyHint(kind: ReplyKind): string {
  return {
    yes: m.tpc_hint_yes,
    no: m.tpc_hint_no,
    commit: m.tpc_hint_commit,
    abort: m.tpc_hint_abort,
    unsure: m.tpc_hint_unsure,
  }[kind]();
}

export function timeOutWords(option: Option): string {
  if (option === 'aborted') return m.tpc_time_out_abort();
  return option === 'ask' ? m.tpc_option_ask() : m.tpc_time_out_prepare();
}

/** Tells screen readers what a move did. */
export function doneWords(command: PlayerCommand): string {
  if (command.type === 'send') return m.general_sealed({ reply: command.kind });
  return command.type === 'answer' && command.reply !== null
    ? m.general_sealed({ reply: command.reply.kind })
    : m.general_written();
}
