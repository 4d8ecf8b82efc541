<script lang="ts">
  import type { DeskView } from '../../shared/wire/class-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import type { Credential } from '../net/credentials.ts';
  import { Copying } from '../browser/clipboard.svelte.ts';
  import Fold from '../parts/Fold.svelte';
  import Icon from '../parts/Icon.svelte';
  import type { DashboardRequests } from './requests.svelte.ts';
  import { linkOf, nextToken, takeNext } from '../net/instructor-credentials.ts';
  import { chosenHost, hostsFor } from '../net/invite-address.ts';
  import QrCode from '../parts/QrCode.svelte';
  import SureButton from '../parts/SureButton.svelte';

  interface Props {
    place: Credential;
    view: DeskView;
    requests: DashboardRequests;
    /** Called after the link is replaced. */
    onplace: (place: Credential) => void;
  }
  let { place, view, requests, onplace }: Props = $props();

  const copying = new Copying();
  let field = $state<HTMLInputElement>();

  const hosts = $derived(hostsFor(location, view.lan));
  const link = $derived(linkOf(place, chosenHost(hosts)));
  /** Whether the QR code is shown. Students who see the screen could scan the link. */
  let pictured = $state(false);

  async function replace(): Promise<void> {
    const done = await requests.ask('relink', { token: nextToken(place.code) });
    const next = done ? takeNext(place.code) : null;
    if (next !== null) onplace(next);
  }
</script>

<Fold heading={m.desk_link()} kept>
  <div class="stack-2">
    <p>{m.desk_link_words()}</p>
    <p>{view.recoverable ? m.desk_link_recoverable() : m.desk_link_lost()}</p>
    <div class="wrap-2">
      <button class="button" onclick={() => void copying.copy(link, () => field)}>
        <Icon name="copy" />{m.desk_link_copy()}
      </button>
      <button class="button" aria-expanded={pictured} onclick={() => (pictured = !pictured)}>
        {pictured ? m.desk_link_hide() : m.desk_link_phone()}
      </button>
      <SureButton sure={m.desk_link_replace_sure()} onsure={() => void replace()}>{m.desk_link_replace()}</SureButton>
    </div>
    {#if pictured}
      <p>{m.desk_link_scan()}</p>
      <div class="qr"><QrCode text={link} label={m.desk_link()} /></div>
    {/if}
    {#if copying.done === 'no'}<input
        class="link-text"
        bind:this={field}
        readonly
        value={link}
        aria-label={m.desk_link()}
      />{/if}
    <p role="status">
      {#if copying.done === 'yes'}{m.desk_link_copied()}{:else if copying.done === 'no'}{m.room_copy_by_hand()}{/if}
    </p>
    <p class="small quiet">{m.desk_link_replace_words()}</p>
  </div>
</Fold>

<style>
  input {
    width: 100%;
  }
  .qr {
    width: 12rem;
  }
</style>
