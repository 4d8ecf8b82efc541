<script lang="ts">
  import { m } from '#messages';
  import { formatCode, type Credential } from '#client/platform/net/credentials.ts';
  import { asTyped, inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
  import { sharedRequester } from '#client/platform/net/kept-connections.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';

  /** Shows the code with which another device becomes this student's. */
  let { credential, onclose }: { credential: Credential; onclose: () => void } = $props();

  // The wall clock keeps running while a phone sleeps.
  const clock = new PolledValue(() => Date.now(), 1000);
  const address = $derived(joinLink(inviteAddress(null), credential.code));

  let offer = $state.raw<Reply<'offerPin'> | null>(null);
  let askedAt = $state(0);

  async function ask(): Promise<void> {
    const { code, token } = credential;
    offer = null;
    askedAt = Date.now();
    offer = await withRetry(() => sharedRequester(code)('offerPin', { code, token }));
  }
  void ask();
</script>

<Dialog title={m.device_add()} {onclose} low>
  {#if offer === null}
    <p class="quiet" role="status">{m.keep_coming()}</p>
  {:else if offer.ok && clock.now - askedAt < offer.seconds * 1000}
    <p class="breaks">{m.device_add_how({ address: asTyped(address), button: m.device_enter() })}</p>
    <div class="pin">
      <p class="heading-6" translate="no" role="status">{formatCode(offer.pin)}</p>
      <QrCode
        text="{address}#pin-{offer.pin}&{new URLSearchParams({ name: offer.name ?? '' })}"
        label={m.device_add_qr()}
      />
    </div>
    <p class="small muted">{m.device_add_once({ minutes: Math.round(offer.seconds / 60) })}</p>
  {:else}
    <Fault of={offer.ok ? m.device_add_expired : offer} />
    <p><button class="button primary" onclick={() => void ask()}>{m.device_add_again()}</button></p>
  {/if}
</Dialog>

<style>
  .pin {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 8.5rem;
    gap: var(--s-3);
    align-items: center;
    text-align: center;
    white-space: nowrap;
  }
</style>
