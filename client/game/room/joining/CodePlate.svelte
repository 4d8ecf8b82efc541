<script lang="ts">
  import {
    asTyped,
    inviteAddress,
    isOnServerMachine,
    isLoopback,
    joinLink,
  } from '#client/platform/net/invite-address.svelte.ts';
  import AddressChoice from '#client/ui/parts/AddressChoice.svelte';
  import { m } from '#messages';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { canShare, CopyToClipboard } from '#client/platform/browser/clipboard.svelte.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import PhonesHelpButton from './PhonesHelpButton.svelte';

  /** The code of a room or a class. `share`: with its link and QR code. `lan`: the server's addresses in its network, if known. */
  interface Props {
    code: string;
    of?: 'room' | 'class';
    share?: boolean;
    lan?: readonly string[] | null;
    level?: 1 | 2 | 3;
  }
  let { code, of = 'room', share = false, lan = null, level = 1 }: Props = $props();

  const WORDS = {
    room: { about: m.room_code, title: m.room_title, onlyHere: m.room_only_here },
    class: { about: m.dashboard_join, title: m.class_title, onlyHere: m.dashboard_only_here },
  };
  const words = $derived(WORDS[of]);
  const copying = new CopyToClipboard();
  let link = $state<HTMLInputElement>();

  const home = $derived(inviteAddress(lan));
  const address = $derived(joinLink(home, code, of));

  const action = $derived(canShare() ? m.room_share() : m.room_copy());
</script>

<div class={['plate on-valley', { share }]}>
  <p>{words.about()}</p>
  <!-- Read out letter by letter, not as a word. -->
  <svelte:element
    this={`h${level}`}
    class="room-code"
    translate="no"
    aria-label={words.title({ code: [...code].join(' ') })}
  >
    {formatCode(code)}
  </svelte:element>
  {#if share}
    <div class="qr"><QrCode text={address} label={m.invite_qr({ address })} /></div>
    {#if of === 'class'}
      <!-- Students type this address, so it is never cut short. -->
      <p class="address bold breaks">{asTyped(home)}<wbr />/class/{code}</p>
    {:else}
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
    {/if}
    {#if isOnServerMachine()}
      <div class="line-1-2 below">
        <AddressChoice {lan} class="line-1-2" />
        <PhonesHelpButton />
      </div>
    {/if}
    {#if lan !== null && isLoopback(home)}<p class="small below">{words.onlyHere()}</p>{/if}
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
  }
  .plate :global(dialog) {
    --focus: var(--action);
  }
  .plate > * {
    grid-column: 1;
  }
  .room-code {
    font: 600 var(--text-6) / 1.1 var(--font-display);
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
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
  /* Safari 15 has no container units, and keeps the fixed sizes above. */
  @supports (width: 1cqi) {
    /* However wide its letters are, a code stays on one line. */
    .room-code {
      font-size: 15cqi;
    }
    .share .room-code {
      font-size: min(3 * var(--text-6), 10cqi);
    }
    .plate > .qr {
      width: clamp(8.5rem, 22cqi, 11.5rem);
      margin-left: 3cqi;
    }
    .address {
      font-size: clamp(var(--text-1), 3cqi, var(--text-4));
    }
  }
  @media not all and (min-width: 62rem) {
    .share {
      padding: var(--s-2) var(--s-2) var(--s-2) var(--s-3);
    }
    @supports (width: 1cqi) {
      .share .room-code {
        font-size: min(3em, 10cqi);
      }
    }
    .plate > .qr {
      width: 6.25rem;
    }
  }
</style>
