<script lang="ts" generics="L extends Letter">
  import type { Letter } from '#shared/engine/game/message-log.ts';
  import { m } from '#messages';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { listed } from '../../ui/words/text.ts';
  import type { Slip } from './correspondence.ts';

  /**
   * A seat's letters down the page, between its own edge and the valley. One that arrived is paper, on an arrow from its
   * sender. One that was sent is only an outline, and its arrow fades into the fog.
   */
  interface Props {
    slips: readonly Slip<L>[];
    /** Returns the action that brings a letter back to the desk, if it can be answered. */
    opener?: (letter: L) => (() => void) | undefined;
  }
  let { slips, opener }: Props = $props();

  const cast = useCast();

  /** Keeps the newest letter in sight, unless the player has scrolled back. An observer forces no layout. */
  function followNewest(list: HTMLElement): () => void {
    const scroller = list.parentElement as HTMLElement;
    let before = 0;
    const observer = new ResizeObserver(() => {
      if (scroller.scrollTop + scroller.clientHeight >= before - 1) scroller.scrollTop = scroller.scrollHeight;
      before = list.offsetHeight;
    });
    observer.observe(list);
    return () => observer.disconnect();
  }
</script>

{#snippet writing({ title, detail, others, stranger, arrivals }: Slip<L>)}
  {const who = $derived(stranger ?? listed(others.map(cast.label)))}
  <span class="writing">
    <b>{title}</b>
    {#if detail}<span>{detail}</span>{/if}
    <span class="hidden">{arrivals === 0 ? m.history_to({ who }) : m.history_from({ who, count: arrivals })}</span>
  </span>
  {#if arrivals > 1}<b aria-hidden="true">×{arrivals}</b>{/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls) -->
<div class="correspondence" role="group" aria-label={m.table_letters()} tabindex="0">
  {#if slips.length === 0}<p class="small muted">{m.history_none()}</p>{/if}
  <ul {@attach followNewest}>
    {#each slips as slip (slip.letter.id)}
      {const { letter, others, stranger, arrivals } = $derived(slip)}
      {const open = $derived(arrivals > 0 ? opener?.(letter) : undefined)}
      {const name = $derived(stranger ?? (others.length === 1 ? others.map(cast.label)[0] : null))}
      <li class={[arrivals > 0 ? 'received' : 'sent', { copied: arrivals > 1 }]}>
        {#if open}
          <button class="sheet" type="button" title={m.history_answer()} onclick={open}>
            {@render writing(slip)}<Icon name="write" /><span class="hidden">{m.history_answer()}</span>
          </button>
        {:else}
          <p class="sheet">{@render writing(slip)}</p>
        {/if}
        <i class="arrow"></i>
        <div class="others" aria-hidden="true" data-cuts>
          {#if stranger === undefined}
            {#each others as seat (seat)}<Badge {seat} size="1.375rem" />{/each}
          {:else}
            <Icon name="moon" />
          {/if}
          {#if name}<bdi class={{ 'one-line': stranger === undefined }}>{name}</bdi>{/if}
        </div>
      </li>
    {/each}
  </ul>
</div>

<style>
  .correspondence {
    --far: 5rem;
    height: 100%;
    overflow-y: auto;
    outline-offset: -3px;
    scrollbar-width: thin;
  }
  .correspondence:has(li) {
    background: linear-gradient(var(--valley), var(--valley)) right / var(--far) 100% no-repeat local;
  }
  .muted {
    padding: var(--s-3);
  }
  ul {
    padding-block: var(--s-2);
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(1.5rem, 1fr) var(--far);
    align-items: center;
    padding: var(--s-1) 0 var(--s-1) var(--s-3);
  }
  .sheet {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    min-height: 2.25rem;
    padding: 2px var(--s-2);
    border: 1px solid var(--line);
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: var(--lift-1);
    color: var(--ink);
    font-size: var(--text-2);
    text-align: start;
  }
  button.sheet {
    min-height: var(--touch);
    cursor: pointer;
  }
  button:hover {
    border-color: var(--action);
  }
  button > :global(.icon) {
    width: 1rem;
    height: 1rem;
    color: var(--ink-3);
  }
  .writing {
    position: relative;
    display: grid;
    min-width: 4.5rem;
    line-height: 1.15;
  }
  b {
    font-family: var(--font-display);
  }
  /* A copy lies under its original. */
  .copied .sheet {
    box-shadow:
      3px 3px 0 -1px var(--slip),
      3px 3px 0 0 var(--line);
  }
  .sent {
    padding-left: var(--s-5);
  }
  .sent .sheet {
    border-style: dashed;
    background: none;
    box-shadow: none;
    color: var(--ink-2);
  }
  .arrow {
    position: relative;
    margin-inline: var(--s-1) 0;
    border-top: 2px solid;
  }
  .arrow::after {
    content: '';
    position: absolute;
    top: -5px;
    left: 0;
    width: 8px;
    height: 8px;
    border: solid;
    border-width: 2px 0 0 2px;
    transform: rotate(-45deg);
  }
  .sent .arrow {
    margin-inline: 0 var(--s-1);
    border-top-style: dotted;
    color: var(--line);
  }
  .sent .arrow::after {
    right: 0;
    left: auto;
    transform: rotate(135deg);
  }
  .others {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: 1px;
    padding-inline: 2px;
    color: var(--on-valley);
    font-size: var(--text-1);
    line-height: 1.15;
  }
  bdi {
    flex-basis: 100%;
    text-align: center;
  }
</style>
