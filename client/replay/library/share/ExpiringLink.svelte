<script lang="ts">
  import type { Seat } from '../../../../shared/engine/game/seats.ts';
  import type { Link, Offer, ShareDays, ShareRequests } from '../../../../shared/wire/shares.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { seatLabel } from '../../../ui/words/seats.ts';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import { addressOf, askOffer, makeLink, type ShareReply } from '../../../platform/net/replay-links.ts';
  import { deadlineWords } from '../../../ui/words/dates.ts';
  import Choice from '../../../ui/parts/Choice.svelte';
  import CopyField from './CopyField.svelte';

  interface Props {
    /** The requester's credential, and the game to share. */
    asking: ShareRequests['shares/offer'];
  }
  let { asking }: Props = $props();

  const USUAL: ShareDays = 7;

  let offer = $state.raw<Offer | null>(null);
  let refusal = $state.raw<Exclude<ShareReply<'shares'>, { ok: true }> | null>(null);
  let busy = $state(true);
  /** Null for everything. */
  let seat = $state<Seat | null>(null);
  let days = $state<ShareDays>(USUAL);
  let made = $state.raw<Link | null>(null);

  async function ask(): Promise<void> {
    busy = true;
    const reply = await askOffer(asking);
    busy = false;
    refusal = reply.ok ? null : reply;
    if (!reply.ok) return;
    offer = reply;
    seat = reply.everything ? null : (reply.seats[0] ?? null);
    days = reply.days.includes(USUAL) ? USUAL : (reply.days.at(-1) ?? USUAL);
  }
  void ask();

  async function make(): Promise<void> {
    if (busy) return;
    busy = true;
    const reply = await makeLink({ ...asking, seat, days });
    busy = false;
    refusal = reply.ok ? null : reply;
    made = reply.ok ? reply : null;
  }
</script>

{#if offer === null}
  {#if busy}<p role="status">{m.share_asking()}</p>
  {:else}<button class="button" onclick={() => void ask()}>{m.share_again()}</button>{/if}
{:else if !offer.everything && offer.seats.length === 0}
  <p role="status">{m.share_nothing()}</p>
{:else if offer.days.length === 0}
  <p role="status">{m.share_off()}</p>
{:else}
  <p>{m.share_words()}</p>
  <Choice
    legend={m.share_what()}
    options={[
      ...(offer.everything ? [[null, m.share_everything(), m.share_hint_everything()] as const] : []),
      ...offer.seats.map((one) => [one, m.share_view({ who: seatLabel(one) }), m.share_hint_view()] as const),
    ]}
    value={seat}
    onchange={(one: Seat | null) => ([seat, made] = [one, null])}
  />
  <Choice
    legend={m.share_days()}
    options={offer.days.map((one) => [one, m.keep_long_days({ days: one })])}
    value={days}
    onchange={(one: ShareDays) => ([days, made] = [one, null])}
  />
  {#if made === null}
    <button class="button primary" aria-disabled={busy} onclick={() => void make()}>{m.share_make()}</button>
  {:else}
    <CopyField text={addressOf(made.link)} note={m.share_until({ time: deadlineWords(made.until) })} takesFocus />
  {/if}
{/if}
{#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>{/if}

<style>
  .button {
    justify-self: start;
  }
</style>
