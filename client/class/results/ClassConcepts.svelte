<script lang="ts">
  import { Dice } from '../../../shared/engine/game/dice.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import { conceptsOf, type Concept } from '../../../shared/learning/questions/concepts.ts';
  import { takeIdleFocus } from '../../platform/browser/keep-focus.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { LiveQuery } from '../../platform/net/fetched.svelte.ts';
  import { offeredProtocols } from '../../protocol.ts';
  import Fault from '../../ui/parts/Fault.svelte';
  import type { DashboardProps } from '../model/class-model.svelte.ts';
  import { showConceptsGrid } from '../model/concepts-grid.svelte.ts';
  import { hidden } from '../model/hidden.svelte.ts';
  import NamesSwitch from '../rooms/NamesSwitch.svelte';
  import ConceptCells, { conceptColumns } from './ConceptCells.svelte';
  import MarksGrid from './MarksGrid.svelte';
  import type { GridRow } from './row-order.ts';
  import StudentWork from './StudentWork.svelte';

  /** A grid of the running meeting's students and concepts. It fetches only while it is shown. */
  let { model, view }: DashboardProps = $props();

  const protocols = offeredProtocols();
  const shuffle = String(Math.random());
  const fetched = new LiveQuery(
    () => model.request('marks', { scope: { meeting: view.meeting } }),
    () => [view.meeting, view.marking.changes, view.records.changes, model.status.state].join(),
    { pause: ({ marks }) => Math.max(1000, 25 * Object.keys(marks).length) },
  );
  let opened = $state.raw<{ readonly record: string; readonly concept?: Concept } | null>(null);

  const concepts = $derived(conceptsOf(protocolIn(protocols, view.settings.room).outline));
  const marksOf = ({ record }: GridRow) => fetched.answer?.marks[fetched.answer.counted[record] ?? ''];
  /** Serialized, because the view changes with every seat and connection, and this string only when the rows do. */
  const students = $derived(JSON.stringify([...new Map(view.students.map(({ record, name }) => [record, name]))]));
  const rows = $derived.by((): readonly GridRow[] => {
    const all = (JSON.parse(students) as [string, string | null][]).map(([record, name]) => ({ record, name }));
    if (!hidden.names) return all;
    const lot = new Map(all.map((row) => [row, new Dice(`${shuffle} ${row.record}`).below(2 ** 30)]));
    all.sort((a, b) => (lot.get(a) ?? 0) - (lot.get(b) ?? 0));
    return all.map(({ record }, i) => ({ record, name: m.answers_anonymous({ number: i + 1 }) }));
  });
  const student = $derived(rows.find(({ record }) => record === opened?.record));
</script>

<section class="stack-2 one-column">
  <header class="line-2">
    <h2 class="heading-5 no-outline" tabindex="-1" use:takeIdleFocus>{m.concepts_open()}</h2>
    <button class="button" onclick={() => showConceptsGrid(view, false)}>{m.concepts_back()}</button>
    <NamesSwitch />
  </header>
  <Fault of={fetched.refusal} />
  {#if fetched.answer === null}
    {#if fetched.refusal === null}<p class="muted" role="status">{m.keep_coming()}</p>{/if}
  {:else if rows.every((row) => Object.keys(marksOf(row)?.byConcept ?? {}).length === 0)}
    <p class="large">{m.concepts_waiting()}</p>
  {:else}
    <MarksGrid
      label={m.concepts_open()}
      {rows}
      cohort={{ label: m.concepts_cohort(), rows }}
      columns={conceptColumns(concepts, marksOf)}
      onstudent={({ record }: GridRow) => (opened = { record })}
    >
      {#snippet cells(row: GridRow)}
        {@const onpress = (concept: Concept) => (opened = { record: row.record, concept })}
        <ConceptCells name={row.name ?? ''} marks={marksOf(row)} {concepts} {onpress} />
      {/snippet}
    </MarksGrid>
    <p class="small muted">{m.marks_cells()}</p>
  {/if}
</section>
{#if opened !== null && student !== undefined}
  <StudentWork {model} {view} {student} concept={opened.concept} onclose={() => (opened = null)} />
{/if}
