<script lang="ts">
  import type { Attendee } from '#shared/class/marks/attendance.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import NameList from '../../base/parts/NameList.svelte';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { hasHeldMeeting } from '../../people/sections/sections.ts';

  /** Who came to a meeting, by section. Nobody is absent until their section has met. */
  let { view, meeting, students }: { view: DashboardView; meeting: number; students: readonly Attendee[] } = $props();

  const { sections = [], sittings } = $derived(view);
</script>

<h2 class="heading-5">{m.meetings_attendance()}</h2>
{#each [...sections, null] as section (section)}
  {const own = $derived(students.filter((one) => one.section === section))}
  {const present = $derived(own.filter((one) => one.present))}
  {const active = $derived(own.filter((one) => one.tookPart))}
  {const hasMet = $derived(
    section === null || sittings === undefined || hasHeldMeeting(sittings, { meeting, section }),
  )}
  {#if (hasMet ? own : present).length > 0}
    <Fold
      heading={section ?? (sections.length > 0 ? m.section_none() : m.assign_to_all())}
      beside={m.meetings_came({ count: present.length, all: own.length })}
    >
      <div class="stack-2">
        {#if hasMet}<NameList label={m.meetings_absent()} students={own.filter((one) => !one.present)} />{/if}
        <NameList label={m.meetings_only_opened()} students={present.filter((one) => !one.tookPart)} />
        <NameList label={m.meetings_took_part()} students={active} />
        <p class="small muted">{m.meetings_present_words()}</p>
      </div>
    </Fold>
  {/if}
{/each}
