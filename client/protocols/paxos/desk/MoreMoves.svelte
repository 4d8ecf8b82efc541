<script lang="ts">
  import type { Request } from '#shared/protocols/paxos/letters.ts';
  import Stamps from '#client/game/seat/Stamps.svelte';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import type { DeskModel } from './desk-model.svelte.ts';
  import { draftedReplyFor } from './general.ts';
  import { standingOrderWords } from './line.ts';
  import { freeFormDraft, orderOffers } from './offers.ts';
  import { stepOffers } from './officer.ts';

  /** The drawer with every move that the seat can make, whether or not the desk offers it now. */
  let { model, close }: { model: DeskModel; close: () => void } = $props();

  const { play, prompt, letter, submission, isPaxos, isGeneral } = $derived(model);
  const steps = $derived(
    isPaxos && !isGeneral && prompt.mayWrite ? (['ask', 'resend', 'propose', 'announce'] as const) : [],
  );
  const rows = $derived([
    ...steps.map((one) => stepOffers(prompt, one, null, submission, true)),
    letter ? [{ key: 'silence', title: m.stamp_silence(), onpress: () => ignore(letter) }] : model.dawnOffers(close),
  ]);

  /** Leaves a letter without a reply. What has been written for it still counts. */
  function ignore(request: Request): void {
    const { entry } = draftedReplyFor(model.drafts, play.view, request);
    if (Object.keys(entry).length === 0) model.putAside(request.id);
    else submission.submit({ type: 'answer', re: request.id, entry, reply: null });
    close();
  }
</script>

{#each rows as row, i (i)}
  {const offers = $derived(row.map((offer) => ({ ...offer, disabled: submission.paused || offer.disabled === true })))}
  {#if row.length > 0}<Stamps label={m.desk_moves()} {offers} hasKeys={false} now={model.props.now} />{/if}
{/each}
<p class="muted">{standingOrderWords(play.view)}</p>
<Stamps label={m.order_heading()} offers={orderOffers(prompt, null, submission, true)} hasKeys={false} />
<Fold heading={m.free_title()}>
  <Later part={() => import('./WriteFreely.svelte')}>
    {#snippet children(WriteFreely)}<WriteFreely {play} {submission} draft={freeFormDraft(prompt, letter)} />{/snippet}
  </Later>
</Fold>
