<script lang="ts">
  import { onMount } from 'svelte';
  import type { Link } from '../../../../shared/wire/shares.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { addressOf } from '../../../platform/net/replay-links.ts';
  import { Copying } from '../../../platform/browser/clipboard.svelte.ts';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { deadlineWords } from '../../../ui/words/dates.ts';

  let { made }: { made: Link } = $props();

  const uid = $props.id();
  const copying = new Copying();
  let field = $state<HTMLInputElement>();

  const address = $derived(addressOf(made.link));
  const alone = /^(localhost|127\..*|\[::1\])$/.test(location.hostname);

  // The pressed button is gone, so the keyboard focus moves here.
  onMount(() => field?.select());
</script>

<div class="stack-1">
  <label class="bold" for="{uid}-link">{m.share_link()}</label>
  <div class="wrap-2">
    <input
      class="link-text"
      id="{uid}-link"
      bind:this={field}
      readonly
      value={address}
      aria-describedby="{uid}-until"
    />
    <button class="button primary" onclick={() => void copying.copy(address, () => field)}>
      <Icon name="copy" />{m.room_copy()}
    </button>
  </div>
  <p class="said small" role="status">
    {#if copying.done === 'yes'}{m.share_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
  </p>
  <p id="{uid}-until" class="small">{m.share_until({ time: deadlineWords(made.until) })}</p>
  {#if alone}<p class="small notice">{m.share_alone({ host: location.host })}</p>{/if}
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
