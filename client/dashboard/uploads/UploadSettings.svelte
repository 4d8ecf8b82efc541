<script lang="ts">
  import type { UploadedColumn } from '../../../shared/class/marks/gradebook.ts';
  import { HIGHEST_WEIGHT, LONGEST_COLUMN_TITLE } from '../../../shared/class/model/marks.ts';
  import type { UploadCommand } from '../../../shared/class/students/uploaded-marks.ts';
  import { tidyText } from '../../../shared/room/names.ts';
  import { decimalIn } from '../../../shared/room/typed-text.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { withRetry, type Refusal } from '../../net/retry-when-busy.ts';
  import Dialog from '../../parts/Dialog.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import TextField from '../../parts/TextField.svelte';
  import { refusalWords } from '../../words/refusals.ts';

  /** Renames, weighs or removes an uploaded column. */
  interface Props {
    model: Pick<ClassModel, 'request'>;
    column: UploadedColumn;
    onclose: () => void;
  }
  let { model, column, onclose }: Props = $props();

  const uid = $props.id();

  /** Only the edited fields are sent, so a colleague's changes to the others stay. */
  const typed = $state<{ title?: string; weight?: string; missingIsZero?: boolean }>({});
  let refusal = $state.raw<Refusal | null>(null);

  const hasTitle = $derived(tidyText(typed.title ?? column.title, LONGEST_COLUMN_TITLE) !== null);
  const weight = $derived(typed.weight === undefined ? column.weight : decimalIn(typed.weight));
  const hasWeight = $derived(weight > 0 && weight <= HIGHEST_WEIGHT);

  async function run(command: UploadCommand): Promise<void> {
    const reply = await withRetry(() => model.request('uploads', { command }));
    if (reply.ok) onclose();
    else refusal = reply;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const { weight: text, ...rest } = typed;
    const changes = text === undefined ? rest : { ...rest, weight };
    if (hasTitle && hasWeight) void run({ type: 'set', column: column.id, changes });
  }
</script>

<Dialog title={m.upload_settings()} {onclose}>
  <form class="stack-3" novalidate onsubmit={submit}>
    <TextField
      id="{uid}-title"
      label={m.upload_title()}
      maxlength={LONGEST_COLUMN_TITLE}
      autocomplete="off"
      bind:value={() => typed.title ?? column.title, (text: string) => (typed.title = text)}
      error={hasTitle ? null : m.upload_title_needed()}
    />
    <TextField
      id="{uid}-weight"
      label={m.upload_weight()}
      inputmode="decimal"
      autocomplete="off"
      bind:value={() => typed.weight ?? String(column.weight), (text: string) => (typed.weight = text)}
      error={hasWeight ? null : m.upload_weight_invalid({ most: HIGHEST_WEIGHT })}
    />
    <label class="option">
      <input
        class="tick-box"
        type="checkbox"
        bind:checked={() => typed.missingIsZero ?? column.missingIsZero, (on: boolean) => (typed.missingIsZero = on)}
      />
      {m.upload_missing_is_zero()}
    </label>
    {#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>{/if}
    <p class="line-2">
      <button class="button primary">{m.book_save()}</button>
      <SureButton sure={m.upload_drop_sure()} onsure={() => void run({ type: 'drop', column: column.id })}>
        {m.upload_drop()}
      </SureButton>
    </p>
  </form>
</Dialog>
