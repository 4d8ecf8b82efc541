<script lang="ts">
  import type { Snippet } from 'svelte';
  import { moveNoticesToSlot } from '#client/platform/browser/notice-place.svelte.ts';
  import { m } from '#messages';
  import type { ConnectionStatus } from '#client/platform/net/connection.svelte.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import Notice from './Notice.svelte';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /** The notices at the top of a page. The first says if the connection is down. */
  interface Props {
    model: {
      readonly status: ConnectionStatus;
      readonly pending: readonly unknown[];
      readonly view: { stalled: boolean } | null;
    };
    offline?: () => string;
    children?: Snippet;
  }
  let { model, offline = m.room_reconnecting, children }: Props = $props();

  const { status } = $derived(model);
  const clock = new PolledValue(() => performance.now());
  const seconds = $derived(
    status.state === 'offline' ? Math.max(0, Math.floor((clock.now - status.since) / 1000)) : null,
  );
</script>

<div class="screen-only sticky-top">
  <div role="status" {@attach moveNoticesToSlot}>
    {#if status.state === 'outdated'}
      <Notice icon="warn" kind="bad">{m.room_outdated()}</Notice>
    {:else if seconds !== null}
      <!-- Screen readers announce the notice, but not the ticking seconds. -->
      <Notice icon="offline" kind="bad">
        {offline()}{sentenceGap()}<b class="bold" aria-hidden="true">{m.room_seconds({ seconds })}</b>
        {#if model.pending.length > 0}<br />{m.room_pending({ count: model.pending.length })}{/if}
      </Notice>
    {:else if model.view?.stalled}
      <Notice icon="store" kind="bad">{m.room_stalled()}</Notice>
    {/if}
    {@render children?.()}
  </div>
</div>
