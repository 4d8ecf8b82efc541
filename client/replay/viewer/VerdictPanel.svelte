<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { castHere } from '../../ui/parts/cast.ts';
  import FactList from './FactList.svelte';
  import type { FullSession } from './open-session.ts';
  import type { Position } from './position.svelte.ts';
  import VerdictSheet from './VerdictSheet.svelte';
  import { sentences } from '../../ui/words/text.ts';

  /** The verdict in full, and what to take away from the game. */
  let { position, session }: { position: Position; session: FullSession } = $props();

  const cast = castHere();
  const { game, story } = $derived(position);
</script>

{#if story !== null && game.verdict !== null && game.account !== null}
  {@const takeaways = game.isOpen ? [] : game.part.takeaways(session.index, game.account)}
  <p class="breaks">
    {#if game.isOpen && story.upset !== 'broken'}{m.line_verdict_open()}
    {:else}{sentences([
        ...(game.followsPlan ? [m.replay_plan_followed()] : []),
        ...story.cause.map(cast.sentence),
      ])}{/if}
  </p>
  {#if game.followsPlan}<FactList facts={story.facts} />
  {:else if !game.isPlain(cast)}<VerdictSheet verdict={game.verdict} told={story} under={2} />{/if}
  {#if takeaways.length > 0}
    <section class="stack-2 ruled" aria-labelledby="take-heading">
      <h3 id="take-heading" class="heading-3">{m.take_heading()}</h3>
      <ul class="stack-2">
        {#each takeaways as line (line)}<li>{line}</li>{/each}
      </ul>
    </section>
  {/if}
{/if}

<style>
  ul {
    padding-left: var(--s-4);
    list-style: revert;
  }
</style>
