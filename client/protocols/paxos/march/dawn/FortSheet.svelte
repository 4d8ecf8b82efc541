<script lang="ts">
  import CreditList from '../../../../game/dawn/CreditList.svelte';
  import TurningPoints from '../../../../game/dawn/TurningPoints.svelte';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import { useCast } from '../../../../ui/parts/cast.ts';
  import Dialog from '../../../../ui/parts/Dialog.svelte';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import ChargeList from '../../../../replay/viewer/ChargeList.svelte';
  import NearMiss from './NearMiss.svelte';
  import type { FortStory } from './story.ts';
  import { sentences } from '../../../../ui/words/text.ts';

  /** One fort's account. `onopen` is left out if the reader has no replay of it. */
  let { fort, onopen, onclose }: { fort: FortStory; onopen: (() => void) | undefined; onclose: () => void } = $props();

  const cast = useCast();
  const { headline, cause, beats, charges, credits } = $derived(fort.story);
</script>

<Dialog title={fort.tile.name} low {onclose}>
  <p class="heading-4 breaks">{headline.words}</p>
  <p class="breaks">{sentences([...cause.map(cast.sentence), fort.fall ?? fort.ruling])}</p>
  {#if onopen}
    <button class="button primary" onclick={onopen}>
      <Icon name="play" />{m.march_dawn_replay({ fort: fort.tile.name })}
    </button>
  {/if}
  <TurningPoints {beats} />
  <CreditList {credits} />
  {#if fort.hasVanguard}<p class="muted small">{m.fort_vanguard_is()}</p>{/if}
  <ChargeList {charges} showsId={false} />
  {#if fort.nearMiss}<NearMiss story={fort.nearMiss} />{/if}
</Dialog>
