<script lang="ts">
  import type { AssignmentView } from '#shared/wire/class-view.ts';
  import Notice from '../../game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { homeworkTitle } from '../../ui/words/homework.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';

  /** Tells the instructor of deadlines that an outage has postponed, and of those that an earlier release let pass in one. */
  let { model, view }: DashboardProps = $props();

  /** A dismissed notice comes back when the page is loaded again, until the new deadline has passed. */
  let dismissed = $state.raw<readonly number[]>([]);

  function close({ assignment, open, until }: AssignmentView): void {
    void model.teach({ type: 'set-assignment', assignment, open: false, until, seen: { open, until } });
  }
</script>

{#each view.assignments as one (one.assignment)}
  {const title = $derived(homeworkTitle(one))}
  {#if one.lapsed}
    <Notice icon="warn">
      {m.outage_lapsed({ title })}
      {#snippet action()}
        {#if model.may('co-instructor')}
          <button class="button" onclick={() => close(one)}>{m.outage_close()}</button>
        {/if}
      {/snippet}
    </Notice>
  {:else if one.movedTo !== undefined && one.movedTo > Date.now() && !dismissed.includes(one.assignment)}
    <Notice icon="warn" onclose={() => (dismissed = [...dismissed, one.assignment])}>
      {m.outage_moved({ title, when: deadlineWords(one.movedTo) })}
    </Notice>
  {/if}
{/each}
