<script lang="ts">
  import { chosenHost, hostsFor, isOwnMachine, joinLink } from '../../../platform/net/invite-address.ts';
  import AddressChoice from '../../../ui/parts/AddressChoice.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { formatCode } from '../../../platform/net/credentials.ts';
  import { canShare, Copying } from '../../../platform/browser/clipboard.svelte.ts';
  import Icon from '../../../ui/parts/Icon.svelte';
  import QrCode from '../../../ui/parts/QrCode.svelte';

  /** `share`: also shows the join link and its QR code. `lan`: the server's addresses in its local network, if known. */
  interface Props {
    code: string;
    share?: boolean;
    lan?: readonly string[] | null;
    /** Of the heading that holds the code. */
    level?: 1 | 3;
  }
  let { code, share = false, lan = null, level = 1 }: Props = $props();

  const copying = new Copying();
  let link = $state<HTMLInputElement>();

  const hosts = $derived(hostsFor(location, lan ?? []));
  let host = $derived(chosenHost(hosts));
  const address = $derived(joinLink(host, code, 'room'));

  const action = $derived(canShare() ? m.room_share() : m.room_copy());
</script>

<div class="plate" class:share>
  <p>{m.room_code()}</p>
  <!-- Read out letter by letter, not as a word. -->
  <svelte:element
    this={`h${level}`}
    class="room-code"
    translate="no"
    aria-label={m.room_title({ code: [...code].join(' ') })}
  >
    {formatCode(code)}
  </svelte:element>
  {#if share}
    <div class="qr"><QrCode text={address} label={m.desk_qr({ address })} /></div>
    <div class="link">
      <input class="link-text" bind:this={link} readonly value={address} aria-label={m.room_link()} />
      <button
        class="button square"
        aria-label={action}
        title={action}
        onclick={() => void copying.share(address, () => link)}
      >
        <Icon name={canShare() ? 'share' : 'copy'} />
      </button>
    </div>
    {#if hosts.length > 1}<div class="line-1-2 below"><AddressChoice {hosts} bind:host /></div>{/if}
    {#if lan !== null && isOwnMachine(host)}<p class="small below">{m.room_only_here()}</p>{/if}
    <p class="small below no-gap" role="status">
      {#if copying.done === 'yes'}{m.room_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
    </p>
  {/if}
</div>

<style>
  .plate {
    --focus: var(--lantern);
    container-type: inline-size;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    padding: var(--s-4) var(--s-5);
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
  }
  .plate > * {
    grid-column: 1;
  }
  .room-code {
    font: 600 var(--text-6) / 1.1 var(--font-display);
    /* However wide its letters are, a code stays on one line. */
    font-size: 15cqi;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
  .share .room-code {
    font-size: 10cqi;
  }
  .plate > .qr {
    grid-area: 1 / 2 / span 3;
    align-self: center;
    width: 8.5rem;
    margin-left: var(--s-3);
  }
  .link {
    display: flex;
    align-self: end;
    gap: var(--s-1);
  }
  .link .button {
    flex: none;
  }
  .plate > .below {
    grid-column: 1 / -1;
    margin-top: var(--s-2);
  }
  input {
    flex: 1;
    width: 0;
    background: var(--valley-deep);
    text-overflow: ellipsis;
  }
  @media not all and (min-width: 62rem) {
    .share {
      padding: var(--s-2) var(--s-2) var(--s-2) var(--s-3);
    }
    .share .room-code {
      font-size: min(3em, 10cqi);
    }
    .plate > .qr {
      width: 6.25rem;
    }
  }
</style>
