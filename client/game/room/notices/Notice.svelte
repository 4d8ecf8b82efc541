<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import type { IconName } from '#client/ui/parts/drawings.ts';
  import Icon from '#client/ui/parts/Icon.svelte';

  interface Props {
    icon: IconName;
    /** `first`: it should be answered before any move, so a seat shows it even if that hides part of the board. */
    kind?: 'bad' | 'first' | 'dawn' | null;
    children: Snippet;
    action?: Snippet;
    onclose?: () => void;
  }
  let { icon, kind = null, children, action, onclose }: Props = $props();
</script>

<p class={['line-1-2', kind]}>
  <Icon name={icon} /><span class="words" data-notice={kind ?? ''}>{@render children()}</span>
  {@render action?.()}
  {#if onclose}
    <button class="button plain square" aria-label={m.room_refusal_close()} onclick={onclose}>
      <Icon name="close" />
    </button>
  {/if}
</p>

<style>
  p {
    justify-content: end;
    min-height: 2.5rem;
    padding: var(--s-1) var(--notice-inset, var(--s-5));
    border-bottom: 1px solid var(--edge);
    background: var(--away-soft);
    color: var(--ink);
  }
  .words {
    flex: 1 1 var(--words, 13rem);
    min-width: 0;
    line-height: 1.35;
  }
  .bad {
    background: var(--violation-soft);
  }
  .dawn {
    background: var(--chosen-soft);
  }
  @media not all and (min-width: 62rem) {
    p {
      padding: var(--s-1) var(--notice-inset, var(--s-4));
    }
  }
</style>
