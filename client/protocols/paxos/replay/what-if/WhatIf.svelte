<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { GameEvent } from '#shared/protocols/paxos/play/events.ts';
  import type { SessionRecord } from '#shared/protocols/paxos/play/record.ts';
  import { boardAfter } from '#shared/protocols/paxos/replay/analysis-board.ts';
  import { m } from '#messages';
  import type { GameAnalysis } from '#client/replay/viewer/analysis.svelte.ts';
  import { sessionSeats, type FullSession } from '#client/replay/viewer/open-session.ts';
  import type { ReplayPosition } from '#client/replay/viewer/position.svelte.ts';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { ruleWords } from '#client/ui/words/by-id.ts';
  import { partiesTo } from '#client/ui/words/vanguard.ts';
  import { letterLabel } from '../../words/letters.ts';
  import words from '../../words/words.ts';
  import MoveForm from './MoveForm.svelte';
  import { rowInsteadOf, letterRows, seatRows, type WhatIfRow } from './rows.ts';

  /** What can happen at the playhead. The likely moves take one press, and a form writes any other. */
  let { analysis, position }: { analysis: GameAnalysis; position: ReplayPosition } = $props();

  const id = $props.id();
  const cast = useCast();
  const { game, head } = $derived(analysis);
  const record = $derived((game.session as FullSession).record as SessionRecord);
  const seats = $derived(sessionSeats(game.session).filter((seat) => !cast.offstage(game.setting).includes(seat)));

  // Building a board replays the whole game, so it waits for a drag to end.
  let rested = 0;
  const seq = $derived.by(() => (head.dragged ? rested : (rested = analysis.seq)));
  const board = $derived(boardAfter(record, seq));
  const letters = $derived(letterRows(board));
  /** The move on screen. The reader's own last move has Undo instead. */
  const event = $derived.by(() => {
    if (head.dragged || (game.isOpen && position.move === position.moves)) return undefined;
    const [first, second] = position.line?.events ?? [];
    if (second?.type === 'delivered') return undefined;
    return (first ?? record.events[position.seq - 1]) as GameEvent | undefined;
  });
  const instead = $derived(event && rowInsteadOf(record, event));

  let root = $state<HTMLElement>();

  // A button that was pressed goes away, and the row that takes its place gets the focus.
  $effect.pre(() => {
    void [board, analysis.seat];
    const box = untrack(() => root);
    if (box?.contains(document.activeElement) !== true) return;
    const rows = () => [...box.querySelectorAll('.row')];
    const nth = rows().findIndex((one) => one.contains(document.activeElement));
    void tick().then(() => {
      if (box.contains(document.activeElement)) return;
      (rows()[nth] ?? box).querySelector<HTMLElement>('select, button')?.focus({ preventScroll: true });
    });
  });
</script>

{#snippet row({ key, seat, letter, copies, choices }: WhatIfRow, after?: number)}
  {const label = $derived(`${id}-${encodeURIComponent(key)}`)}
  <div class={['row', { arrived: letter?.to === seat }]} role="group" aria-labelledby={label}>
    <Badge {seat} />
    <p class="breaks" id={label}>
      {#if letter === undefined}
        <b>{cast.sentence(cast.label(seat))}</b>
      {:else}
        <b>{letterLabel(letter)}{copies && copies > 1 ? ` ×${copies}` : ''}</b>
        <span class="muted">
          {letter.to === seat ? m.if_arrived({ who: cast.label(seat) }) : m.letter_way(partiesTo(letter, words, cast))}
        </span>
      {/if}
    </p>
    <div>
      {#each choices as { label, action, breaks } (label)}
        <button
          class={['button', { wrong: breaks }]}
          title={breaks ? m.if_breaks({ name: ruleWords(breaks) }) : undefined}
          onclick={() => void analysis.play(action, after)}
        >
          {#if breaks}<Icon name="warn" />{/if}{label}
        </button>
      {/each}
    </div>
  </div>
{/snippet}

<div class="moves" bind:this={root}>
  {#if analysis.seat !== null}
    {#key [board, analysis.seat]}<MoveForm {analysis} {board} seat={analysis.seat} />{/key}
  {:else}
    {#if event && instead}
      <h3>{m.if_instead({ move: position.move })}</h3>
      {@render row(instead, event.seq - 1)}
    {/if}
    <div class="spread">
      <h3>{m.if_letters()}</h3>
      {#if letters.filter(({ copies }) => !copies).length > 1}
        <button class="button plain" onclick={() => void analysis.play({ type: 'answer-all' })}>
          {m.if_answer_all()}
        </button>
      {/if}
      {#if board.state.messengers.size > 1}
        <button class="button plain" onclick={() => void analysis.play({ type: 'deliver-all' })}>
          {m.if_deliver_all()}
        </button>
      {/if}
    </div>
    {#each letters as one (one.key)}
      {@render row(one)}
    {:else}
      <p class="muted">{position.move === 0 ? m.if_first() : m.if_no_letters()}</p>
    {/each}
    <h3>{m.if_officers()}</h3>
    {#each seatRows(board, seats) as one (one.key)}{@render row(one)}{/each}
    <div class="spread">
      <h3>{m.if_other()}</h3>
      <div>
        {#each seats as seat (seat)}
          {const name = $derived(m.if_other_by({ who: cast.label(seat) }))}
          <button class="button plain square" aria-label={name} title={name} onclick={() => (analysis.seat = seat)}>
            <Badge {seat} />
          </button>
        {/each}
      </div>
    </div>
  {/if}
</div>

<style>
  .moves {
    padding: 0 var(--s-2);
    font-size: var(--text-1);
    line-height: 1.2;
  }
  h3 {
    padding: var(--s-1) 0;
    color: var(--ink-2);
    font: var(--text-2) / 1.3 var(--font-body);
  }
  .spread {
    min-height: var(--touch);
  }
  .row {
    display: grid;
    grid-template-columns: auto minmax(4rem, 1fr) auto;
    align-items: center;
    gap: var(--s-1);
    margin-bottom: 2px;
    padding: 2px;
    border-radius: var(--r-control);
  }
  .arrived {
    background: var(--sunk);
  }
  .row p {
    display: grid;
  }
  .row > div {
    display: flex;
    flex-wrap: wrap;
    justify-content: end;
    gap: 2px;
  }
  .moves :global(.badge) {
    width: 1.5rem;
    height: 1.5rem;
  }
  .button:not(.square) {
    gap: var(--s-1);
    padding: 0 var(--s-2);
  }
  .moves .row > div > :global(.button) {
    padding: 0 0.4rem;
  }
  .wrong {
    color: var(--violation);
  }
  .wrong :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
</style>
