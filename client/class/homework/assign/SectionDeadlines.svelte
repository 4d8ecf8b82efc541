<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import type { AssignmentView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { deadlineWords } from '#client/ui/words/dates.ts';
  import DeadlineField from '../../base/parts/DeadlineField.svelte';
  import SectionSelect from '../../people/sections/SectionSelect.svelte';

  interface Props {
    model: Pick<ClassModel, 'teach'>;
    sections: readonly Section[];
    assignment: AssignmentView;
  }
  let { model, sections, assignment }: Props = $props();

  const uid = $props.id();
  let field = $state<DeadlineField>();
  let chosen = $state<Section | null>(null);

  const { deadlines = [] } = $derived(assignment);
  const selected = $derived(sections.find((one) => one === chosen) ?? sections[0] ?? '');
  const deadlineOf = (section: Section): number | null =>
    deadlines.find((one) => one.section === section)?.until ?? null;

  function set(section: Section, until: number | null): void {
    void model.teach({
      type: 'set-section-deadline',
      assignment: assignment.assignment,
      section,
      until,
      seen: deadlineOf(section),
    });
  }

  function save(event: SubmitEvent): void {
    event.preventDefault();
    const until = field ? field.read() : 'invalid';
    if (until !== 'invalid') set(selected, until);
  }
</script>

<form class="line-2" novalidate onsubmit={save}>
  <SectionSelect {sections} value={selected} onchange={(one) => (chosen = one)} />
  <DeadlineField bind:this={field} label={m.section_deadline()} stored={deadlineOf(selected)} />
  <button class="button">{m.section_deadline_save()}</button>
</form>
{#each deadlines as { section, until }, i (section)}
  <p class="line-2">
    <span id="{uid}-{i}">{m.section_due({ section, time: deadlineWords(until) })}</span>
    <button class="button" aria-describedby="{uid}-{i}" onclick={() => set(section, null)}>
      {m.section_deadline_remove()}
    </button>
  </p>
{/each}
