<script lang="ts">
  import { grouped } from '#shared/class/base/collections.ts';
  import { m } from '#messages';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { byName } from '../base/by-name.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import { targetOfMark, type RecapTarget } from './model/target.ts';
  import type { RecapState } from './model/recap-state.svelte.ts';

  /** Narrows the marks to one student's, or one concept's, and goes to the first of them. */
  let { shown, ongo }: { shown: RecapState; ongo: (target: RecapTarget) => void } = $props();

  const { games, names } = $derived(shown.recap);
  const marks = $derived(games.flatMap((game) => game.marks));
  const byStudent = $derived(grouped(shown.mistakesAmong(marks), ({ student }) => [student]));
  const byConcept = $derived(grouped(marks, (mark) => [shown.conceptOf(mark)]));
  const students = $derived(
    Object.entries(names)
      .map(([record, name]) => ({ record, name }))
      .sort(byName),
  );

  function showFirst(): void {
    const game = games.find((one) => shown.marksOf(one).length > 0);
    const [mark] = game === undefined ? [] : shown.marksOf(game);
    if (shown.isFiltered && game && mark) ongo(targetOfMark(game, mark));
  }
</script>

<p class="equal-columns">
  {#if !hidden.names}
    <select class="select" aria-label={m.recap_student()} bind:value={shown.student} onchange={showFirst}>
      <option value={null}>{m.recap_all_students()}</option>
      {#each students as { record, name } (record)}
        <option value={record}>
          {m.recap_with_count({ name: name ?? m.room_nameless(), count: byStudent.get(record)?.length ?? 0 })}
        </option>
      {/each}
    </select>
  {/if}
  <select class="select" aria-label={m.recap_concept()} bind:value={shown.concept} onchange={showFirst}>
    <option value={null}>{m.recap_all_concepts()}</option>
    {#each byConcept as [concept, some] (concept)}
      {const count = $derived(shown.mistakesAmong(some).length)}
      <option value={concept}>{m.recap_with_count({ name: conceptWords(concept), count })}</option>
    {/each}
  </select>
</p>

<style>
  p {
    gap: var(--s-2);
  }
  select {
    min-width: 0;
  }
</style>
