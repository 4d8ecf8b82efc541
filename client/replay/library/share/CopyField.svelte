<script lang="ts">
  import { onMount } from 'svelte';
  import { m } from '#messages';
  import { CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import { siteAddress } from '#client/platform/browser/public-url.svelte.ts';
  import { isLoopback } from '#client/platform/net/invite-address.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';

  interface Props {
    text: string;
    note: string;
    isCode?: boolean;
    takesFocus: boolean;
  }
  let { text, note, isCode = false, takesFocus }: Props = $props();

  const uid = $props.id();
  const copying = new CopyToClipboard();
  let field = $state<HTMLInputElement>();

  onMount(() => {
    if (takesFocus) field?.select();
  });
</script>

<div class="stack-1">
  <label class="hidden" for="{uid}-text">{isCode ? m.share_code() : m.share_link()}</label>
  <div class="wrap-2">
    <input class="link-text" id="{uid}-text" bind:this={field} readonly value={text} aria-describedby="{uid}-note" />
    <button class="button primary" onclick={() => void copying.copy(text, () => field)}>
      <Icon name="copy" />{isCode ? m.share_code_copy() : m.room_copy()}
    </button>
  </div>
  <p id="{uid}-note" class="small">{note}</p>
  <p class="said small bold" role="status">
    {#if copying.done === 'yes'}
      {isCode ? m.share_code_copied() : m.share_copied()}
    {:else if copying.done === 'no'}
      {m.room_copy_by_hand()}
    {/if}
  </p>
  {#if isLoopback(siteAddress())}<p class="small notice">{m.share_alone({ host: new URL(siteAddress()).host })}</p>{/if}
</div>

<style>
  input {
    flex: 1 1 9rem;
    text-overflow: ellipsis;
  }
  .said {
    min-height: 1.5em;
  }
  .notice {
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--away);
    background: var(--away-soft);
  }
</style>
