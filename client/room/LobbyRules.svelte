<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import Fold from '../parts/Fold.svelte';
  import Part from '../parts/Part.svelte';
  import { castOf } from '../protocols.ts';

  /** Enough of the rules for a first game. */
  let { view }: { view: RoomView } = $props();

  const { armies } = $derived(view);
</script>

<Fold heading={m.lobby_rules()} beside={castOf(view).title()} level={2}>
  <div class="stack-2">
    {#key view.protocol}
      <Part of={view} name="rules">{#snippet children(HowToPlay)}<HowToPlay {armies} />{/snippet}</Part>
    {/key}
    {#if view.campaign !== null}<p>{m.lobby_rules_campaign()}</p>{/if}
  </div>
</Fold>
