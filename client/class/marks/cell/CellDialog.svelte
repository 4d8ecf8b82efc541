<script lang="ts">
  import { untrack, type ComponentProps } from 'svelte';
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import { columnTraits } from '#shared/class/marks/gradebook.ts';
  import { SHORTEST_ACTIVITY_MS } from '#shared/class/meetings/participation/counting.ts';
  import { protocolOfLesson } from '#shared/learning/course/lesson-outlines.ts';
  import { isMistakeIn } from '#shared/engine/game/outline.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import NeededConcepts from '../standings/NeededConcepts.svelte';
  import type { Activity } from '#shared/class/base/activities.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import ActivityList from '../../evidence/ActivityList.svelte';
  import CellMarks from '../../evidence/grids/CellMarks.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import EvidenceList from '../../evidence/EvidenceList.svelte';
  import { providedReplays } from '../../base/replays.ts';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { ruleListWords } from '#client/ui/words/by-id.ts';
  import { dateWords } from '#client/ui/words/dates.ts';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import ConflictCard from './ConflictCard.svelte';
  import RestartHomework from '../../homework/RestartHomework.svelte';
  import AdjustmentForm from './AdjustmentForm.svelte';
  import CorrectKey from '../../evidence/CorrectKey.svelte';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { columnWords } from '#client/ui/words/gradebook.ts';
  import ItemResults from './ItemResults.svelte';
  import MarkHistory from './MarkHistory.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  interface Props extends DashboardProps, Omit<ComponentProps<typeof AdjustmentForm>, 'model'> {
    onclose: () => void;
  }
  let { model, view, book, row, column, isGone, refresh, onclose }: Props = $props();

  const { scope, part } = $derived(columnTraits(column));
  const work = new LiveQuery(
    () => model.request('evidence', { scope: scope ?? { meeting: 0 }, who: row.record }),
    () => scope && `${row.record} ${view.marking.changes} ${view.records.changes}`,
    { pause: () => 1000 },
  );

  const assignment = $derived(view.assignments.find((one) => homeworkColumnId(one.assignment) === column.id));
  const lesson = $derived(assignment && 'lesson' in assignment ? assignment.assignment : null);
  const results = new LiveQuery(
    () => model.request('results', { assignment: lesson ?? 0 }),
    () => (lesson === null ? null : view.marking.changes),
    { pause: () => 1000 },
  );
  const protocols = classProtocols();
  const replays = providedReplays();

  const opened = untrack(() => row);
  const name = $derived(row.name ?? m.room_nameless());
  const hasNamesake = $derived(book.rows.some((one) => one.record !== row.record && one.name === row.name));
  const isUngraded = $derived(columnTraits(column).isUngraded || row.ungraded?.includes(column.id) === true);

  const adjustment = $derived(row.adjusted?.[column.id]?.adjustment);
  const weakest = $derived(work.answer?.marks.weakest ?? []);

  /** Whether the form is open. It starts open for an uploaded mark, which has no evidence to show. */
  let isChanging = $state(untrack(() => scope === null));
  let replayError = $state<string | null>(null);
  let form = $state<AdjustmentForm>();
  let excuseRefusal = $state.raw<Failure | null>(null);
  let settled = $state('');
  let outcome = $state<HTMLElement>();

  /** If the form has unsaved changes, opens it so that its warning is visible. */
  function mayClose(): boolean {
    if (form?.mayClose() !== false) return true;
    isChanging = true;
    return false;
  }

  /** The button that settled the conflict has gone, so the focus moves to the outcome. */
  async function finish(words: string): Promise<void> {
    settled = words;
    await Promise.all([work.refresh(), refresh()]);
    outcome?.focus();
  }

  async function excuse(activity: Activity, on: boolean): Promise<void> {
    if (column.kind !== 'meeting') return;
    const command = { type: 'excuse', record: row.record, meeting: column.meeting, activity, on } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    excuseRefusal = reply.ok ? null : reply;
    await Promise.all([work.refresh(), refresh()]);
  }
</script>

{#snippet evidence()}
  <section class="stack-2">
    <h3 class="heading-3">{m.book_evidence()}</h3>
    {#if isUngraded}<p>{m.book_cell_ungraded_why({ seconds: SHORTEST_ACTIVITY_MS / 1000 })}</p>{/if}
    {#if weakest.length > 0 && scope !== null}
      <NeededConcepts {model} {view} student={row} concepts={weakest} {scope} />
    {/if}
    {#if part !== 'legacy'}
      <ActivityList activities={work.answer?.activities} onexcuse={model.may('marker') ? excuse : undefined} />
      <Fault of={excuseRefusal} />
    {/if}
    {#if assignment && 'lesson' in assignment}
      {const { outline, dashboard } = $derived(protocolIn(protocols, protocolOfLesson(assignment.lesson.id)))}
      <ol>
        {#each
          results.answer?.attempts.filter((one) => one.record === row.record) ?? [] as {
            room,
            number,
            begun,
            result,
            session,
          } (room)
        }
          {const replay = $derived(result && session !== null ? replays(session) : null)}
          <li class="spread ruled">
            <p>
              <b>{m.assign_attempt({ number })}</b> <span class="small quiet">{dateWords(begun)}</span><br />
              {#if result === null}
                {m.assign_unfinished()}
              {:else}
                {const rules = $derived(
                  result.broken.flatMap(({ rule }) => (isMistakeIn(outline, rule) ? [rule] : [])),
                )}
                {m.assign_goals({ count: result.goals.filter(Boolean).length, all: result.goals.length })} ·
                {dashboard?.outcomes[result.outcome]?.()} ·
                {rules.length === 0 ? m.dawn_star_clean() : m.board_slips({ rules: ruleListWords(rules) })}
              {/if}
            </p>
            {#if replay !== null}
              {const label = $derived(
                m.assign_about({ what: m.library_replay(), title: m.assign_attempt({ number }) }),
              )}
              <button class="button" aria-label={label} onclick={async () => (replayError = await replay(0))}>
                {m.library_replay()}
              </button>
            {/if}
          </li>
        {/each}
      </ol>
      <Fault of={results.refusal ?? replayError} />
    {/if}
    {#if assignment && 'task' in assignment && assignment.task.kind === 'course'}
      <ItemResults {model} {book} rows={[row]} assignment={assignment.assignment} items={assignment.task.items} />
    {/if}
    {#if work.refusal !== null}
      <Fault of={work.refusal} />
    {:else if work.answer === null}
      <p class="quiet">{m.keep_coming()}</p>
    {:else if work.answer.evidence.length === 0}
      <p class="quiet">{m.book_no_evidence()}</p>
    {:else}
      <EvidenceList isBare={work.answer.marks.mastered !== undefined} evidence={work.answer.evidence} {isUngraded}>
        {#snippet belowOwn(question, index)}
          {#if scope !== null}<CorrectKey {scope} {index} {question} {model} />{/if}
        {/snippet}
      </EvidenceList>
    {/if}
  </section>
{/snippet}

<Dialog
  title={m.assign_about({ what: hasNamesake ? withIdentifier(name, row) : name, title: columnWords(column) })}
  {onclose}
  {mayClose}
>
  {#if row.record !== opened.record}
    <p role="status">{m.book_merged({ former: opened.name ?? m.room_nameless(), name })}</p>
  {/if}
  <div aria-live="polite"><CellMarks {book} {row} {column} work={work.answer} /></div>
  {#if adjustment?.note !== undefined}
    <p class="breaks"><bdi>{adjustment.note}</bdi></p>
  {/if}
  <p class="bold breaks no-gap no-outline" tabindex="-1" role="status" bind:this={outcome}>{settled}</p>
  <ConflictCard
    {model}
    {book}
    {row}
    {column}
    heading={m.conflict_heading()}
    ondone={(words: string) => void finish(words)}
  />
  {#if model.may('marker')}
    <Fold heading={m.book_change()} kept bind:open={isChanging}>
      <div class="stack-3">
        <AdjustmentForm bind:this={form} {model} {book} {row} {column} {isGone} {refresh} />
        {#if
          column.kind === 'homework' && !isGone && !row.unassigned?.includes(column.id) && model.may('co-instructor')
        }
          <Fold heading={m.restart_heading()}>
            <RestartHomework {model} record={row.record} {name} assignment={column.assignment} />
          </Fold>
        {/if}
      </div>
    </Fold>
  {/if}
  {#if !isGone}<MarkHistory {model} {view} record={row.record} {column} />{/if}
  {#if scope !== null && !isGone}{@render evidence()}{/if}
</Dialog>
