<script lang="ts" module>
  import type { Snippet } from 'svelte';
  import type { IconName } from '../../ui/parts/drawings.ts';

  export interface Drawer {
    readonly name: string;
    readonly icon: IconName;
    readonly content: Snippet;
    /** Says why the drawer is worth opening now. It gets a dot. */
    readonly news?: string | undefined;
    /** No lesson teaches it. */
    readonly isAdvanced?: boolean;
    /** It is listed only after a tap on More. */
    readonly isFolded?: boolean;
  }
</script>

<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Icon from '../../ui/parts/Icon.svelte';

  /** Things that a player needs only sometimes, each one tap away. */
  interface Props {
    drawers: readonly Drawer[];
    /** The icon of the open drawer. */
    open: string | null;
    /** Switches between a simple desk and the full one. Null if the desk is always full. */
    more: { readonly expanded: boolean; readonly toggle: () => void } | null;
    /** Ends every drawer. */
    children: Snippet;
  }
  let { drawers, open = $bindable(), more, children }: Props = $props();

  let isUnfolded = $state(false);

  const listed = $derived(drawers.filter(({ isFolded }) => isUnfolded || !isFolded));
  const fold = $derived(
    drawers.some(({ isFolded }) => isFolded)
      ? { expanded: isUnfolded, toggle: () => (isUnfolded = !isUnfolded) }
      : more,
  );
  const drawn = $derived(drawers.find(({ icon }) => icon === open));
</script>

<nav aria-label={m.table_drawers()}>
  {#each listed as { name, icon, news } (icon)}
    <button class="bare-button" type="button" title={news} onclick={() => (open = icon)}>
      <Icon name={icon} />{name}{#if news !== undefined}<i></i>{/if}
    </button>
  {/each}
  {#if fold !== null}
    <button class="bare-button more" type="button" aria-expanded={fold.expanded} onclick={fold.toggle}>
      <Icon name={fold.expanded ? 'down' : 'up'} />{fold.expanded ? m.table_less() : m.table_more()}
    </button>
  {/if}
</nav>
{#if drawn}
  <Dialog title={drawn.name} onclose={() => (open = null)} low>
    {@render drawn.content()}
    {@render children()}
  </Dialog>
{/if}

<style>
  nav {
    display: flex;
    border-top: 1px solid var(--edge);
    background: var(--sunk);
  }
  button {
    position: relative;
    display: grid;
    flex: 1 1 auto;
    place-content: center;
    justify-items: center;
    min-height: var(--touch);
    padding: 0;
    color: var(--ink-2);
    font-size: var(--text-1);
    line-height: 1.2;
  }
  /* It stays in its corner, however many drawers there are. */
  .more {
    flex: 0 0 3.5rem;
    margin-left: auto;
  }
  button:focus-visible {
    outline-offset: -3px;
  }
  i {
    position: absolute;
    top: var(--s-1);
    left: calc(50% + 0.75rem);
    border: 0.25rem solid var(--army-3);
    border-radius: 50%;
  }
</style>
