<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import Obstacle from '#client/game/seat/Obstacle.svelte';
  import Accusation from './Accusation.svelte';
  import type { MarchDeskState } from './at-desk.svelte.ts';

  /** The closing vote, which takes the place of the board. `news` is the latest vote or its result. */
  let { at, news, road }: { at: MarchDeskState; news: string; road: Snippet } = $props();
</script>

<div class="council">
  {@render road()}
  <header class="on-valley">
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach (heading: HTMLElement) => heading.focus()}>
      {m.march_vote_title()}
    </h2>
    <p>{m.march_vote_words()}</p>
  </header>
  <div class="vote stack-2">
    <Accusation {at} rule={m.march_vote_rule()} />
    <p class="bold breaks" aria-hidden="true">{news}</p>
    <Obstacle submission={at.submission} />
  </div>
</div>

<style>
  .council {
    overflow-y: auto;
  }
  header,
  .vote {
    padding: var(--s-2) max(var(--s-3), 50% - 32rem);
    line-height: 1.3;
  }
  @media (min-width: 62rem) {
    header,
    .vote {
      gap: var(--s-5);
      padding-block: 7vh;
      font-size: var(--text-4);
    }
    .vote :global(.button) {
      min-height: 5rem;
      font-size: inherit;
    }
  }
</style>
