<script lang="ts">
  import type { Gradebook, GradebookRow } from '#shared/class/marks/gradebook.ts';
  import type { MarkPair } from '#shared/class/model/marks.ts';
  import type { ClaimDoubt, ClaimView } from '#shared/wire/class-view.ts';
  import type { Requests } from '#shared/wire/schemas.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { columnWords } from '#client/ui/words/gradebook.ts';
  import { markKindWords } from '#client/ui/words/marks.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';

  /** Two devices under one name: the work of both, and the ways to settle it. */
  interface Props {
    model: Pick<ClassModel, 'request' | 'may'>;
    claim: ClaimView;
    book: Gradebook;
    row: GradebookRow;
  }
  let { model, claim, book, row }: Props = $props();

  type Verdict = Pick<Requests['answerClaim'], 'admit' | 'instead'>;

  const uid = $props.id();
  const DOUBTS: Readonly<Record<ClaimDoubt, () => string>> = {
    repeated: m.claim_repeated,
    contested: m.claim_contested,
    connected: m.claim_connected,
    personal: m.claim_personal,
  };

  let refusal = $state.raw<Failure | null>(null);

  const name = $derived(row.name ?? m.room_nameless());
  const second = $derived(row.waiting?.find((one) => one.claim === claim.claim));
  const work = $derived(
    book.columns.flatMap((column, i) => {
      const own = row.adjusted?.[column.id]?.computed ?? row.marks[i] ?? null;
      const other = second?.marks[i] ?? null;
      const isShown = claim.joined ? other !== null : column.kind !== 'upload' && (own ?? other) !== null;
      return isShown ? [{ column, sides: [own, other] }] : [];
    }),
  );

  const verdicts = $derived.by((): readonly (readonly [string, Verdict])[] => {
    const changesMarks = model.may('marker');
    if (claim.joined)
      return changesMarks
        ? [
            [m.claim_count_first(), { admit: false }],
            [m.claim_count_second(), { admit: true }],
          ]
        : [];
    const isRepeated = claim.repeated !== undefined;
    return [
      [isRepeated ? m.claim_same_first() : m.claim_same(), { admit: true }],
      ...(isRepeated && changesMarks ? [[m.claim_same_second(), { admit: true, instead: 'work' }] as const] : []),
      [m.claim_only_first({ name }), { admit: false }],
      ...(!claim.proven && changesMarks
        ? [[m.claim_only_second({ name }), { admit: true, instead: 'device' }] as const]
        : []),
    ];
  });

  function markWords(marks: MarkPair | null): string {
    if (marks === null) return '–';
    return book.gradeBy === 'understanding' && (marks.ungraded || marks.incomplete)
      ? m.claim_took_part()
      : String(marks[book.gradeBy]);
  }

  /** The second click of a double click would land on the next student's card. */
  async function settle({ detail }: MouseEvent, verdict: Verdict): Promise<void> {
    if (detail > 1) return;
    const reply = await withRetry(() => model.request('answerClaim', { claim: claim.claim, ...verdict }));
    refusal = reply.ok ? null : reply;
  }
</script>

<div class="stack-2 one-column ruled" role="group" aria-labelledby={uid}>
  <h3 class="heading-4 breaks" id={uid}><bdi>{name}</bdi></h3>
  {#if claim.doubt !== undefined}<p>{claim.joined ? m.claim_joined() : DOUBTS[claim.doubt]()}</p>{/if}
  <table class="plain-table breaks">
    <thead>
      <tr>
        <th scope="col">{work.length > 0 ? markKindWords(book.gradeBy) : m.claim_no_work()}</th>
        <th scope="col">{m.claim_first()}</th>
        <th scope="col">
          {m.claim_second()}
          {#if second?.name && second.name !== name}<br /><bdi class="small muted">{second.name}</bdi>{/if}
        </th>
      </tr>
    </thead>
    <tbody>
      {#each work as { column, sides } (column.id)}
        <tr class={{ bold: claim.repeated?.includes(column.id) }}>
          <th scope="row">{columnWords(column)}</th>
          {#each sides as marks, i (i)}<td>{markWords(marks)}</td>{/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <div class="side-by-side" style:--side="12rem">
    {#each verdicts as [words, verdict] (words)}
      <button class="button breaks" aria-describedby={uid} onclick={(event) => void settle(event, verdict)}>
        {words}
      </button>
    {/each}
  </div>
  <Fault of={refusal} />
</div>
