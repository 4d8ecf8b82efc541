<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import FactList from './FactList.svelte';
  import type { Position } from './position.svelte.ts';
  import VerdictSheet from './VerdictSheet.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The verdict in full. */
  let { position }: { position: Position } = $props();

  const cast = castHere();
  const { game, story } = $derived(position);
</script>

{#if story !== null && game.verdict !== null}
  <p class="breaks">
    {#if game.isOpen && story.upset !== 'broken'}{m.line_verdict_open()}
    {:else}{sentences([
        ...(game.followsPlan ? [m.replay_plan_followed()] : []),
        ...story.cause.map(cast.sentence),
      ])}{/if}
  </p>
  {#if game.followsPlan}<FactList facts={story.facts} />
  {:else if !game.isPlain(cast)}<VerdictSheet verdict={game.verdict} told={story} under={2} />{/if}
{/if}
