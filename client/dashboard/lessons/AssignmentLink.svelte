<script lang="ts">
  import type { AssignmentView, DeskView } from '../../../shared/wire/class-view.ts';
  import { Copying } from '../../browser/clipboard.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { chosenHost, hostsFor, joinLink } from '../../net/invite-address.ts';
  import AddressChoice from '../../parts/AddressChoice.svelte';
  import Icon from '../../parts/Icon.svelte';
  import QrCode from '../../parts/QrCode.svelte';

  /** The assignment's link for students, as text and as a QR code. */
  let { view, assignment }: { view: DeskView; assignment: AssignmentView } = $props();

  const copying = new Copying();
  let field = $state<HTMLInputElement>();

  const hosts = $derived(hostsFor(location, view.lan));
  let host = $derived(chosenHost(hosts));
  const link = $derived(`${joinLink(host, view.code)}/assignment/${assignment.assignment}`);
</script>

<div class="line-3">
  <div style:width="8rem"><QrCode text={link} label={m.desk_qr({ address: link })} /></div>
  <div class="stack-2" style:flex="1 1 15rem">
    <p>{assignment.records === undefined ? m.assign_link_words() : m.assign_link_chosen()}</p>
    <div class="wrap-2">
      <input
        class="link-text"
        style:flex="1 1 14rem"
        bind:this={field}
        readonly
        value={link}
        aria-label={m.assign_link()}
      />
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

<style>
  .host {
    padding: var(--s-2) var(--s-3);
    border-radius: var(--r-control);
    background: var(--valley);
  }
</style>
