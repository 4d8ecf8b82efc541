<script lang="ts">
  import { untrack } from 'svelte';
  import type { Section, Sitting } from '#shared/class/base/sections.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { currentSittingWords, sittingWords } from '#client/ui/words/gradebook.ts';
  import { isMeetingLive, isUnstarted, meetingTitle } from '../meeting-list.ts';
  import { ownSections } from '../../people/sections/sections.ts';
  import SectionSelect from '../../people/sections/SectionSelect.svelte';
  import { meetingSections, sittingStatusOf } from '../term.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import WhatCounts from '../rooms/WhatCounts.svelte';
  import { positionIn } from '#shared/class/meetings/meeting-list.ts';

  /** Confirms the start of a meeting: says what it would end, and asks which section is meeting if `section` is undefined. */
  interface Props extends DashboardProps {
    meeting: MeetingSummary;
    section: Section | null | undefined;
    onstart: (section: Section | null) => void;
    onclose: () => void;
  }
  let { model, view, meeting, section, onstart, onclose }: Props = $props();

  const hasSections = $derived(meetingSections(view)[0] !== null);
  let chosen = $state(untrack(() => (hasSections ? section : null)));

  const position = $derived(positionIn(view.meetings, meeting.key));
  const next = $derived(view.meetings.findIndex(({ number }) => number === null) + 1);
  const sitting: Sitting = $derived({ meeting: meeting.number ?? next, section: chosen ?? null });
</script>

<Dialog title={m.meetings_start_of({ sitting: meetingTitle(view, meeting) })} {onclose}>
  {#if hasSections}
    <div class="line-2">
      <b aria-hidden="true">{m.sitting_who()}</b>
      <SectionSelect
        sections={ownSections(view)}
        none={view.you?.sections ? undefined : m.section_whole()}
        label={m.sitting_who()}
        value={chosen}
        onchange={(one: Section | null) => (chosen = one)}
      />
    </div>
    {#if chosen !== undefined}
      <p class="small muted">
        {chosen === null ? m.sitting_whole_words() : m.sitting_section_words()}
      </p>
    {/if}
  {/if}
  {#if !isUnstarted(view)}
    <p class="breaks">
      {(isMeetingLive(view) ? m.meetings_ends_live : m.meetings_ends)({ sitting: currentSittingWords(view) })}
    </p>
    <WhatCounts {model} {view} />
  {/if}
  {#if sitting.meeting !== position}
    <p>{m.meetings_moves_up({ meeting: sitting.meeting })}</p>
  {:else if chosen !== undefined && ['held', 'live'].includes(sittingStatusOf(view, sitting))}
    <p class="breaks">{m.meetings_again({ sitting: sittingWords(sitting) })}</p>
  {/if}
  <p>
    <button
      class="button primary"
      aria-disabled={chosen === undefined}
      onclick={({ detail }) => detail < 2 && chosen !== undefined && onstart(chosen)}
    >
      {m.sitting_sure(sitting)}
    </button>
  </p>
</Dialog>
