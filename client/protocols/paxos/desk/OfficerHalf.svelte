<script lang="ts">
  import type { Offer } from '#client/game/seat/offer.ts';
  import Stamps from '#client/game/seat/Stamps.svelte';
  import { m } from '#messages';
  import Announcement from './Announcement.svelte';
  import type { DeskModel } from './desk-model.svelte.ts';
  import type { DeskGuidance } from './guidance.svelte.ts';
  import { tellOffers } from './offers.ts';
  import { hasRetryRow, officerStepsOf, retryOffers } from './officer.ts';

  /** The officer's half of the desk in a single game: the stamps for the next step, and below them those for writing again. */
  let { model, guidance }: { model: DeskModel; guidance: DeskGuidance } = $props();

  const { play, prompt, step, retry, submission, asides, isPaxos } = $derived(model);
  const { shown } = $derived(guidance);
  const offers = $derived(model.scriptedOffers(shown) ?? ownOffers());

  function ownOffers(): readonly Offer[] {
    if (retry) return asides.officersOffers(null, submission);
    if (!isPaxos) return model.closingOffers(shown);
    if (model.isReplay) return [];
    // Offers dawn only when the officer is done. While waiting for replies, they would mistake a lone stamp for their next step.
    const isDone = !prompt.mayWrite || play.view.order !== undefined || officerStepsOf(prompt).includes('order');
    return [...asides.officersOffers(shown, submission), ...(isDone ? model.dawnOffers() : [])];
  }
</script>

{#snippet stamps()}
  {#if retry?.next}{@render retry.next()}{:else}<Stamps label={m.desk_moves()} {offers} />{/if}
{/snippet}

{#if isPaxos || retry}
  {const remedies = $derived(model.isLive && hasRetryRow(play.view) ? retryOffers(prompt, submission) : [])}
  <Announcement {play} />
  {#if offers.length > 0 || remedies.length === 0}{@render stamps()}{/if}
  {#if remedies.length > 0}
    <Stamps label={m.desk_remedies()} offers={remedies} firstKey={7} now={model.props.now} />
  {/if}
{:else}
  {const tells = $derived(prompt.mayWrite && step.move?.type !== 'order')}
  {#if offers.length > 0 || !tells}{@render stamps()}{/if}
  {#if tells}
    <Stamps label={m.desk_tell()} offers={tellOffers(prompt, shown, submission)} hasKeys={offers.length === 0} />
  {/if}
{/if}
