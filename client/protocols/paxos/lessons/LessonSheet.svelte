<script lang="ts">
  import type { Lesson } from '#shared/learning/lessons/lesson.ts';
  import { m } from '#messages';
  import PrintButton from '#client/ui/parts/PrintButton.svelte';
  import { openGoalWords } from '#client/ui/words/lessons.ts';
  import { kindWords } from '../words/letters.ts';
  import Said from '#client/ui/parts/Said.svelte';

  /** A print-only sheet for playing a lesson on paper, with a blank notebook and blank letters. */
  let { lesson }: { lesson: Lesson } = $props();

  const ENTRIES = 9;
  /** For each kind of letter: its fields besides the ballot number, and the copies that one army needs. */
  const LETTERS = [
    { kind: 'prepare', fields: [], copies: 3 },
    { kind: 'promise', fields: [m.paper_before], copies: 3 },
    { kind: 'accept', fields: [m.paper_time], copies: 3 },
    { kind: 'accepted', fields: [m.paper_time], copies: 3 },
    { kind: 'reject', fields: [m.paper_promised], copies: 2 },
    { kind: 'announce', fields: [m.paper_time], copies: 2 },
  ] as const;
</script>

<section class="print-only small">
  <h2>{m.lesson_goals()}</h2>
  <ul>
    {#each lesson.goals as goal, i (i)}<li>{openGoalWords(goal)}</li>{/each}
  </ul>
  <h2>{m.lesson_take()}</h2>
  <p class="idea"><Said text={lesson.idea} /></p>
  <ul>
    {#each lesson.cards as { text }, i (i)}
      <li><Said {text} /></li>
    {/each}
  </ul>
  <h2>{m.paper_notebook()}</h2>
  <table>
    <thead>
      <tr>
        <th scope="col">{m.paper_promised()}</th>
        <th scope="col">{m.paper_accepted_number()}</th>
        <th scope="col">{m.paper_accepted_time()}</th>
      </tr>
    </thead>
    <tbody>
      {#each { length: ENTRIES }, i (i)}
        <tr>
          <td></td>
          <td></td>
          <td></td>
        </tr>
      {/each}
    </tbody>
  </table>
  <h2 class="letters">{m.paper_letters()}</h2>
  <div class="slips">
    {#each LETTERS as { kind, fields, copies } (kind)}
      {#each { length: copies }, i (i)}
        <div class="letter">
          <p class="kind">{kindWords(kind)}</p>
          <p>{m.paper_from()}<span></span>{m.paper_to()}<span></span></p>
          <p>
            {#if kind !== 'announce'}{m.paper_number()}<span></span>{/if}
            {#each fields as field (field)}{field()}<span></span>{/each}
          </p>
        </div>
      {/each}
    {/each}
  </div>
</section>
<p class="line-2 screen-only"><PrintButton /><span class="quiet">{m.paper_words()}</span></p>

<style>
  h2 {
    margin: 5mm 0 2mm;
    font: 600 var(--text-3) / 1.2 var(--font-display);
  }
  .letters {
    break-before: page;
    margin-top: 0;
  }
  .idea {
    margin-bottom: 2mm;
    font: 600 var(--text-2) / 1.3 var(--font-display);
  }
  ul {
    display: grid;
    gap: 1.5mm;
  }
  li {
    padding: 1.5mm 3mm;
    border: 1px solid var(--line);
    line-height: 1.35;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    height: 8mm;
    padding: 0 2mm;
    border: 1px solid var(--line);
    text-align: start;
  }
  .slips {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    padding-right: 1px;
  }
  /* To be cut out along the dashes. */
  .letter {
    padding: 2.5mm 3mm 3.5mm;
    margin: 0 -1px -1px 0;
    border: 1px dashed var(--line);
    break-inside: avoid;
  }
  .kind {
    font: 600 var(--text-2) / 1.2 var(--font-display);
  }
  .letter p:not(.kind) {
    display: flex;
    align-items: end;
    gap: 1.5mm;
    height: 9mm;
    white-space: nowrap;
  }
  span {
    flex: 1;
    min-width: 8mm;
    border-bottom: 1px solid var(--ink);
  }
</style>
