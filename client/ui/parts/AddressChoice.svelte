<script lang="ts">
  import { m } from '#messages';
  import { addressesFor, asTyped, chooseAddress, inviteAddress } from '../../platform/net/invite-address.svelte.ts';

  /** Lets the user choose the address of this machine that the others can reach. Hidden if there is no choice. */
  let { lan, class: box }: { lan: readonly string[] | null; class: string } = $props();

  const uid = $props.id();
  const addresses = $derived(addressesFor(lan));
</script>

{#if addresses.length > 1}
  <div class={box}>
    <label class="small" for={uid}>{m.desk_host()}</label>
    <select
      class="select"
      id={uid}
      value={inviteAddress(lan)}
      onchange={(event) => chooseAddress(event.currentTarget.value)}
    >
      {#each addresses as address (address)}<option value={address}>{asTyped(address)}</option>{/each}
    </select>
  </div>
{/if}

<style>
  label {
    color: var(--on-valley-2);
  }
  select {
    max-width: 100%;
  }
</style>
