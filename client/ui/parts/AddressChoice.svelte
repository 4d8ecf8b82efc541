<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { chooseHost } from '../../platform/net/invite-address.ts';

  /** Lets the user choose the address of this machine that the others can reach. Hidden if there is no choice. */
  let { hosts, host = $bindable() }: { hosts: readonly string[]; host: string } = $props();

  const uid = $props.id();
</script>

{#if hosts.length > 1}
  <label class="small" for={uid}>{m.desk_host()}</label>
  <select
    class="select"
    id={uid}
    value={host}
    onchange={({ currentTarget }) => {
      host = currentTarget.value;
      chooseHost(host);
    }}
  >
    {#each hosts as one (one)}<option value={one}>{one}</option>{/each}
  </select>
{/if}

<style>
  label {
    color: var(--on-valley-2);
  }
  select {
    max-width: 100%;
  }
</style>
