<script lang="ts">
  import type { PinStatus } from '#shared/class/people/types.ts';
  import { m } from '#messages';
  import { formatCode, type Credential } from '#client/platform/net/credentials.ts';
  import { asTyped, inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
  import { sharedRequester } from '#client/platform/net/kept-connections.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import QrCode from '#client/ui/parts/QrCode.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';

  /** Shows the code with which another device becomes this student's, and then what has become of it. */
  let { credential, onclose }: { credential: Credential; onclose: () => void } = $props();

  /** The page may have no connection to the class, as on a homework's page, so it asks about the code. */
  const POLL_MS = 2000;

  // The wall clock keeps running while a phone sleeps.
  const clock = new PolledValue(() => Date.now(), 1000);
  const address = $derived(joinLink(inviteAddress(null), credential.code));

  let offer = $state.raw<Reply<'offerPin'> | null>(null);
  let askedAt = $state(0);
  let status = $state<PinStatus>('open');
  const isExpired = $derived(offer?.ok === true && clock.now - askedAt >= offer.seconds * 1000);

  async function ask(): Promise<void> {
    const { code, token } = credential;
    offer = null;
    status = 'open';
    askedAt = Date.now();
    offer = await withRetry(() => sharedRequester(code)('offerPin', { code, token }));
  }
  void ask();

  $effect(() => {
    if (offer?.ok !== true || status !== 'open') return undefined;
    const request = { code: credential.code, token: credential.token, pin: offer.pin };
    let isCurrent = true;
    let timer = setTimeout(() => void poll(), POLL_MS);
    async function poll(): Promise<void> {
      const reply = await sharedRequester(request.code)('pinStatus', request);
      if (!isCurrent) return;
      if (reply.ok) status = reply.status;
      timer = setTimeout(() => void poll(), POLL_MS);
    }
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });
</script>

<Dialog title={m.device_add()} {onclose} low>
  {#if offer === null}
    <p class="quiet" role="status">{m.keep_coming()}</p>
  {:else if status === 'used'}
    <p class="bold row-2" role="alert"><Icon name="check" />{m.device_added()}</p>
  {:else if offer.ok && status === 'open' && !isExpired}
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
    <Fault
      of={!offer.ok ? offer : status === 'cancelled' && !isExpired ? m.device_add_cancelled : m.device_add_expired}
    />
    <p><button class="button primary" onclick={() => void ask()}>{m.device_add_again()}</button></p>
  {/if}
</Dialog>

<style>
  .pin {
    display: grid;
    grid-template-columns: minmax(min-content, 1fr) minmax(0, 8.5rem);
    gap: var(--s-3);
    align-items: center;
    text-align: center;
    white-space: nowrap;
  }
</style>
