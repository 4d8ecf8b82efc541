<script lang="ts">
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import type { AssignmentView, HomeworkDraftView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { dayWords } from '../../ui/words/dates.ts';
  import { homeworkTitle } from '../../ui/words/homework.ts';
  import Meter from '../evidence/grids/Meter.svelte';
  import { homeworkProgressOf, type HomeworkView } from '../meetings/term.ts';

  interface Props {
    homework: readonly HomeworkView[];
    book: Gradebook | null;
    /** The planned time of the homework's meeting, if that is still to come. */
    planned?: number | null;
    /** The homework's meeting has begun, so a draft is waiting to be assigned. */
    isDue?: boolean;
    mayEdit: boolean;
    onopen: (homework: HomeworkView, assigns: boolean) => void;
    /** Lists the students who haven't finished an assignment. */
    onunfinished: (assignment: number) => void;
  }
  let { homework, book, planned = null, isDue = false, mayEdit, onopen, onunfinished }: Props = $props();

  /** Recomputed with each new gradebook, which is fetched again when a deadline passes. */
  const now = $derived((void book, Date.now()));

  const dueWords = (until: number | null): string => (until === null ? '' : m.homework_due({ day: dayWords(until) }));
</script>

{#snippet name(one: HomeworkView)}
  <button class="bare-button text-button" aria-haspopup="dialog" onclick={() => onopen(one, false)}>
    <bdi>{homeworkTitle(one)}</bdi>
  </button>
{/snippet}

{#snippet draft(one: HomeworkDraftView)}
  <p class="line-1-2">
    {#if mayEdit}{@render name(one)}{:else}<bdi>{homeworkTitle(one)}</bdi>{/if}
    {#if isDue && mayEdit}
      <button
        class="bare-button text-button small bold"
        aria-label={m.assign_about({ what: m.draft_assign(), title: homeworkTitle(one) })}
        onclick={() => onopen(one, true)}
      >
        {m.draft_assign()}
      </button>
    {/if}
    <span class="small muted">
      {[!(isDue && mayEdit) && m.draft_state(), dueWords(one.until)].filter(Boolean).join(' · ')}
    </span>
  </p>
  {#if one.until !== null && one.until < Math.max(now, planned ?? 0)}
    <p class="small bold">{one.until < now ? m.draft_overdue() : m.draft_too_early()}</p>
  {/if}
{/snippet}

{#snippet assigned(one: AssignmentView)}
  {const progress = $derived(book && homeworkProgressOf(book, one))}
  {@render name(one)}
  {#if progress && progress.all > 0}<Meter part={progress.count} whole={progress.all} />{/if}
  <p class="small muted">
    {#if progress && progress.count < progress.all}
      <button class="bare-button text-button" onclick={() => onunfinished(one.assignment)}>
        {m.homework_done(progress)}
      </button>
      ·
    {:else if progress && progress.all > 0}
      {m.homework_done(progress)} ·
    {/if}
    {isOpenForAnySection(one, now) ? dueWords(one.until) || m.assign_open() : m.assign_closed()}
  </p>
{/snippet}

<div class="stack-2">
  <!-- An edit gives a draft a new id. Its line stays, so that the focus can return to it. -->
  {#each homework as one, at (at)}
    <div class="homework">
      {#if 'id' in one}{@render draft(one)}{:else}{@render assigned(one)}{/if}
    </div>
  {/each}
</div>

<style>
  .homework {
    --thickness: 0.375rem;
  }
  .homework > :global(.meter) {
    max-width: 14rem;
  }
  .line-1-2 {
    row-gap: 0;
  }
</style>
