<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import Fold from '../parts/Fold.svelte';
  import WithProtocol from '../parts/WithProtocol.svelte';

  /** Enough of the rules for a first game. */
  let { view }: { view: RoomView } = $props();

  const cast = castHere();

  const { armies } = $derived(view);
</script>

<Fold heading={m.lobby_rules()} beside={cast.title()} level={2}>
  <div class="stack-2">
    <WithProtocol of={view}>
      {#snippet children({ howToPlay: HowToPlay })}
        {#if HowToPlay !== undefined}<HowToPlay {armies} />{/if}
      {/snippet}
    </WithProtocol>
    {#if view.campaign !== null}<p>{m.lobby_rules_campaign()}</p>{/if}
  </div>
</Fold>
