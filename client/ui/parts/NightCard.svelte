<script lang="ts">
  import { nightOf } from '#shared/engine/room/campaign.ts';
  import { nightBriefing, nightTitle } from '../words/nights.ts';
  import type { Cast } from '../words/protocol-words.ts';

  interface Props {
    cast: Cast;
    nightNumber: number;
    /** Replaces the briefing. */
    words?: string | undefined;
  }
  let { cast, nightNumber, words }: Props = $props();

  const load = $derived(cast.nightPicture);
</script>

<div class="night-card stack-1 one-column">
  <h2>{nightTitle(cast, nightNumber)}</h2>
  {#if load}
    <div class="frame">
      <!-- If the picture fails to load, the briefing says the same. -->
      {#await load().catch(() => null) then picture}
        {#if picture}<picture.default night={nightOf(cast.outline, nightNumber).id} />{/if}
      {/await}
    </div>
  {/if}
  <p>{words ?? nightBriefing(cast, nightNumber)}</p>
</div>

<style>
  .night-card {
    gap: 0.35em;
  }
  h2 {
    font: 600 1.3em / 1.2 var(--font-display);
  }
  .frame {
    aspect-ratio: 9 / 4;
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--valley);
  }
  p {
    line-height: 1.35;
  }
</style>
