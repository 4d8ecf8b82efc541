<script lang="ts">
  import { Dice } from '#shared/engine/game/dice.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { showConceptsGrid } from '../../base/concepts-grid.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import { conceptColumns } from '../../evidence/grids/concept-columns.ts';
  import ConceptCells from '../../evidence/grids/ConceptCells.svelte';
  import MarksGrid from '../MarksGrid.svelte';
  import type { GridRow } from '../../evidence/grids/row-order.ts';
  import StudentWork from './StudentWork.svelte';
  import OutcomesSwitch from '../../meetings/rooms/OutcomesSwitch.svelte';
  import { runningMistakes } from '../../meetings/rooms/people.ts';
  import { watchRooms } from '../../meetings/rooms/room-card-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { watchStandings } from './standings.svelte.ts';

  /** A grid of the running meeting's students and concepts. It fetches only while it is shown. */
  let { model, view }: DashboardProps = $props();

  const protocols = dashboardProtocols();
  const shuffle = String(Math.random());
  const fetched = watchStandings(() => ({ model, view, scope: { meeting: view.meeting } }));
  const cards = watchRooms(protocols, () => ({ model, view }));
  let opened = $state.raw<{ readonly record: string; readonly concept?: Concept } | null>(null);

  const concepts = $derived(conceptsOf(protocolIn(protocols, view.settings.room).outline));
  const standingsOf = ({ record }: GridRow) => (hidden.outcomes ? undefined : fetched.answer?.standings[record]);
  const mistakes = $derived(runningMistakes(view, hidden.outcomes ? [] : cards()));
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
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach takeIdleFocus}>{m.concepts_open()}</h2>
    <button class="button" onclick={() => showConceptsGrid(view, false)}>{m.concepts_back()}</button>
    <OutcomesSwitch />
    <NamesSwitch />
  </header>
  <Fault of={fetched.refusal} />
  <MarksGrid
    label={m.concepts_open()}
    {rows}
    cohort={{ label: m.concepts_cohort(), rows }}
    columns={conceptColumns(concepts, standingsOf)}
    onstudent={({ record }: GridRow) => (opened = hidden.outcomes ? null : { record })}
  >
    {#snippet cells(row: GridRow)}
      {#if hidden.outcomes}
        <td colspan={concepts.length}></td>
      {:else}
        <ConceptCells
          name={row.name ?? ''}
          standings={standingsOf(row)}
          slips={mistakes.get(row.record)?.map(({ concept }) => concept)}
          {concepts}
          onpress={(concept: Concept) => (opened = { record: row.record, concept })}
        />
      {/if}
    {/snippet}
  </MarksGrid>
  {#if !hidden.outcomes}<p class="small muted">{m.marks_cells()}</p>{/if}
</section>
{#if opened !== null && student !== undefined && !hidden.outcomes}
  <StudentWork
    {model}
    {view}
    {student}
    running={mistakes.get(student.record) ?? []}
    concept={opened.concept}
    scope={{ meeting: view.meeting }}
    onclose={() => (opened = null)}
  />
{/if}
