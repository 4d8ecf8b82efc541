<script lang="ts">
  import type { Gradebook } from '#shared/class/marks/gradebook.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import { m } from '#messages';
  import { dayWords } from '../../ui/words/dates.ts';
  import { homeworkTitle } from '../../ui/words/homework.ts';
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
  }
  let { homework, book, planned = null, isDue = false, mayEdit, onopen }: Props = $props();

  /** Recomputed with each new gradebook, which is fetched again when a deadline passes. */
  const now = $derived((void book, Date.now()));

  function stateOf(one: HomeworkView): string {
    const due = one.until !== null && m.homework_due({ day: dayWords(one.until) });
    if ('id' in one) return [!(isDue && mayEdit) && m.draft_state(), due].filter(Boolean).join(' · ');
    const progress = book && homeworkProgressOf(book, one);
    const state = isOpenForAnySection(one, now) ? [m.homework_open(), due] : [m.homework_closed()];
    return [...state, progress && progress.all > 0 && m.homework_done(progress)].filter(Boolean).join(' · ');
  }
</script>

<!-- An edit gives a draft a new id. Its line stays, so that the focus can return to it. -->
{#each homework as one, at (at)}
  {const title = $derived(homeworkTitle(one))}
  <div>
    {#if 'id' in one && !mayEdit}
      <b><bdi>{title}</bdi></b>
    {:else}
      <button class="bare-button text-button bold" aria-haspopup="dialog" onclick={() => onopen(one, false)}>
        <bdi>{title}</bdi>
      </button>
    {/if}
    <p class="small muted line-1-2">
      {#if 'id' in one && isDue && mayEdit}
        <button
          class="bare-button text-button"
          aria-label={m.assign_about({ what: m.draft_assign(), title })}
          onclick={() => onopen(one, true)}
        >
          {m.draft_assign()}
        </button>
      {/if}
      <span>{stateOf(one)}</span>
    </p>
    {#if 'id' in one && one.until !== null && one.until < Math.max(now, planned ?? 0)}
      <p class="small bold">{one.until < now ? m.draft_overdue() : m.draft_too_early()}</p>
    {/if}
  </div>
{/each}
