<script lang="ts">
  import { untrack } from 'svelte';
  import {
    cellOf,
    homeworkColumn,
    type Gradebook,
    type GradebookColumn,
    type GradebookRow,
  } from '../../../shared/class/marks/gradebook.ts';
  import { MARK_KINDS, type MarkKind } from '../../../shared/class/model/marks.ts';
  import { LONGEST_NOTE, type Adjustment } from '../../../shared/class/students/records.ts';
  import { protocolOfLesson } from '../../../shared/course/lesson-outlines.ts';
  import { protocolIn } from '../../../shared/game/protocol-id.ts';
  import type { Concept } from '../../../shared/questions/concepts.ts';
  import { plainText } from '../../../shared/room/typed-text.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { classProtocols } from '../../class/class-protocols.ts';
  import EvidenceList from '../../class/EvidenceList.svelte';
  import { replaysHere } from '../../class/replays.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry } from '../../net/retry-when-busy.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import TextField from '../../parts/TextField.svelte';
  import { conceptWords } from '../../words/by-id.ts';
  import { deadlineWords, dateWords } from '../../words/dates.ts';
  import { markWords } from '../../words/marks.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import DeadlineField from '../DeadlineField.svelte';
  import CorrectKey from '../../class/CorrectKey.svelte';
  import { Fetched } from '../../net/fetched.svelte.ts';
  import { scopeOf } from './column-details.ts';
  import { cellWordsInFull, columnWords } from '../../words/gradebook.ts';

  /** One student's meeting or homework: the computed marks, the instructor's adjustments, and the evidence. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    book: Gradebook;
    row: GradebookRow;
    column: GradebookColumn;
    /** Puts the evidence first, and only that for this concept. */
    concept?: Concept | undefined;
    onsaved: () => Promise<unknown>;
    onclose: () => void;
  }
  let { model, view, book, row, column, concept, onsaved, onclose }: Props = $props();

  const uid = $props.id();

  const cellAt = (one: GradebookColumn, kind: MarkKind = 'understanding') =>
    cellOf(book, row, book.columns.indexOf(one), kind);
  const stored = untrack(() => cellAt(column).adjustment);
  const work = new Fetched(
    () => model.request('evidence', { scope: scopeOf(column), who: row.record }),
    () => view.marking.changes,
    { pause: () => 1000 },
  );

  const assignment = $derived(view.assignments.find((one) => homeworkColumn(one.assignment) === column.id));
  const attempts = untrack(() => {
    const number = assignment && 'lesson' in assignment ? assignment.assignment : null;
    return number === null ? null : withRetry(() => model.request('results', { assignment: number }));
  });
  const protocols = classProtocols();
  const replays = replaysHere();

  const typed = $state({
    understanding: String(stored.understanding ?? ''),
    participation: String(stored.participation ?? ''),
  });
  let excused = $state(stored.excused === true);
  let withEarlier = $state(false);
  let note = $state(stored.note ?? '');
  let invalid = $state<MarkKind | null>(null);
  let error = $state.raw<(() => string) | null>(null);
  let deadline = $state<DeadlineField>();
  let isEdited = false;
  let replayError = $state<string | null>(null);
  let form = $state<HTMLFormElement>();

  /**
   * The earlier columns that can be excused along with this one, or whose excuse can be withdrawn with it. A column
   * with an override or an extension is never among them, because an adjustment replaces the one before.
   */
  const earlier = $derived(
    book.columns.filter((one) => {
      if (!isBefore(one, column)) return false;
      const { state, adjustment } = cellAt(one);
      const others = Object.keys(adjustment).filter((field) => field !== 'excused' && field !== 'note');
      if (others.length > 0) return false;
      if (!excused) return stored.excused === true && state === 'excused';
      const isMissed = state === 'incomplete' || cellAt(one, 'participation').state === 'missing';
      return isMissed && adjustment.note === undefined;
    }),
  );

  /** A meeting and a homework are ordered by their dates, or by their numbers if one has no date. */
  function isBefore(one: GradebookColumn, other: GradebookColumn): boolean {
    if ('meeting' in one === 'meeting' in other) return book.columns.indexOf(one) < book.columns.indexOf(other);
    const dateOf = (its: GradebookColumn) => ('meeting' in its ? its.began : its.until);
    const [from, to] = [dateOf(one), dateOf(other)];
    const placeOf = (its: GradebookColumn) => ('meeting' in its ? its.meeting : its.assignment + 0.5);
    return from !== null && to !== null ? from < to : placeOf(one) < placeOf(other);
  }

  /** What the cell would show without the instructor's adjustments. */
  function computedWords(kind: MarkKind): string {
    const index = book.columns.indexOf(column);
    const { computed = row.marks[index] ?? null } = row.adjusted?.[column.id] ?? {};
    const plain = { ...row, adjusted: { [column.id]: { adjustment: {}, computed } } };
    return cellWordsInFull(cellOf(book, plain, index, kind), column);
  }

  /** Warns once about unsaved changes. */
  function mayClose(): boolean {
    if (!isEdited) return true;
    [isEdited, error] = [false, m.book_unsaved];
    form?.querySelector<HTMLElement>('.primary')?.focus();
    return false;
  }

  async function save(changes: readonly (readonly [readonly GradebookColumn[], Adjustment])[]): Promise<void> {
    error = null;
    for (const [columns, adjustment] of changes.filter(([some]) => some.length > 0)) {
      const command = { type: 'adjust', record: row.record, columns: columns.map(({ id }) => id), adjustment } as const;
      const reply = await withRetry(() => model.request('records', { command }));
      if (!reply.ok) return void (error = () => refusalWords(reply));
    }
    await onsaved();
    // Closing the element, unlike removing it, returns the focus to the cell.
    form?.closest('dialog')?.close();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const marks = MARK_KINDS.map((kind) => [kind, plainText(typed[kind]).trim()] as const).filter(
      ([, text]) => text !== '' && !excused,
    );
    invalid = marks.find(([, text]) => !/^\d+$/.test(text) || Number(text) > 100)?.[0] ?? null;
    if (invalid !== null) return document.getElementById(`${uid}-${invalid}`)?.focus();
    const until = deadline ? deadline.read() : (stored.until ?? null);
    if (until === 'invalid') return;
    const common = { ...(excused && { excused: true as const }), ...(note.trim() !== '' && { note: note.trim() }) };
    const overrides = Object.fromEntries(marks.map(([kind, text]) => [kind, Number(text)]));
    void save([
      [[column], { ...overrides, ...common, ...(until !== null && { until }) }],
      [withEarlier ? earlier : [], excused ? common : {}],
    ]);
  }
</script>

{#snippet evidence()}
  <section class="stack-2">
    <h3 class="heading-3">{concept === undefined ? m.book_evidence() : conceptWords(concept)}</h3>
    {#if concept === undefined && attempts && assignment && 'lesson' in assignment}
      {@const outcomes = protocolIn(protocols, protocolOfLesson(assignment.lesson.id)).dashboard.outcomes}
      {#await attempts then reply}
        <ol>
          {#each reply.ok ? reply.attempts.filter((one) => one.record === row.record) : [] as { room, number, begun, result, session } (room)}
            {@const replay = result && session !== null ? replays(session) : null}
            <li class="spread ruled">
              <p>
                <b>{m.assign_attempt({ number })}</b> <span class="small quiet">{dateWords(begun)}</span><br />
                {#if result === null}{m.assign_unfinished()}{:else}
                  {m.assign_goals({ count: result.goals.filter(Boolean).length, all: result.goals.length })} ·
                  {outcomes[result.outcome]?.()} · {m.keep_violations({ count: result.broken.length })}
                {/if}
              </p>
              {#if replay !== null}
                {@const label = m.assign_about({ what: m.library_replay(), title: m.assign_attempt({ number }) })}
                <button class="button" aria-label={label} onclick={async () => (replayError = await replay(0))}>
                  {m.library_replay()}
                </button>
              {/if}
            </li>
          {/each}
        </ol>
        {#if !reply.ok || replayError !== null}<p class="fault-text" role="alert">
            {reply.ok ? replayError : refusalWords(reply)}
          </p>{/if}
      {/await}
    {/if}
    {#if work.refusal !== null}
      <p class="fault-text" role="alert">{refusalWords(work.refusal)}</p>
    {:else if work.answer === null}
      <p class="quiet">{m.keep_coming()}</p>
    {:else if work.answer.evidence.length === 0}
      <p class="quiet">{m.book_no_evidence()}</p>
    {:else}
      {@const {
        marks: { graded },
        evidence: all,
      } = work.answer}
      {#if concept === undefined && graded !== undefined && graded.size > 0}<p>{m.book_graded(graded)}</p>{/if}
      <EvidenceList evidence={all.filter((one) => concept === undefined || one.concept === concept)}>
        {#snippet belowOwn(question, index)}
          {#if 'meeting' in column}<CorrectKey meeting={column.meeting} {index} {question} {model} />{/if}
        {/snippet}
      </EvidenceList>
    {/if}
  </section>
{/snippet}

<Dialog
  title={m.assign_about({ what: row.name ?? m.room_nameless(), title: columnWords(column) })}
  {onclose}
  {mayClose}
>
  {#if concept !== undefined}{@render evidence()}{/if}
  <form class="stack-2" novalidate bind:this={form} onsubmit={submit} oninput={() => (isEdited = true)}>
    <div class="marks">
      {#each MARK_KINDS as kind (kind)}
        <div class="stack-1">
          <p id="{uid}-{kind}-computed">
            <b>{markWords(kind)}</b><br />{m.book_computed({ mark: computedWords(kind) })}
          </p>
          <TextField
            id="{uid}-{kind}"
            label={m.book_override()}
            aria-label={m.assign_about({ what: m.book_override(), title: markWords(kind) })}
            note="{uid}-{kind}-computed"
            inputmode="numeric"
            autocomplete="off"
            disabled={excused}
            bind:value={typed[kind]}
            error={invalid === kind ? m.book_override_invalid() : null}
          />
        </div>
      {/each}
    </div>
    <label class="option">
      <input class="tick-box" type="checkbox" bind:checked={excused} onchange={() => (withEarlier = false)} />
      {m.book_excuse()}
    </label>
    {#if earlier.length > 0}
      {@const columns = earlier.map(columnWords).join(m.list_comma())}
      <label class="option">
        <input class="tick-box" type="checkbox" bind:checked={withEarlier} />
        {excused ? m.book_excuse_earlier({ columns }) : m.book_unexcuse_earlier({ columns })}
      </label>
    {/if}
    {#if 'assignment' in column && !row.unassigned?.includes(column.id) && (column.until !== null || column.open !== true || stored.until !== undefined)}
      {@const due = column.until}
      <DeadlineField
        bind:this={deadline}
        initial={stored.until ?? null}
        after={due}
        label={due === null ? m.book_extend() : m.book_extend_from({ time: deadlineWords(due) })}
      />
    {/if}
    <TextField id="{uid}-note" label={m.book_note()} maxlength={LONGEST_NOTE} autocomplete="off" bind:value={note} />
    {#if error !== null}<p class="fault-text" role="alert">{error()}</p>{/if}
    <p class="line-2">
      <button class="button primary">{m.book_save()}</button>
      {#if Object.keys(stored).length > 0}
        <button class="button" type="button" onclick={() => void save([[[column], {}]])}>{m.book_undo()}</button>
        <span class="small quiet">{m.book_undo_one()}</span>
      {/if}
    </p>
  </form>
  {#if concept === undefined}{@render evidence()}{/if}
</Dialog>

<style>
  .marks {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    align-items: start;
    gap: var(--s-3);
  }
  .marks :global(input:disabled) {
    opacity: 0.5;
  }
</style>
