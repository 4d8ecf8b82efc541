<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import { m } from '#messages';
  import { dateWords } from '#client/ui/words/dates.ts';
  import SectionSelect from '#client/class/people/sections/SectionSelect.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';

  /** Each occasion on which a meeting was held, with a way to correct the section that it was for. */
  let { model, view, meeting }: DashboardProps & { meeting: number } = $props();

  const { sittings = [], sections = [] } = $derived(view);
  const own = $derived(
    sittings.flatMap((one, i) =>
      one.meeting === meeting && (one.held || one.began !== null) ? { ...one, sitting: i + 1 } : [],
    ),
  );

  function relabel(sitting: number, section: Section | null): void {
    void model.teach({ type: 'label-sitting', sitting, section, ...(sitting < sittings.length && { ended: true }) });
  }
</script>

{#if own.length > 0}
  <div class="card pad-4 stack-2">
    <p class="bold">{m.meetings_held_for()}</p>
    {#each own as { sitting, section, began } (sitting)}
      {const label = $derived(began === null ? m.sitting_was_for() : dateWords(began))}
      <p class="spread">
        <span aria-hidden="true">{label}</span>
        <SectionSelect
          sections={section === null || sections.includes(section) ? sections : [...sections, section]}
          none={m.section_whole()}
          {label}
          value={section}
          onchange={(chosen: Section | null) => relabel(sitting, chosen)}
        />
      </p>
    {/each}
    <p class="small muted">{m.meetings_held_for_words()}</p>
  </div>
{/if}
