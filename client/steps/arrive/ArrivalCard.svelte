<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { formatCode } from '../../net/credentials.ts';
  import { chosenHost, hostsFor, isOwnMachine, joinLink } from '../../net/invite-address.ts';
  import AddressChoice from '../../parts/AddressChoice.svelte';
  import QrCode from '../../parts/QrCode.svelte';
  import { conceptWords } from '../../words/by-id.ts';

  let { view }: { view: DeskView } = $props();

  const uid = $props.id();

  const hosts = $derived(hostsFor(location, view.lan));
  let host = $derived(chosenHost(hosts));
  const link = $derived(joinLink(host, view.code));
</script>

<section class="line-0" aria-labelledby="{uid}-heading">
  <div class="qr"><QrCode text={link} label={m.desk_qr({ address: link })} /></div>
  <div class="words stack-1">
    <h2 class="label" id="{uid}-heading">{m.desk_join()}</h2>
    <!-- Screen readers read the code letter by letter, not as a word. -->
    <p class="code">
      <span class="hidden">{[...view.code].join(' ')}</span><span aria-hidden="true">{formatCode(view.code)}</span>
    </p>
    <p class="address">{host}/class/{view.code}</p>
    {#if isOwnMachine(host)}<p class="alone">{m.desk_only_here()}</p>{/if}
    <AddressChoice {hosts} bind:host />
    <a class="button" href="/desk/{view.code}/wall" target="_blank">{m.plan_wall_open()}</a>
  </div>
</section>
{#if view.meeting > 1}
  <p class="readable">
    <b>{m.term_meeting({ meeting: view.meeting })}</b> · {m.term_welcome()}
    {#if view.revisit.length > 0}
      {m.term_revisit({ concepts: view.revisit.map(conceptWords).join(m.list_comma()) })}
    {/if}
  </p>
{/if}

<style>
  section {
    gap: var(--s-4);
    min-width: 0;
    padding: var(--s-4);
    border-radius: var(--r-paper);
    background: var(--valley);
    color: var(--on-valley);
    box-shadow: var(--lift-1);
  }
  .qr {
    width: 9.5rem;
    flex: none;
  }
  .words {
    container-type: inline-size;
    justify-items: start;
    flex: 1 1 13rem;
  }
  .label {
    font: var(--slanted) 400 var(--text-3) / 1.2 var(--font-display);
    color: var(--on-valley-2);
  }
  .code {
    font: 700 2rem / 1.1 var(--font-display);
    /* However wide its letters are, a code stays on one line. */
    font-size: min(3.75rem, 14cqi);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
  .address {
    max-width: 100%;
    font-size: var(--text-3);
    overflow-wrap: anywhere;
  }
  .alone {
    padding-left: var(--s-2);
    border-left: 4px solid var(--lantern);
    font-weight: 600;
  }
  .button {
    margin-top: var(--s-2);
  }
  section :focus-visible {
    outline-color: var(--lantern);
  }
</style>
