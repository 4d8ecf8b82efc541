<script lang="ts">
  import type { Gradebook, UploadedColumn } from '#shared/class/marks/gradebook.ts';
  import { HIGHEST_WEIGHT, LONGEST_COLUMN_TITLE } from '#shared/class/evidence/mark-pair.ts';
  import type { UploadCommand } from '#shared/class/marks/uploaded-marks.ts';
  import { tidyText } from '#shared/engine/room/names.ts';
  import { decimalIn } from '#shared/engine/room/typed-text.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import BonusChoice from './BonusChoice.svelte';
  import ChangeWords from './ChangeWords.svelte';
  import { parseMaximum } from './stated-scale.ts';
  import { previewUpload, type UploadChoices } from './upload-preview.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props {
    model: Pick<ClassModel, 'request'>;
    book: Gradebook;
    column: UploadedColumn;
    refresh: () => Promise<unknown>;
    onclose: () => void;
  }
  let { model, book, column, refresh, onclose }: Props = $props();

  /** Only the edited fields are sent, so a colleague's changes to the others stay. */
  const typed = $state<{ title?: string; weight?: string; missingIsZero?: boolean }>({});
  let scale = $state<string>();
  let bonus = $state<UploadChoices['bonus']>();
  let refusal = $state.raw<Failure | null>(null);

  const hasTitle = $derived(tidyText(typed.title ?? column.title, LONGEST_COLUMN_TITLE) !== null);
  const weight = $derived(typed.weight === undefined ? column.weight : decimalIn(typed.weight));
  const hasWeight = $derived(weight > 0 && weight <= HIGHEST_WEIGHT);
  const stored = $derived(column.outOf ?? 100);
  const outOf = $derived(scale === undefined ? stored : parseMaximum(scale));
  const plan = $derived(
    outOf === null || outOf === stored ? null : previewUpload(book, column, [], outOf, { bonus, earlier: 'points' }),
  );
  const canSave = $derived(hasTitle && hasWeight && outOf !== null && plan?.sheet !== null);

  async function run(...commands: readonly UploadCommand[]): Promise<void> {
    for (const command of commands) {
      const reply = await withRetry(() => model.request('uploads', { command }));
      refusal = reply.ok ? null : reply;
      if (!reply.ok) {
        void refresh();
        return;
      }
    }
    onclose();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const { weight: text, ...rest } = typed;
    const changes = text === undefined ? rest : { ...rest, weight };
    const rescale = plan?.sheet ? [{ type: 'update', column: column.id, ...plan.sheet } as const] : [];
    if (canSave) void run({ type: 'set', column: column.id, changes }, ...rescale);
  }
</script>

<Dialog title={m.upload_settings()} {onclose}>
  <form class="stack-3" novalidate onsubmit={submit}>
    <TextField
      label={m.upload_title()}
      maxlength={LONGEST_COLUMN_TITLE}
      bind:value={() => typed.title ?? column.title, (text: string) => (typed.title = text)}
      error={hasTitle ? null : m.upload_title_needed()}
    />
    <TextField
      label={m.upload_weight()}
      inputmode="decimal"
      bind:value={() => typed.weight ?? String(column.weight), (text: string) => (typed.weight = text)}
      error={hasWeight ? null : m.upload_weight_invalid({ most: HIGHEST_WEIGHT })}
    />
    <TickBox
      label={m.upload_missing_is_zero()}
      bind:checked={() => typed.missingIsZero ?? column.missingIsZero, (on: boolean) => (typed.missingIsZero = on)}
    />
    <TextField
      label={m.upload_out_of()}
      inputmode="decimal"
      bind:value={
        () => scale ?? String(stored),
        (text: string) => {
          scale = text;
          bonus = undefined;
        }
      }
      error={outOf === null ? m.upload_out_of_invalid() : null}
    />
    {#if plan !== null}
      <BonusChoice {plan} bind:bonus />
      <ul class="small breaks" aria-label={m.upload_preview()}>
        {#each plan.changes.filter(({ after }) => after !== null) as change (change.student.record)}
          <li class="spread">
            <bdi>{withIdentifier(change.student.name ?? m.room_nameless(), change.student)}</bdi>
            <span><ChangeWords {change} /></span>
          </li>
        {/each}
      </ul>
    {/if}
    <Fault of={refusal?.code === 'changed-meanwhile' ? m.upload_stale : refusal} />
    <p class="line-2">
      <button class="button primary" aria-disabled={!canSave}>{m.book_save()}</button>
      <SureButton sure={m.upload_drop_sure()} onsure={() => void run({ type: 'drop', column: column.id })}>
        {m.upload_drop()}
      </SureButton>
    </p>
  </form>
</Dialog>
