<script lang="ts">
  import { untrack } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { PlayerCommand } from '#shared/protocols/two-phase-commit/events.ts';
  import {
    kindsSentBy,
    REPLIES,
    writableStates,
    type NotebookState,
    type ReplyKind,
    type SentKind,
  } from '#shared/protocols/two-phase-commit/letters.ts';
  import type { PlayerView } from '#shared/protocols/two-phase-commit/view.ts';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import type { PlayerGame } from '#client/ui/board/player-game.ts';
  import FreeForm from '#client/game/seat/FreeForm.svelte';
  import type { MoveSubmitter } from '#client/game/seat/submission.svelte.ts';
  import Ticks from '#client/game/seat/Ticks.svelte';
  import { kindWords, stateWords } from '../words.ts';
  import { otherSeats } from './turn.ts';

  /** Any move that the protocol can express: any entry, any reply, and a letter to any of the seats. */
  let {
    play,
    submission,
  }: { play: PlayerGame<PlayerView, PlayerCommand>; submission: MoveSubmitter<PlayerView, PlayerCommand> } = $props();

  const cast = useCast();

  const letters = $derived([...play.view.received.values()].map(({ letter }) => letter));
  const kinds = $derived([
    ...kindsSentBy(play.seat).map((kind) => [kind, m.tpc_option_sends({ kind: kindWords(kind) })] as const),
    ['write', m.general_write()] as const,
    ...(letters.length > 0 ? [['answer', m.free_answer()] as const] : []),
  ]);

  interface Form {
    kind: SentKind | 'write' | 'answer';
    state: NotebookState;
    to: Seat[];
    re: string;
    reply: ReplyKind | null;
  }
  const form = $state(
    untrack((): Form => ({
      kind: 'write',
      state: play.view.notebook.state,
      to: [...otherSeats(play.view)],
      re: letters.at(-1)?.id ?? '',
      reply: null,
    })),
  );
  const replies = $derived(REPLIES[play.view.received.get(form.re)?.letter.kind ?? 'yes']);

  function submit(): void {
    const { kind, state, re, reply } = form;
    if (kind === 'write') submission.submit({ type: 'write', entry: { state } });
    else if (kind === 'answer')
      submission.submit({ type: 'answer', re, entry: { state }, reply: reply && { kind: reply } });
    else if (form.to.length === 0) submission.remind(m.free_nobody);
    else submission.submit({ type: 'send', kind, to: [...form.to] });
  }
</script>

<FreeForm {kinds} bind:kind={form.kind} {submission} onsubmit={submit}>
  {#if form.kind === 'answer'}
    <label>
      {m.free_letter()}
      <select class="select" bind:value={form.re} onchange={() => (form.reply = null)}>
        {#each letters as { id, from, kind } (id)}
          <option value={id}>{m.board_letter_from({ who: cast.label(from), letter: kindWords(kind) })}</option>
        {/each}
      </select>
    </label>
    <label>
      {m.desk_reply()}
      <select class="select" bind:value={form.reply}>
        {#each [null, ...replies] as kind (kind)}
          <option value={kind}>{kind === null ? m.stamp_silence() : kindWords(kind)}</option>
        {/each}
      </select>
    </label>
  {/if}
  {#if form.kind === 'answer' || form.kind === 'write'}
    <label>
      {m.general_notebook()}
      <select class="select" bind:value={form.state}>
        {#each writableStates(play.seat) as state (state)}<option value={state}>{stateWords(state)}</option>{/each}
      </select>
    </label>
  {:else}
    <Ticks legend={m.free_to()} options={otherSeats(play.view)} name={cast.label} bind:ticked={form.to} />
  {/if}
</FreeForm>
