<script lang="ts" module>
  export interface Line {
    readonly label: string;
    /** The current entry; empty if nothing is written. */
    readonly entry: string;
    /** The entry that it replaced. */
    readonly struck?: string | undefined;
  }
</script>

<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { m } from '#messages';
  import Term from '../parts/Term.svelte';

  /** A notebook on a desk. A changed entry is struck out, never removed. */
  interface Props {
    lines: readonly Line[];
    heading?: string | undefined;
    /** Its words are part of a button's name, where a group's label would replace them. */
    isInButton?: boolean;
    children?: Snippet;
  }
  let { lines, heading, isInButton = false, children }: Props = $props();

  const page = $derived(heading);
  /** The entries that were there when the page was opened. They don't get the writing animation. */
  const standing = $derived.by(() => {
    void page;
    return untrack(() => lines.map(({ entry }) => entry));
  });
</script>

<section {...!isInButton && { role: 'group', 'aria-label': m.general_notebook() }}>
  <p class="eyebrow" aria-hidden={!isInButton}>
    {heading ? m.notebook_page({ page: heading }) : m.general_notebook()}<Term of={m.terms_storage()} />
  </p>
  <dl hidden={lines.length === 0}>
    {#each lines as { label, entry, struck = '' }, i (label)}
      <div>
        <dt class="small muted">{label}</dt>
        <dd class="hand">
          {#if struck !== ''}
            <s class="struck small">
              <span class="hidden">{m.general_struck({ entry: struck })}</span><span aria-hidden="true">{struck}</span>
            </s>
          {/if}
          {#key entry}
            <span class={['entry', { fresh: entry !== standing[i] }]}>
              {#if entry === ''}
                <span class="hidden">{m.general_empty()}</span><span aria-hidden="true">–</span>
              {:else}
                {entry}
              {/if}
            </span>
          {/key}
        </dd>
      </div>
    {/each}
  </dl>
  {@render children?.()}
</section>

<style>
  section {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    min-width: 0;
    padding: calc(var(--s-1) + 0.5 * var(--grow)) calc(var(--s-2) + 0.75 * var(--grow))
      calc(var(--s-2) + 0.25 * var(--grow));
    border-left: 4px double var(--ruling);
    border-radius: var(--r-paper);
    background: var(--notebook);
    box-shadow: var(--lift-1);
  }
  /* The rings of its binding, which have no width on a phone. */
  section::before {
    content: '';
    position: absolute;
    inset: var(--s-3) auto var(--s-2) calc(-2px - 0.6 * var(--grow));
    width: calc(1.2 * var(--grow));
    background: repeating-linear-gradient(var(--ink-3) 0 3px, transparent 3px 1.25rem);
  }
  /* Beside a letter on a phone, the title has no room for the textbook's term. */
  @media (max-width: 36rem), (max-height: 500px) {
    .eyebrow > :global(.term) {
      display: none;
    }
  }
  dl {
    flex: 1;
  }
  dl > div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s-1);
    padding-top: 2px;
    border-bottom: 1px solid var(--ruling);
  }
  dd {
    margin-left: auto;
    font-size: var(--text-3);
    line-height: 1.4;
    white-space: nowrap;
  }
  @media (min-width: 62rem) {
    dd {
      font-size: var(--text-5);
    }
  }
  .entry {
    display: inline-block;
  }
  .fresh {
    animation: write var(--t-move) var(--ease);
  }
  @keyframes write {
    from {
      opacity: 0.3;
      transform: scale(1.4);
    }
  }
</style>
