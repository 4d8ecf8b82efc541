<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { LessonForm } from './form.ts';

  interface Props {
    editing: LessonForm;
    path: string;
    heading: string;
    hint?: string;
    movable?: boolean;
    entry: (number: number) => string;
    fresh: unknown;
    children: Snippet<[path: string, i: number]>;
  }
  let { editing, path, heading, hint, movable = false, entry, fresh, children }: Props = $props();

  const uid = $props.id();

  const list = $derived(editing.listAt(path));
  const fault = $derived(editing.faultAt(path));

  const DIRECTIONS = [
    ['up', -1, m.own_lesson_move_up],
    ['down', 1, m.own_lesson_move_down],
  ] as const;

  /** The focus follows the entry, so that pressing again moves it further. */
  async function move(from: number, by: number): Promise<void> {
    const to = from + by;
    if (!(to in list)) return;
    editing.set(path, Object.assign([...list], { [from]: list[to], [to]: list[from] }));
    await tick();
    document.getElementById(`${uid}-${to}-${by}`)?.focus();
  }
</script>

<section class="stack-3" aria-labelledby="{uid}-heading">
  <h3 class="heading-3-tight" id="{uid}-heading">{heading}</h3>
  {#if hint !== undefined}<p class="small quiet">{hint}</p>{/if}
  {#if fault !== null}<p class="fault-text">{fault}</p>{/if}
  <ul class="stack-3">
    {#each list as _, i (i)}
      <li class="stack-2">
        <div class="stack-2">{@render children(`${path}.${i}`, i)}</div>
        <div class="tools">
          {#each movable ? DIRECTIONS : [] as [icon, by, words] (by)}
            <button
              type="button"
              class="button plain square"
              id="{uid}-{i}-{by}"
              aria-label={words({ what: entry(i + 1) })}
              aria-disabled={!(i + by in list)}
              onclick={() => void move(i, by)}
            >
              <Icon name={icon} />
            </button>
          {/each}
          <button
            type="button"
            class="button plain square"
            aria-label={m.own_lesson_take_away({ what: entry(i + 1) })}
            onclick={() => editing.set(`${path}.${i}`, undefined)}
          >
            <Icon name="close" />
          </button>
        </div>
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
  .tools {
    display: grid;
  }
</style>
