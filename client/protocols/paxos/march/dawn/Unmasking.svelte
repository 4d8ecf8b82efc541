<script lang="ts">
  import Badge from '../../../../ui/parts/Badge.svelte';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import type { TreasonStory } from './treason-story.ts';

  let { story }: { story: TreasonStory } = $props();
</script>

<section class="card stack-2 breaks" class:won={story.won}>
  <h2 class="heading-4 row-2"><Badge seat={story.seat} />{story.title}</h2>
  {#each story.acts as { icon, words }, i (i)}<p class="row-2 small"><Icon name={icon} />{words}</p>{/each}
  <p class="small">{story.trial}</p>
  <p><b>{story.result}</b></p>
  <p class="muted small">{story.lesson}</p>
</section>

<style>
  section {
    padding: var(--s-3);
    line-height: 1.3;
  }
  .won {
    border-left: 4px solid var(--violation);
  }
</style>
