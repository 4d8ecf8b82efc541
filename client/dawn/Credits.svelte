<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Badge from '../parts/Badge.svelte';
  import { castHere } from '../parts/cast.ts';
  import type { Story } from '../replay/story.ts';

  /** Whose letters mattered, and how. */
  let { credits }: { credits: Story['credits'] } = $props();

  const uid = $props.id();
  const cast = castHere();
</script>

<section class="stack-2" aria-labelledby={uid}>
  <h3 class="heading-4" id={uid}>{m.dawn_credits()}</h3>
  <ul class="stack-2">
    {#each credits as { seat, words } (seat)}
      <li class="row-2">
        <Badge {seat} />
        <p class="breaks"><b>{cast.sentence(cast.label(seat))}</b> {m.dawn_sentence({ words })}</p>
      </li>
    {/each}
  </ul>
</section>
