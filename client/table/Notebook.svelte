<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { isBlank } from '../letters/field-text.ts';
  import NumberField from '../letters/NumberField.svelte';
  import TimeField from '../letters/TimeField.svelte';
  import type { NotebookHistory } from '../play/past-notebook-entries.ts';
  import type { EntryTexts } from './answer-sheet.ts';
  import NotebookLine from './NotebookLine.svelte';

  interface Props {
    history: NotebookHistory;
    texts: EntryTexts;
    /** The lines that start open for writing. A button opens the other line. */
    lines: readonly ('promised' | 'accepted')[];
    /** The player tried to submit, so incomplete fields are marked. */
    tried: boolean;
    disabled: boolean;
    /** Without this handler, the notebook is read-only. */
    onwrite?: (changed: Partial<EntryTexts>) => void;
  }
  let { history, texts, lines, tried, disabled, onwrite }: Props = $props();

  const { promised, accepted } = $derived(history);
  /** Number and time go together. */
  const half = $derived(tried && isBlank(texts.acceptedNumber) !== isBlank(texts.acceptedTime));
  const begun = $derived([texts.acceptedNumber, texts.acceptedTime, texts.strike].some((text) => !isBlank(text)));
</script>

<section class="notebook" aria-labelledby="notebook">
  <h2 class="eyebrow" id="notebook">{m.general_notebook()}</h2>
  <NotebookLine
    label={m.general_promised()}
    column={promised}
    change={m.general_promised_change()}
    open={lines.includes('promised') || !isBlank(texts.promised)}
    writes={onwrite !== undefined}
  >
    <NumberField
      bind:value={() => texts.promised, (text: string) => onwrite?.({ promised: text })}
      label={m.general_promised_field()}
      placeholder=""
      least={0}
      {tried}
      {disabled}
    />
  </NotebookLine>
  <NotebookLine
    label={m.general_accepted()}
    column={accepted}
    change={m.general_accepted_change()}
    open={lines.includes('accepted') || begun}
    writes={onwrite !== undefined}
    struck={texts.strike !== ''}
    {disabled}
    onstrike={(strike: string) => onwrite?.({ strike })}
  >
    <NumberField
      bind:value={() => texts.acceptedNumber, (text: string) => onwrite?.({ acceptedNumber: text })}
      label={m.general_accepted_number_field()}
      placeholder={m.field_short_number()}
      {tried}
      missing={half}
      disabled={disabled || texts.strike !== ''}
    />
    <TimeField
      bind:value={() => texts.acceptedTime, (text: string) => onwrite?.({ acceptedTime: text })}
      label={m.general_accepted_time_field()}
      placeholder={m.field_short_time()}
      {tried}
      missing={half}
      disabled={disabled || texts.strike !== ''}
    />
  </NotebookLine>
</section>

<style>
  .notebook {
    padding: 0.35rem 0.9rem 0.2rem 1rem;
    border-left: 4px double var(--ruling);
    border-radius: var(--r-paper);
    background: var(--notebook);
    box-shadow: var(--lift-1);
  }
</style>
