<script lang="ts">
  import type { LimitWarning } from '#shared/wire/class-view.ts';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import DeviceNotices from '../../marks/flags/DeviceNotices.svelte';
  import OutageNotices from '../../homework/OutageNotices.svelte';
  import WaitingTeachers from '../../lms/WaitingTeachers.svelte';
  import MatchAccounts from '../../people/records/MatchAccounts.svelte';

  /** What awaits the instructor on every tab: limits that are near, moved deadlines, flagged marks, and accounts that wait. */
  let { model, view }: DashboardProps = $props();
  const SENTENCES = {
    size: m.near_limit_size,
    disk: m.near_limit_disk,
    students: m.near_limit_students,
    assignments: m.near_limit_assignments,
    lessons: m.near_limit_lessons,
    attempts: m.near_limit_attempts,
  };

  /** A dismissed warning comes back once its limit is reached, or when the page is loaded again. */
  const keyOf = ({ limit, assignment, used, most }: LimitWarning): string => `${limit} ${assignment} ${used >= most}`;
  let dismissed = $state.raw<readonly string[]>([]);
  let opened = $state<'students' | 'teachers' | null>(null);
</script>

<!-- The notice names nobody, because students may see the screen. -->
{#snippet waiting(words: string, button: string, who: typeof opened)}
  <Notice icon="person">
    {words}
    {#snippet action()}
      {#if hidden.names}
        <NamesSwitch />
      {:else}
        <button class="button" aria-haspopup="dialog" onclick={() => (opened = who)}>{button}</button>
      {/if}
    {/snippet}
  </Notice>
{/snippet}

<div class="screen-only" role="status">
  {#each view.warnings.filter((one) => !dismissed.includes(keyOf(one))) as warning (keyOf(warning))}
    <Notice icon="warn" onclose={() => (dismissed = [...dismissed, keyOf(warning)])}>
      {SENTENCES[warning.limit]({ assignment: 0, ...warning })}
    </Notice>
  {/each}
  <OutageNotices {model} {view} />
  {#if view.waitingAccounts !== undefined}
    {@render waiting(m.waiting_notice({ count: view.waitingAccounts }), m.waiting_open(), 'students')}
  {/if}
  {#if view.course && view.course.teachers > 0 && model.may('owner')}
    {@render waiting(m.lms_teachers_notice({ count: view.course.teachers }), m.students_review(), 'teachers')}
  {/if}
</div>
<DeviceNotices {model} {view} />
{#if opened === 'students'}<MatchAccounts {model} {view} onclose={() => (opened = null)} />{/if}
{#if opened === 'teachers'}<WaitingTeachers {model} {view} onclose={() => (opened = null)} />{/if}
