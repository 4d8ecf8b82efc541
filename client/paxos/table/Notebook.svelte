<script lang="ts">
  import type { Request } from '../../../shared/paxos/letters.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { isBlank } from '../../letters/field-text.ts';
  import NumberField from './NumberField.svelte';
  import TimeField from './TimeField.svelte';
  import type { NotebookHistory } from '../boards/past-notebook-entries.ts';
  import { ballotLabel, pairLabel } from '../words/letters.ts';
  import type { Copy, EntryTexts } from './answer-sheet.ts';
  import NotebookLine from './NotebookLine.svelte';
  import NotebookPaper from '../../table/NotebookPaper.svelte';

  interface Props {
    history: NotebookHistory;
    /** The letter being answered. Its number and time can be copied with one press, whether or not that is right. */
    letter?: Request;
    texts: EntryTexts;
    /** The lines that start open for writing. A button opens the other line. */
    lines: readonly ('promised' | 'accepted')[];
    /** The player tried to submit, so incomplete fields are marked. */
    tried: boolean;
    disabled: boolean;
    /** Without this handler, the notebook is read-only. */
    onwrite?: (changed: Partial<EntryTexts>) => void;
  }
  let { history, letter, texts, lines, tried, disabled, onwrite }: Props = $props();

  const { promised, accepted } = $derived(history);
  /** Number and time go together. */
  const half = $derived(tried && isBlank(texts.acceptedNumber) !== isBlank(texts.acceptedTime));
  const begun = $derived([texts.acceptedNumber, texts.acceptedTime, texts.strike].some((text) => !isBlank(text)));

  /** Null if the line already has this entry. A second press clears the fields again. */
  function copyOf(entry: string, standing: string, fields: Partial<EntryTexts>): Copy | null {
    if (entry === standing) return null;
    const copied = Object.entries(fields).every(([name, text]) => texts[name as keyof EntryTexts] === text);
    const blank = Object.fromEntries(Object.keys(fields).map((name) => [name, '']));
    return { entry, copied, toggle: () => onwrite?.(copied ? blank : fields) };
  }
</script>

<NotebookPaper prompt={letter && m.general_notebook_first()}>
  <NotebookLine
    label={m.general_promised()}
    term="ballot"
    column={promised}
    change={m.general_promised_change()}
    open={lines.includes('promised') || !isBlank(texts.promised)}
    copy={letter === undefined
      ? null
      : copyOf(ballotLabel(letter.n), promised.standing, { promised: String(letter.n) })}
    {disabled}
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
    term="value"
    column={accepted}
    change={m.general_accepted_change()}
    open={lines.includes('accepted') || begun}
    copy={letter?.kind === 'accept'
      ? copyOf(pairLabel(letter), accepted.standing, {
          acceptedNumber: String(letter.n),
          acceptedTime: letter.value,
          strike: '',
        })
      : null}
    writes={onwrite !== undefined}
    struck={texts.strike !== ''}
    {disabled}
    onstrike={(strike: string) => onwrite?.({ strike })}
  >
    <NumberField
      bind:value={() => texts.acceptedNumber, (text: string) => onwrite?.({ acceptedNumber: text })}
      label={m.general_accepted_number_field()}
      placeholder=""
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
</NotebookPaper>
