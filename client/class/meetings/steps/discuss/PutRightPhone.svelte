<script lang="ts">
  import type { Origin } from '#shared/class/meetings/discussion/discussion.ts';
  import { m } from '#messages';
  import type { ClassModel } from '#client/class/base/class-model.svelte.ts';
  import Later from '#client/ui/parts/Later.svelte';

  /** A debrief's game put right, on a student's screen while the projector shows it. */
  let { model, origin }: { model: ClassModel; origin: Omit<Origin, 'students'> } = $props();

  function arrive(heading: HTMLElement): void {
    heading.focus({ preventScroll: true });
    scrollTo({ top: 0 });
  }
</script>

<section class="page-body stack-2">
  <h1 class="eyebrow no-outline" tabindex="-1" {@attach arrive}>{m.discuss_played()}</h1>
  <div class="game">
    <Later part={() => import('./GamePutRight.svelte')}>
      {#snippet children(GamePutRight)}<GamePutRight {model} {origin} />{/snippet}
    </Later>
  </div>
</section>

<style>
  .game {
    height: max(36rem, 100dvh - 10rem);
  }
  /* Time runs down on a phone, so each game needs more height. The second still begins on the first screen. */
  @media (max-width: 36rem) {
    .game {
      --side-height: 26rem;
      height: auto;
    }
  }
</style>
