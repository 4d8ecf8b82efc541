<script lang="ts">
  import type { LessonFault } from '#shared/learning/lessons/fault.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { lessonFaultWords } from '#client/ui/words/lesson-faults.ts';

  interface Props {
    faults: readonly LessonFault[];
    label: string;
    onshow?: (fault: LessonFault) => unknown;
  }
  let { faults, label, onshow }: Props = $props();

  const placeWords = (path: string): string => (path === '' ? m.own_lesson_whole() : path);
</script>

<ul class="stack-1" aria-label={label}>
  {#each faults as fault (fault.path)}
    <li>
      <Icon name="warn" />
      {#if onshow}
        <button
          class="bare-button text-button"
          type="button"
          aria-label={m.own_lesson_go_to({ place: placeWords(fault.path) })}
          onclick={() => onshow(fault)}
        >
          <code>{placeWords(fault.path)}</code>
        </button>
      {:else}
        <code>{placeWords(fault.path)}</code>
      {/if}
      <span>{lessonFaultWords(fault)}</span>
    </li>
  {/each}
</ul>

<style>
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 0 var(--s-2);
    min-width: 0;
    padding: var(--s-1) var(--s-3);
    border-left: 4px solid var(--violation);
    background: var(--violation-soft);
    overflow-wrap: anywhere;
  }
  li :global(.icon) {
    color: var(--violation);
  }
  span {
    grid-column: 2;
  }
  button {
    justify-self: start;
  }
  code {
    font: 600 var(--text-1) / 1.4 var(--font-mono);
  }
</style>
