<script lang="ts">
  import { untrack } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import AssignPractice from '#client/class/marks/standings/AssignPractice.svelte';
  import NeedList from '#client/class/marks/standings/NeedList.svelte';
  import OpenWithNeeds from '#client/class/marks/standings/OpenWithNeeds.svelte';
  import { latestMeeting } from '#client/class/meetings/term.ts';
  import { watchMeeting } from '#client/class/meetings/watch-meeting.svelte.ts';

  /** What the class needs most now, with the two ways to act on it. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    /** Null until they have arrived. */
    needs: readonly ClassNeed[] | null;
    /** The next meeting that hasn't begun, if one is planned. Another creates a new component. */
    meeting: MeetingKey | undefined;
  }
  let { model, view, address, needs, meeting }: Props = $props();

  const uid = $props.id();
  const watched = untrack(() => (meeting === undefined ? null : watchMeeting(model, () => view, meeting, {})));
</script>

<section class="card pad-4 stack-2 one-column" aria-labelledby={uid}>
  <h2 class="heading-4" id={uid}>{m.reteach_heading()}</h2>
  {#if hidden.outcomes}
    <p class="muted">{m.results_hidden()}</p>
  {:else if needs?.length === 0}
    <p class="muted">{latestMeeting(view) === 0 ? m.reteach_empty() : m.quiz_revisit_nothing()}</p>
  {:else if needs !== null}
    <NeedList {needs} onstudents={(filter: Concept) => address.showStudents({ filter })} />
    <div class="actions line-2">
      <AssignPractice {model} {view} />
      {#if watched?.meeting}<OpenWithNeeds {model} view={watched.view} {needs} />{/if}
    </div>
  {/if}
</section>

<style>
  section {
    align-content: start;
  }
  .actions {
    padding-top: var(--s-1);
  }
</style>
