<script lang="ts">
  import { m } from '../../i18n/generated/messages.js';
  import { Copying } from '../../browser/clipboard.svelte.ts';
  import Fold from '../../parts/Fold.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { chosenHost, hostsFor, joinLink } from '../../net/invite-address.ts';
  import AddressChoice from '../../parts/AddressChoice.svelte';
  import QrCode from '../../parts/QrCode.svelte';

  /** The assignment's link for students, as text and as a QR code. */
  interface Props {
    code: string;
    number: number;
    lan: readonly string[];
    open: boolean;
  }
  let { code, number, lan, open: first }: Props = $props();

  const copying = new Copying();
  let field = $state<HTMLInputElement>();

  const hosts = $derived(hostsFor(location, lan));
  let host = $derived(chosenHost(hosts));
  const link = $derived(`${joinLink(host, code)}/assignment/${number}`);
  // svelte-ignore state_referenced_locally (only how it begins)
  let open = $state(first);
</script>

<Fold heading={m.assign_link()} bind:open>
  <div class="link">
    <div class="qr"><QrCode text={link} label={m.desk_qr({ address: link })} /></div>
    <div class="ways stack-2">
      <p>{m.assign_link_words()}</p>
      <div class="wrap-2">
        <input class="link-text" bind:this={field} readonly value={link} aria-label={m.assign_link()} />
        <button class="button" onclick={() => void copying.copy(link, () => field)}>
          <Icon name="copy" />{m.room_copy()}
        </button>
      </div>
      {#if hosts.length > 1}<div class="host"><AddressChoice {hosts} bind:host /></div>{/if}
      <p class="no-gap" role="status">
        {#if copying.done === 'yes'}{m.assign_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
      </p>
    </div>
  </div>
</Fold>

<style>
  .link {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-4);
    align-items: start;
  }
  .qr {
    width: 9.5rem;
    flex: none;
  }
  .ways {
    flex: 1 1 15rem;
  }
  input {
    flex: 1 1 14rem;
  }
  .host {
    padding: var(--s-2) var(--s-3);
    border-radius: var(--r-control);
    background: var(--valley);
  }
</style>
