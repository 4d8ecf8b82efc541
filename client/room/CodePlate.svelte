<script lang="ts">
  import { chosenHost, hostsFor, joinLink } from '../net/invite-address.ts';
  import AddressChoice from '../parts/AddressChoice.svelte';
  import { m } from '../i18n/generated/messages.js';
  import { formatCode } from '../net/credentials.ts';
  import { Copying } from '../browser/clipboard.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import QrCode from '../parts/QrCode.svelte';

  /** `share`: also shows the join link and its QR code. `lan`: the server's addresses in its local network, if known. */
  interface Props {
    code: string;
    share?: boolean;
    lan?: readonly string[] | null;
  }
  let { code, share = false, lan = null }: Props = $props();

  const copying = new Copying();
  let link = $state<HTMLInputElement>();

  const hosts = $derived(hostsFor(location, lan ?? []));
  let host = $derived(chosenHost(hosts));
  const address = $derived(joinLink(host, code, 'room'));
</script>

<div class="plate stack-1">
  <p class="label">{m.room_code()}</p>
  <!-- Read out letter by letter, not as a word. -->
  <h1 translate="no" aria-label={m.room_title({ code: [...code].join(' ') })}>{formatCode(code)}</h1>
  {#if share}
    <div class="qr"><QrCode text={address} label={m.desk_qr({ address })} /></div>
    <div class="link wrap-2">
      <input bind:this={link} readonly value={address} aria-label={m.room_link()} />
      <button class="button" onclick={() => void copying.copy(address, () => link)}>
        <Icon name="copy" />{m.room_copy()}
      </button>
    </div>
    <div class="line-1-2"><AddressChoice {hosts} bind:host /></div>
    <p class="said small" role="status">
      {#if copying.done === 'yes'}{m.room_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
    </p>
  {/if}
</div>

<style>
  .plate {
    container-type: inline-size;
    padding: var(--s-4) var(--s-5) var(--s-2);
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
    box-shadow: var(--lift-1);
  }
  .label {
    font: var(--slanted) 400 var(--text-3) / 1.2 var(--font-display);
    color: var(--on-valley-2);
  }
  h1 {
    font: 700 2.5rem / 1.1 var(--font-display);
    /* However wide its letters are, a code stays on one line. */
    font-size: min(4.5rem, 15cqi);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
  .qr {
    width: 9rem;
  }
  .link {
    width: 100%;
    margin-top: var(--s-2);
  }
  input {
    flex: 1 1 7rem;
    min-width: 0;
    min-height: var(--touch);
    padding: 0 var(--s-3);
    border: 1px solid var(--valley-line);
    border-radius: var(--r-control);
    background: var(--valley-deep);
    color: var(--on-valley);
    text-overflow: ellipsis;
  }
  .said {
    min-height: 1.2rem;
    color: var(--on-valley-2);
  }
  .plate :focus-visible {
    outline-color: var(--lantern);
  }
</style>
