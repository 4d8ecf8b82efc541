<script lang="ts">
  import Badge from '../../../../ui/parts/Badge.svelte';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import type { TreasonStory } from './treason-story.ts';

  let { story }: { story: TreasonStory } = $props();
</script>

<section class="card stack-2 breaks" class:won={story.won}>
  <h2 class="heading-4 row-2"><Badge seat={story.seat} />{story.title}</h2>
  {#each story.acts as { icon, words }, i (i)}<p class="act row-2 small"><Icon name={icon} />{words}</p>{/each}
  <p class="small">{story.trial}</p>
  <p><b>{story.result}</b></p>
  <p class="lesson small">{story.lesson}</p>
</section>

<style>
  section {
    padding: var(--s-3);
    border-left: 4px solid;
    line-height: 1.3;
  }
  .won {
    border-color: var(--violation);
  }
  .act :global(.icon) {
    flex: none;
    width: 1.875rem;
    height: 1.25rem;
    color: var(--captured);
  }
  .lesson {
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
</style>
