<script lang="ts">
  import { m } from '#messages';
  import type { ClassModel } from '../../base/class-model.svelte.ts';

  interface Props {
    model: ClassModel;
    label: string;
    titles: readonly string[];
    current: number;
  }
  let { model, label, titles, current }: Props = $props();
</script>

<div class="line-1" role="group" aria-label={label}>
  {#each titles.length > 1 ? titles : [] as title, slide (slide)}
    <button
      class={['button square', { primary: slide === current }]}
      aria-pressed={slide === current}
      aria-label={m.plan_slide({ number: slide + 1, title })}
      {title}
      onclick={() => void model.teach({ type: 'slide', slide })}
    >
      {slide + 1}
    </button>
  {/each}
</div>
