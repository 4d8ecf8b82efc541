<script lang="ts">
  import { m } from '#messages';
  import type { LessonOption } from './lesson-choices.ts';

  let { choices }: { choices: readonly LessonOption[] } = $props();

  const GROUPS = [
    ['ladder', m.dashboard_lesson_ladder],
    ['class', m.dashboard_lesson_class],
  ] as const;
</script>

{#each GROUPS as [from, words] (from)}
  {const some = $derived(choices.filter((one) => one.from === from))}
  {#if some.length > 0}
    <optgroup label={words()}>
      {#each some as one (one.value)}<option value={one.value}>{one.title}</option>{/each}
    </optgroup>
  {/if}
{/each}
