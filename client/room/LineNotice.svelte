<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import type { Status } from '../net/connection.svelte.ts';
  import Notice from './Notice.svelte';
  import { Ticking } from '../parts/ticking.svelte.ts';

  interface Props {
    status: Status;
    /** How many commands wait to be sent. */
    pending: number;
    stalled: boolean;
    /** The text shown while there is no connection. */
    offline?: () => string;
  }
  let { status, pending, stalled, offline = m.room_reconnecting }: Props = $props();

  const clock = new Ticking(() => performance.now());
  const away = $derived(status.state === 'offline' ? Math.max(0, Math.floor((clock.now - status.since) / 1000)) : null);
</script>

{#if status.state === 'outdated'}
  <Notice icon="warn" kind="bad">{m.room_outdated()}</Notice>
{:else if away !== null}
  <!-- Screen readers announce the notice, but not the ticking seconds. -->
  <Notice icon="offline" kind="bad">
    {offline()} <b class="bold" aria-hidden="true">{m.room_seconds({ seconds: away })}</b>
    {#if pending > 0}<br />{m.room_pending({ count: pending })}{/if}
  </Notice>
{:else if stalled}
  <Notice icon="store" kind="bad">{m.room_stalled()}</Notice>
{/if}
