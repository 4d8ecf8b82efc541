<script lang="ts">
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import Fault from '#client/ui/parts/Fault.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { showConceptsGrid } from '../../base/concepts-grid.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import OutcomesSwitch from '../../meetings/rooms/OutcomesSwitch.svelte';
  import { runningMistakes } from '../../meetings/rooms/people.ts';
  import { watchRooms } from '../../meetings/rooms/room-card-model.svelte.ts';
  import { withNamesHidden } from '../../people/student-names.ts';
  import { watchStandings } from '../standings/standings.svelte.ts';
  import StudentsView from './StudentsView.svelte';

  /** The table of students during a meeting, with those who have come. It fetches only while it is shown. */
  let { model, view }: DashboardProps = $props();

  const protocols = dashboardProtocols();
  const scope = $derived({ meeting: view.meeting });
  const fetched = watchStandings(() => ({ model, view, scope }));
  const cards = watchRooms(protocols, () => ({ model, view }));
  let picked = $state<string | null>(null);

  const concepts = $derived(conceptsOf(protocolIn(protocols, view.settings.room).outline));
  /** Serialized, because the view changes with every seat and connection, and this string only when the rows do. */
  const students = $derived(JSON.stringify([...new Map(view.students.map(({ record, name }) => [record, name]))]));
  const rows = $derived(
    withNamesHidden((JSON.parse(students) as [string, string | null][]).map(([record, name]) => ({ record, name }))),
  );
</script>

<section class="stack-2 one-column">
  <header class="line-2">
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach takeIdleFocus}>{m.concepts_open()}</h2>
    <button class="button" onclick={() => showConceptsGrid(view, false)}>{m.concepts_back()}</button>
    <OutcomesSwitch />
    <NamesSwitch />
  </header>
  <Fault of={fetched.refusal} />
  <StudentsView
    {model}
    {view}
    label={m.concepts_open()}
    {rows}
    cohort={rows}
    standings={fetched.answer?.standings ?? {}}
    {scope}
    {concepts}
    running={runningMistakes(view, hidden.outcomes ? [] : cards())}
    picked={(!hidden.outcomes && rows.find(({ record }) => record === picked)) || null}
    onpick={(record: string | null) => (picked = record)}
  />
</section>
