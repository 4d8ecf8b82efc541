<script lang="ts">
  import { assignableItems } from '#shared/class/homework/course-work.ts';
  import { CHAPTERS, type Item } from '#shared/learning/course/course.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import { chapterTitle, itemKindWords, itemTitle } from '#client/ui/words/course.ts';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { withTick } from '#client/ui/parts/ticks.ts';

  /** Checkboxes for the course's chapters. A chosen chapter unfolds its items, with those of the core path ticked. */
  let { chosen = $bindable() }: { chosen: readonly string[] } = $props();

  const assignable = assignableItems(classProtocols());
  const chapters = CHAPTERS.map((chapter) => ({
    ...chapter,
    items: chapter.items.filter(({ id }) => assignable.includes(id)),
  })).filter(({ items }) => items.length > 0);

  const isChosen = ({ id }: Item): boolean => chosen.includes(id);
  const picked = $derived(chapters.flatMap(({ items }) => items.filter(isChosen)));
  const minutes = $derived(picked.reduce((sum, item) => sum + item.minutes, 0));
  /** A chapter stays unfolded when its last item is unticked, so that another can be ticked instead. */
  let unfolded = $state(chapters.filter(({ items }) => items.some(isChosen)).map(({ id }) => id));

  function choose(items: readonly Item[], isOn: boolean): void {
    const core = items.filter((item) => item.core);
    const added = isOn ? (core.length > 0 ? core : items).map(({ id }) => id) : [];
    chosen = [...chosen.filter((id) => !items.some((item) => item.id === id)), ...added];
  }
</script>

<fieldset>
  <legend class="hidden">{m.assign_kind_course()}</legend>
  {#each chapters as chapter (chapter.id)}
    <div>
      <label class="option bold">
        <input
          class="tick-box"
          type="checkbox"
          value={chapter.id}
          bind:checked={
            () => unfolded.includes(chapter.id),
            (isOn) =>
              (unfolded = withTick(
                chapters.map(({ id }) => id),
                unfolded,
                chapter.id,
                isOn,
              ))
          }
          onchange={({ currentTarget }) => choose(chapter.items, currentTarget.checked)}
        />{chapterTitle(chapter)}
      </label>
    </div>
    {#if unfolded.includes(chapter.id)}
      <div class="items" role="group" aria-label={chapterTitle(chapter)}>
        {#each chapter.items as item (item)}
          <TickBox checked={isChosen(item)} onchange={(on) => choose([item], on)}>
            <span>{itemTitle(item)} <span class="small muted">{itemKindWords(item)}</span></span>
          </TickBox>
        {/each}
      </div>
    {/if}
  {/each}
</fieldset>
<p class="small quiet">
  {picked.length === 0 ? m.assign_choose() : m.assign_course_words({ count: picked.length, minutes })}
</p>

<style>
  .items {
    display: grid;
    padding-inline-start: var(--s-5);
  }
</style>
