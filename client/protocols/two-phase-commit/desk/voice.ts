/** What the desk says to a player. Each call reads the current language, so callers redraw. */
import { isAcceptor } from '#shared/engine/game/seats.ts';
import type { Letter, NotebookState, SentKind } from '#shared/protocols/two-phase-commit/letters.ts';
import { isInDoubt } from '#shared/protocols/two-phase-commit/rules.ts';
import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
import { m } from '#messages';
import { messageFor } from '#client/ui/words/by-id.ts';
import type { Cast } from '#client/ui/words/protocol-words.ts';
import { listed } from '#client/ui/words/text.ts';
import { generalsYetToVote, type DeskTask } from './turn.ts';

export function answerPrompt({ header, duty }: PlayerView, { kind }: Letter): string {
  if (kind === 'ask') return m.tpc_prompt_asked();
  if (kind !== 'prepare') return m.tpc_prompt_obey();
  if (duty.promised || duty.decision !== null) return m.tpc_prompt_vote_again();
  return header.ready === false ? m.tpc_prompt_vote_unready() : m.tpc_prompt_vote_ready();
}

export function movePrompt({ duty }: PlayerView, task: DeskTask): string {
  return task === 'tell' && duty.decision === null ? m.tpc_prompt_decide() : messageFor(`tpc_prompt_${task}`);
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
export function knowledgeWords(
  view: PlayerView,
  { label }: Cast,
): readonly (readonly [heading: string, text: string])[] {
  const { seat, duty, sent } = view;
  const unknown = (text: string) => [m.wait_unknown(), text] as const;
  if (isAcceptor(seat))
    return isInDoubt(duty) ? [[m.wait_known(), m.tpc_known_promised()], unknown(m.tpc_unknown_decision())] : [];
  if (duty.decision !== null) return [unknown(m.tpc_unknown_told())];
  const unheard = sent.length === 0 ? [] : generalsYetToVote(view);
  return unheard.length === 0 ? [] : [unknown(m.tpc_unknown_votes({ who: listed(unheard.map(label)) }))];
}

export function entryWords({ seat, notebook }: PlayerView, state: NotebookState): string {
  if (state === 'prepared') return notebook.state === state ? m.tpc_option_wait() : '';
  if (!isAcceptor(seat)) return '';
  return state === 'committed' ? m.tpc_hint_commit() : m.tpc_hint_abort();
}

export function sendWords(kind: SentKind): string {
  return {
    ask: m.tpc_option_ask,
    prepare: m.tpc_option_prepare,
    commit: m.tpc_option_tell_commit,
    abort: m.tpc_option_tell_abort,
  }[kind]();
}
