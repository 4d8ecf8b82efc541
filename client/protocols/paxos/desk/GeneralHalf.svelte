<script lang="ts">
  import type { Offer } from '#client/game/seat/offer.ts';
  import Stamps from '#client/game/seat/Stamps.svelte';
  import { m } from '#messages';
  import Announcement from './Announcement.svelte';
  import type { DeskModel } from './desk-model.svelte.ts';
  import { replyOffers } from './general.ts';
  import GeneralDesk from './GeneralDesk.svelte';
  import type { DeskGuidance } from './guidance.svelte.ts';
  import Tray from './Tray.svelte';

  /**
   * The general's half of the desk in a single game. It chooses the stamps, and what lies on the desk between letters.
   * `GeneralDesk`, which the march uses too, draws the open letter and the notebook.
   */
  let { model, guidance }: { model: DeskModel; guidance: DeskGuidance } = $props();

  const { play, letter, step, retry, submission, asides, questions, timeouts, isOneTap } = $derived(model);
  const { shown } = $derived(guidance);
  const offers = $derived(model.scriptedOffers(shown) ?? ownOffers());

  function ownOffers(): readonly Offer[] {
    if (letter !== null) return isOneTap ? replyOffers(play.view, letter, shown, submission) : [];
    return retry ? asides.officersOffers(null, submission) : model.closingOffers(shown);
  }
</script>

{#snippet stamps()}
  {#if retry?.next}
    {@render retry.next()}
  {:else}
    <Stamps label={letter === null ? m.desk_moves() : m.desk_reply()} {offers} />
  {/if}
{/snippet}

{#snippet betweenLetters()}
  <Announcement {play}>
    <Tray guess={questions.guess} quietSeconds={timeouts.quietSeconds} raidSeconds={timeouts.raidSeconds} />
  </Announcement>
{/snippet}

<GeneralDesk
  {play}
  {letter}
  {submission}
  drafts={model.drafts}
  {isOneTap}
  offersSilence={step.move?.type === 'answer' && step.move.reply === null}
  {shown}
  progress={guidance.progress}
  onaside={(id) => model.putAside(id)}
  instead={betweenLetters}
  children={stamps}
/>
{#if letter !== null && !isOneTap && offers.length > 0}{@render stamps()}{/if}
