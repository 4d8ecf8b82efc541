<script lang="ts">
  import type { LimitWarning } from '#shared/wire/class-view.ts';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import OutageNotices from '../../homework/OutageNotices.svelte';
  import WaitingTeachers from '../../lms/WaitingTeachers.svelte';
  import UnclearDialog from '../../marks/whose-work/UnclearDialog.svelte';
  import JoiningNotices from '../../people/joining/JoiningNotices.svelte';
  import MatchAccounts from '../../people/records/MatchAccounts.svelte';

  /** What awaits the instructor on every tab: limits that are near, moved deadlines, and people who wait or may be somebody else. */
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
  let opened = $state<'students' | 'teachers' | 'unclear' | null>(null);
  /** The list keeps nobody waiting, so its notice can be closed until the list grows. */
  let unclearSeen = $state(0);

  const unclear = $derived(view.unclear ?? 0);
  $effect(() => {
    if (unclear < unclearSeen) unclearSeen = unclear;
  });
</script>

<!-- The notice names nobody, because students may see the screen. -->
{#snippet waiting(words: string, button: string, who: typeof opened, onclose?: () => void)}
  <Notice icon="person" {...onclose && { onclose }}>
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

<div class="screen-only" role="status" style:--words="9rem">
  {#each view.warnings.filter((one) => !dismissed.includes(keyOf(one))) as warning (keyOf(warning))}
    <Notice icon="warn" onclose={() => (dismissed = [...dismissed, keyOf(warning)])}>
      {SENTENCES[warning.limit]({ assignment: 0, ...warning })}
    </Notice>
  {/each}
  <OutageNotices {model} {view} />
  <JoiningNotices {model} {view} />
  {#if view.waitingAccounts !== undefined}
    {@render waiting(m.waiting_notice({ count: view.waitingAccounts }), m.waiting_open(), 'students')}
  {/if}
  {#if view.course && view.course.teachers > 0 && model.may('owner')}
    {@render waiting(m.lms_teachers_notice({ count: view.course.teachers }), m.students_review(), 'teachers')}
  {/if}
  {#if unclear > unclearSeen}
    {@render waiting(
      m.unclear_notice({ count: unclear }),
      m.students_review(),
      'unclear',
      () => (unclearSeen = unclear),
    )}
  {/if}
</div>
{#if opened === 'unclear'}<UnclearDialog {model} {view} onclose={() => (opened = null)} />{/if}
{#if opened === 'students'}<MatchAccounts {model} {view} onclose={() => (opened = null)} />{/if}
{#if opened === 'teachers'}<WaitingTeachers {model} {view} onclose={() => (opened = null)} />{/if}
