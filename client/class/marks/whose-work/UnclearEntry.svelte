<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import type { UnclearStudent } from '#shared/class/marks/whose-work/unclear-students.ts';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import { m } from '#messages';
  import { columnIdWords } from '#client/ui/words/gradebook.ts';
  import { studentRecordLabel } from '#client/ui/words/identities.ts';
  import { listed, sentenceGap } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { isNumbered } from '../../people/search.ts';
  import { nameWords } from '../../people/student-names.ts';

  /** A student who may be somebody else: their work, whom they may be, and the two things to do about it. */
  interface Props extends DashboardProps {
    entry: UnclearStudent;
    student: RecordView;
    records: ReadonlyMap<RecordId, RecordView>;
    /** Merges at once. */
    onmerge: (into: RecordId) => void;
    /** Opens the dialog, at its search if there is no `into`. */
    onchoose: (into?: RecordId) => void;
    onapart: () => void;
    onlink: (record: RecordId) => void;
  }
  let { model, view, entry, student, records, onmerge, onchoose, onapart, onlink }: Props = $props();

  const uid = $props.id();

  const { columns, disowned } = $derived(entry);
  const near = $derived(
    entry.fits.flatMap(({ record, mustChoose }) => {
      const other = records.get(record);
      return other ? { other, mustChoose } : [];
    }),
  );
  /** A student who has disowned the work isn't suggested for it. */
  const fits = $derived(disowned ? [] : near);
  const owner = $derived(near.length === 1 ? near[0]?.other : undefined);
  /** A merge would leave the record with whoever was first to type the name, and sign this student out. */
  const rival = $derived(isNumbered(student) && !disowned && !owner?.verified ? owner : undefined);
  const facts = $derived([
    student.unlisted !== undefined && (student.dropped ? m.book_dropped() : m.dashboard_unlisted()),
    columns.length > 0 ? listed(columns.map((id) => columnIdWords(id, view))) : m.unclear_no_work(),
  ]);

  /** The second click of a double click would land on the next student. */
  const once =
    (act: () => void) =>
    ({ detail }: MouseEvent) =>
      detail < 2 && act();
</script>

<section class="stack-2 one-column" aria-labelledby={uid}>
  <div class="breaks">
    <div class="spread wrap-0-3">
      <h3 class="heading-3" id={uid}><bdi>{nameWords(student)}</bdi></h3>
      {#if fits.length > 0}
        <button
          class="bare-button text-button small"
          aria-describedby={uid}
          aria-haspopup="dialog"
          onclick={once(() => onchoose())}
        >
          {m.merge_back()}
        </button>
      {/if}
    </div>
    <p class="small muted capital">{facts.filter(Boolean).join(' · ')}</p>
    {#if disowned}
      <p class="small">
        <b>
          {owner ? m.unclear_disowned_by({ name: nameWords(owner) }) : m.unclear_disowned()}
        </b>{sentenceGap()}{m.unclear_disowned_next()}
      </p>
    {/if}
    {#if rival !== undefined && model.may('co-instructor')}
      <p class="small muted">
        {m.unclear_rival({ name: nameWords(rival) })}
        <button class="bare-button text-button" aria-haspopup="dialog" onclick={() => onlink(rival.record)}>
          {m.student_link_show()}
        </button>
      </p>
    {/if}
  </div>
  <p class="wrap-2">
    {#each fits as { other, mustChoose } (other.record)}
      <button
        class="button breaks"
        aria-describedby={uid}
        aria-haspopup={mustChoose ? 'dialog' : undefined}
        onclick={once(() => (mustChoose ? onchoose : onmerge)(other.record))}
      >
        {m.student_merge_into({ name: fits.length > 1 ? studentRecordLabel(other) : nameWords(other) })}
      </button>
    {:else}
      <button class="button" aria-describedby={uid} aria-haspopup="dialog" onclick={once(() => onchoose())}>
        {m.unclear_merge_search()}
      </button>
    {/each}
    <button class="button" aria-describedby={uid} onclick={once(onapart)}>{m.unclear_apart()}</button>
  </p>
</section>
