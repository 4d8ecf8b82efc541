<script lang="ts">
  import { untrack } from 'svelte';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { tabStorage } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import DeviceButton from './DeviceButton.svelte';

  /** Tells a device that has typed a name in use that its work is kept apart. Once closed, it stays closed in this tab. */
  let { code }: { code: string } = $props();

  const key = untrack(() => `worksheet/${code}/apart`);
  let isClosed = $state(tabStorage.recall(key) !== null);

  function close(): void {
    isClosed = true;
    tabStorage.remember(key, 'closed');
  }
</script>

{#if !isClosed}
  <Notice icon="person" onclose={close}>
    {m.device_apart()}
    {#snippet action()}<DeviceButton kind="apart" />{/snippet}
  </Notice>
{/if}
