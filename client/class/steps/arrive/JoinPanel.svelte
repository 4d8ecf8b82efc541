<script lang="ts">
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { formatCode } from '../../../platform/net/credentials.ts';
  import { chosenHost, hostsFor, isOwnMachine, joinLink } from '../../../platform/net/invite-address.ts';
  import AddressChoice from '../../../ui/parts/AddressChoice.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import QrCode from '../../../ui/parts/QrCode.svelte';

  /** How students join the class. */
  let { view }: { view: DeskView } = $props();

  const uid = $props.id();
  const hosts = $derived(hostsFor(location, view.lan));
  let host = $derived(chosenHost(hosts));
  const link = $derived(joinLink(host, view.code));
</script>

<section class="on-valley" aria-labelledby={uid}>
  <div class="qr"><QrCode text={link} label={m.desk_qr({ address: link })} /></div>
  <div class="words stack-1">
    <h2 id={uid}>{m.desk_join()}</h2>
    <!-- Screen readers read the code letter by letter, not as a word. -->
    <p class="code">
      <span class="hidden">{[...view.code].join(' ')}</span><span aria-hidden="true">{formatCode(view.code)}</span>
    </p>
    <p class="address bold breaks">{host}<wbr />/class/{view.code}</p>
    <AddressChoice {hosts} bind:host />
  </div>
  {#if isOwnMachine(host)}<p class="alone full-row row-2 small"><Icon name="offline" />{m.desk_only_here()}</p>{/if}
</section>

<style>
  section {
    --focus: var(--lantern);
    display: grid;
    grid-template-columns: min(11.5rem, 28%) minmax(0, 1fr);
    align-items: center;
    gap: var(--s-3) min(var(--s-6), 4vw);
    padding: min(var(--s-5), 3.5vw);
    border-radius: var(--r-control);
  }
  .words {
    container-type: inline-size;
    justify-items: start;
  }
  h2,
  .address {
    font-size: clamp(var(--text-1), 2.5vw, var(--text-4));
  }
  h2 {
    font-weight: 400;
  }
  h2,
  .alone {
    color: var(--on-valley-2);
  }
  .code {
    font: 700 var(--text-6) / 1.2 var(--font-display);
    /* However wide its letters are, a code stays on one line. */
    font-size: min(3 * var(--text-6), 14cqi);
    font-variant-numeric: lining-nums;
    letter-spacing: 0.04em;
    color: var(--lantern);
    white-space: nowrap;
  }
</style>
