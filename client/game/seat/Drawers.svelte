<script lang="ts" module>
  import type { Snippet } from 'svelte';
  import type { IconName } from '../../ui/parts/drawings.ts';

  export interface Drawer {
    readonly name: string;
    readonly icon: IconName;
    readonly content: Snippet;
    /** Says why the drawer is worth opening now. If set, the drawer's button shows a dot. */
    readonly news?: string | undefined;
  }
</script>

<script lang="ts">
  import { m } from '#messages';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Icon from '../../ui/parts/Icon.svelte';

  /** Things that a player needs only sometimes, each one tap away. */
  interface Props {
    drawers: readonly Drawer[];
    /** The icon of the open drawer. */
    open: string | null;
    children: Snippet;
  }
  let { drawers, open = $bindable(), children }: Props = $props();

  const drawn = $derived(drawers.find(({ icon }) => icon === open));
</script>

<nav aria-label={m.table_drawers()}>
  {#each drawers as { name, icon, news } (icon)}
    <button class="bare-button muted small" type="button" title={news} onclick={() => (open = icon)}>
      <Icon name={icon} />{name}{#if news !== undefined}<i></i>{/if}
    </button>
  {/each}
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
    flex: 1 1 0;
    place-content: center;
    justify-items: center;
    min-height: var(--touch);
    padding: 0;
    line-height: 1.2;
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
