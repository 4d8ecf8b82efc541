<script lang="ts">
  import CreditList from '#client/game/dawn/CreditList.svelte';
  import TurningPoints from '#client/game/dawn/TurningPoints.svelte';
  import { m } from '#messages';
  import { useCast } from '#client/ui/parts/cast.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import ChargeList from '#client/replay/viewer/ChargeList.svelte';
  import NearMiss from './NearMiss.svelte';
  import type { FortSummary } from './summary.ts';
  import { sentences } from '#client/ui/words/text.ts';

  /** One fort's account. `onopen` is left out if the reader has no replay of it. */
  let { fort, onopen, onclose }: { fort: FortSummary; onopen: (() => void) | undefined; onclose: () => void } =
    $props();

  const cast = useCast();
  const { headline, cause, beats, charges, credits } = $derived(fort.summary);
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
  {#if fort.nearMiss}<NearMiss summary={fort.nearMiss} />{/if}
</Dialog>
