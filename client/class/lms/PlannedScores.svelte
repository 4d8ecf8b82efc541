<script lang="ts">
  import type { GradesPreview } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import { listed } from '../../ui/words/text.ts';
  import { hidden } from '../base/hidden.svelte.ts';
  import { studentLabel } from './student-label.ts';
  import StudentNames from './StudentNames.svelte';

  /** What a press would change in the course's gradebook, and what it would leave out. */
  let { preview }: { preview: GradesPreview } = $props();

  const { columns, replaced, replacedCount, over100, sealed, notInCourse } = $derived(preview);
  const FEW = 8;
</script>

{#if columns.length === 0}
  <p class="bold">{m.lms_nothing()}</p>
{:else}
  <table class="plain-table small breaks">
    <thead>
      <tr>
        <th scope="col">{m.lms_column()}</th>
        <th scope="col">{m.lms_scores()}</th>
      </tr>
    </thead>
    <tbody>
      {#each columns as { title, isNew, scores }, i (i)}
        <tr>
          <th scope="row">
            <bdi>{title}</bdi> {#if isNew}<span class="chip">{m.lms_new()}</span>{/if}
          </th>
          <td>{scores}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
{#if replacedCount > 0 && (hidden.names || hidden.outcomes)}
  <p class="bold">{m.lms_replaced({ count: replacedCount })}</p>
{:else if replacedCount > 0}
  <details open={replacedCount <= FEW}>
    <summary class="bold">{m.lms_replaced({ count: replacedCount })}</summary>
    <ul class="stack-1 one-column small breaks">
      {#each replaced as { student, column, from, to }, i (i)}
        <li>
          <bdi>{studentLabel(student)}</bdi>
          <b>{from ?? '?'} → {to ?? m.lms_erased()}</b><br />
          <bdi class="muted">{column}</bdi>
        </li>
      {/each}
      {#if replacedCount > replaced.length}<li>{m.lms_more({ count: replacedCount - replaced.length })}</li>{/if}
    </ul>
  </details>
{/if}
{#if over100.length > 0 && !hidden.outcomes}
  <div class="ruled">
    <p>{m.lms_over_100()}</p>
    <StudentNames students={over100} />
  </div>
{/if}
{#if notInCourse.length > 0}
  <div class="ruled">
    <p>{m.lms_not_in_course()}</p>
    <StudentNames students={notInCourse} />
  </div>
{/if}
{#if sealed.length > 0}<p class="ruled breaks">{m.lms_sealed({ columns: listed(sealed) })}</p>{/if}

<style>
  tbody th {
    font-weight: 400;
  }
  tr > :last-child {
    text-align: end;
  }
</style>
