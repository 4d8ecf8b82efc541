<script lang="ts">
  import type { Snippet } from 'svelte';
  import { CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';

  interface Props {
    /** Null until it has arrived. */
    link: string | null;
    label: string;
    copied: string;
    /** Others may see the screen, so the link is shown only if copying fails. */
    isSecret?: boolean;
    children?: Snippet;
  }
  let { link, label, copied, isSecret = false, children }: Props = $props();

  const copying = new CopyToClipboard();
  let field = $state<HTMLInputElement>();
</script>

<div class="wrap-2">
  {#if !isSecret || copying.done === 'no'}
    <input class="link-text stretched" bind:this={field} readonly value={link} aria-label={label} />
  {/if}
  <button class="button" aria-disabled={link === null} onclick={() => link && void copying.copy(link, () => field)}>
    <Icon name="copy" />{m.room_copy()}
  </button>
  {@render children?.()}
</div>
<p class="no-gap" role="status">{copying.done && (copying.done === 'yes' ? copied : m.room_copy_by_hand())}</p>
