<script lang="ts">
  import type { Snippet } from 'svelte';
  import { pressedKey } from '#client/platform/browser/keyboard.ts';

  let { label, children }: { label: string; children: Snippet } = $props();

  let isOpen = $state(false);
  let menu = $state<HTMLElement>();

  function leave({ target }: Event): void {
    if (target instanceof Node && menu?.contains(target) === false) isOpen = false;
  }

  function press(event: KeyboardEvent): void {
    if (!isOpen || pressedKey(event) !== 'Escape') return;
    isOpen = false;
    menu?.querySelector('button')?.focus();
  }
</script>

<svelte:document onpointerdown={leave} onfocusin={leave} onkeydown={press} />

<div class="menu" bind:this={menu}>
  <button
    class="button square"
    aria-label={label}
    title={label}
    aria-expanded={isOpen}
    onclick={() => (isOpen = !isOpen)}
  >
    ⋯
  </button>
  {#if isOpen}<div class="floating stack-2">{@render children()}</div>{/if}
</div>

<style>
  .menu {
    position: relative;
  }
  .floating {
    position: absolute;
    top: calc(100% + var(--s-1));
    right: 0;
    z-index: 5;
    width: 15rem;
    padding: var(--s-2);
  }
</style>
