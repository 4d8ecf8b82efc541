<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { RecordView, RecordCommand } from '#shared/class/people/records/records.ts';
  import { recall, remember } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { watchRecords } from '../records.svelte.ts';
  import { nameWords } from '../student-names.ts';
  import MergeButton from './MergeButton.svelte';
  import { mergeSuggester } from './suggested-merges.ts';

  /**
   * Reports deletion requests and students off the roster, and offers to merge those whom the roster seems to have. Students
   * may see the screen, so it never says who has asked for deletion, and names nobody while names are hidden.
   */
  interface Props extends DashboardProps {
    onreview?: () => void;
    /** Shows only the merges that are offered, even if the instructor has dismissed them elsewhere. */
    onlyOffers?: boolean;
  }
  let { model, view, onreview, onlyOffers = false }: Props = $props();

  /** Further merge suggestions appear as these are dealt with, so that the notices never fill the screen. */
  const MAX_OFFERS = 2;

  const uid = $props.id();
  const key = untrack(() => `unlisted-seen/${view.code}`);

  /** A guest may stay off the roster all term, so the instructor can dismiss the notice until there are more. */
  let seen = $state(Number(recall(key)));
  let merged = $state.raw<{ readonly from: RecordView; readonly into: RecordView } | null>(null);
  let undoButton = $state<HTMLElement>();
  let isBusy = false;

  const { requests, unlisted } = $derived(view.records);
  const suggests = $derived(unlisted > (onlyOffers ? 0 : seen) && !hidden.names);
  const records = untrack(() => watchRecords(model, () => suggests));
  const offers = $derived.by(() => {
    if (!suggests || records.all === null) return [];
    const matchFor = mergeSuggester(records.all, view);
    return records.all
      .flatMap((from) => {
        const into = matchFor(from);
        return into === null ? [] : [{ from, into }];
      })
      .slice(0, MAX_OFFERS);
  });
  const hasOthers = $derived(unlisted > seen && unlisted > offers.length);

  function see(count: number): void {
    seen = count;
    remember(key, String(count));
  }

  $effect(() => {
    if (unlisted < seen) see(unlisted);
  });

  /** The undo notice disappears when the class moves on. The merge can still be undone from the student's record. */
  const moment = $derived([view.meeting, view.sittings?.length, view.agenda.at].join());
  $effect(() => {
    void moment;
    merged = null;
  });

  async function run(command: RecordCommand, outcome: typeof merged): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    const refusal = await records.run(command);
    isBusy = false;
    model.refusal = refusal;
    if (refusal !== null) return;
    merged = outcome;
    await tick();
    undoButton?.focus();
  }

  function merge(from: RecordView, into: RecordView): void {
    void run({ type: 'merge', from: from.record, into: into.record }, { from, into });
  }
</script>

<div class="no-gap" role="status">
  {#if merged !== null && !hidden.names}
    {const { from, into } = $derived(merged)}
    <Notice icon="check" onclose={() => (merged = null)}>
      {m.students_notice_merged({ typed: nameWords(from), name: nameWords(into) })}
      {#snippet action()}
        <button
          class="button"
          bind:this={undoButton}
          onclick={({ detail }) => detail <= 1 && void run({ type: 'unmerge', record: from.record }, null)}
        >
          {m.student_unmerge()}
        </button>
      {/snippet}
    </Notice>
  {/if}
  {#each offers as { from, into }, i (from.record)}
    <Notice icon="person">
      <span class="breaks" id="{uid}-{from.record}">{m.students_notice_stranger({ name: nameWords(from) })}</span>
      {#snippet action()}
        <MergeButton {into} describedby="{uid}-{from.record}" onmerge={() => merge(from, into)} />
        {#if !onlyOffers && requests === 0 && !hasOthers && i === offers.length - 1}{@render choices()}{/if}
      {/snippet}
    </Notice>
  {/each}
  {#if !onlyOffers && (requests > 0 || hasOthers)}
    <Notice icon="person" action={choices}>
      {#if requests > 0}{m.students_notice_requests({ count: requests })}{/if}
      {#if hasOthers}{m.students_notice_unlisted({ count: unlisted })}{/if}
    </Notice>
  {/if}
</div>

{#snippet choices()}
  <button class="button" onclick={onreview}>{m.students_review()}</button>
  {#if requests === 0}<button class="button plain" onclick={() => see(unlisted)}>{m.students_dismiss()}</button>{/if}
{/snippet}
