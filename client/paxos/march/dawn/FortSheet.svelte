<script lang="ts">
  import { m } from '../../../i18n/generated/messages.js';
  import { castHere } from '../../../parts/cast.ts';
  import Dialog from '../../../parts/Dialog.svelte';
  import Icon from '../../../parts/Icon.svelte';
  import ChargeList from '../../../replay/ChargeList.svelte';
  import type { FortStory } from './story.ts';

  /** One fort's account. `onopen` is left out if the reader has no replay of it. */
  let { fort, onopen, onclose }: { fort: FortStory; onopen: (() => void) | undefined; onclose: () => void } = $props();

  const cast = castHere();
  const { headline, cause, beats, charges } = $derived(fort.story);
</script>

<Dialog title={fort.tile.name} low {onclose}>
  <p class="heading-4 breaks">{headline.words}</p>
  <p class="breaks">{cause.map(cast.sentence).join(' ')} {fort.fall}</p>
  {#if onopen}
    <button class="button primary" onclick={onopen}>
      <Icon name="play" />{m.march_dawn_replay({ fort: fort.tile.name })}
    </button>
  {/if}
  {#if beats.length > 0}
    <h3 class="heading-3">{m.dawn_points()}</h3>
    <ol class="stack-1">
      {#each beats as { words }, i (i)}<li class="breaks">{cast.sentence(words)}</li>{/each}
    </ol>
  {/if}
  <ChargeList {charges} showsId={false} />
</Dialog>

<style>
  ol {
    padding-left: 1.4rem;
    list-style: decimal;
  }
</style>
