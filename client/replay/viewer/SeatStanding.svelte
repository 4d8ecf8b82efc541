<script lang="ts">
  import { m } from '#messages';
  import type { SeatCard } from './replay-part.ts';

  /** A seat's state, shown under its name on a board without fog. At dawn, the army's `order` replaces the note. */
  interface Props {
    standing: SeatCard | null | undefined;
    order?: string | undefined;
    /** Shows only the note. */
    brief?: boolean;
  }
  let { standing, order, brief = false }: Props = $props();

  const { title = '', label, detail = '', look, note } = $derived<Partial<SeatCard>>(standing ?? {});
</script>

{#if !brief && (title !== '' || detail !== '')}
  <p class={['page', look]}>
    <span>{title}</span>
    {#if detail !== ''}
      <span>
        {#if label}<small>{label}</small>{/if} <b>{detail}</b>
      </span>
    {/if}
    {#if look === 'chosen' || look === 'conflict'}<span class="hidden">{m.replay_chosen()}</span>{/if}
  </p>
{/if}
<p class={['note', order === undefined ? note?.look : 'bold']}>{order ?? note?.words}</p>

<style>
  p {
    font-size: var(--text-1);
    line-height: 1.2;
    text-align: center;
  }
  .page {
    display: grid;
    place-content: center;
    gap: 2px;
    min-height: 2.5rem;
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--notebook);
  }
  .page b {
    display: inline-block;
    padding: 0 2px;
    border-radius: var(--r-paper);
  }
  small {
    font-size: inherit;
  }
  /* “accepted #1 06:00” has to fit a third of a phone's width. Less than that leaves no room for the label. */
  :global(.narrow) :is(small, small + b) {
    font-size: 0.85em;
    letter-spacing: -0.03em;
    word-spacing: 0.2em;
  }
  :global(.crowded) small {
    display: none;
  }
  .blank {
    border-style: dashed;
    background: none;
    color: var(--ink-2);
  }
  .chosen b {
    background: var(--chosen-soft);
    box-shadow: 0 0 0 2px var(--chosen);
  }
  .conflict b {
    background: var(--violation-soft);
    outline: 2px dashed var(--violation);
  }
  /* Reserve the note's line, so that the valley doesn't change its height from step to step. */
  .note {
    min-height: 1.2em;
  }
  .known {
    color: var(--known);
    font-weight: 700;
  }
  .fault {
    color: var(--violation);
    font-weight: 700;
  }
</style>
