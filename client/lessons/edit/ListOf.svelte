<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Icon from '../../parts/Icon.svelte';
  import type { EditedLesson } from './edited-lesson.svelte.ts';

  /** Edits a list in a lesson. Each entry has a remove button, and one button adds an entry. */
  interface Props {
    editing: EditedLesson;
    path: string;
    heading: string;
    /** Returns an entry's label from its number. */
    entry: (number: number) => string;
    /** The value of a new entry. */
    fresh: unknown;
    children: Snippet<[path: string, i: number]>;
  }
  let { editing, path, heading, entry, fresh, children }: Props = $props();

  const uid = $props.id();

  const list = $derived(editing.listAt(path));
  const fault = $derived(editing.faultAt(path));
</script>

<section class="stack-3" aria-labelledby="{uid}-heading">
  <h3 class="heading-3-tight" id="{uid}-heading">{heading}</h3>
  {#if fault !== null}<p class="fault-text">{fault}</p>{/if}
  <ul class="stack-3">
    {#each list as _, i (i)}
      <li class="stack-2">
        <div class="stack-2">{@render children(`${path}.${i}`, i)}</div>
        <button
          type="button"
          class="button plain square"
          aria-label={m.own_lesson_take_away({ what: entry(i + 1) })}
          onclick={() => editing.set(`${path}.${i}`, undefined)}
        >
          <Icon name="close" />
        </button>
      </li>
    {/each}
  </ul>
  <button
    type="button"
    class="button"
    aria-label={m.own_lesson_add_to({ what: heading })}
    onclick={() => editing.add(path, fresh)}
  >
    {m.own_lesson_add()}
  </button>
</section>

<style>
  section {
    justify-items: start;
  }
  ul {
    justify-self: stretch;
  }
  li {
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    padding-left: var(--s-3);
    border-left: 2px solid var(--edge);
  }
</style>
