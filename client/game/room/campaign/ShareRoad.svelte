<script lang="ts">
  import type { RoomView } from '#shared/wire/room-view.ts';
  import { canShare, CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import { m } from '#messages';
  import { inviteAddress } from '#client/platform/net/invite-address.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';

  let { road, lan }: { road: string; lan: RoomView['lan'] } = $props();

  const copying = new CopyToClipboard();
  let field = $state<HTMLInputElement>();
  const address = $derived(`${inviteAddress(lan)}/?road=${road}`);
</script>

<div class="stack-1 ruled">
  <div class="spread wrap-2">
    <b class="heading-4">{m.march_road_code({ road })}</b>
    <button class="button" onclick={() => void copying.share(address, () => field)}>
      <Icon name={canShare() ? 'share' : 'copy'} />{m.march_road_share()}
    </button>
  </div>
  {#if copying.done !== null}
    <input class="link-text" bind:this={field} readonly value={address} aria-label={m.march_road_link()} />
  {/if}
  <p class="small no-gap" role="status">
    {#if copying.done === 'yes'}{m.march_road_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
  </p>
</div>
