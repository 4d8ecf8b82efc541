<script lang="ts">
  import { AGENDA_LIMITS, type StepKind } from '#shared/class/meetings/agenda/agenda.ts';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { m } from '#messages';
  import LimitedField from '#client/ui/parts/LimitedField.svelte';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import { builtInNotesText } from '../steps/step-notes.ts';
  import type { EditorProps } from '../steps/step-views.ts';
  import { stepNotesOf, stepViewsOf, titleOf } from '../steps/table.ts';
  import NotesField from './NotesField.svelte';

  let props: EditorProps<StepKind> = $props();

  const { view, protocol, step, onchange } = $derived(props);

  /** Returns 0 for text that isn't a number of minutes. A step of 0 minutes can't be saved. */
  function minutesIn(text: string): number | null {
    const plain = plainText(text).trim();
    return plain === '' ? null : /^\d{1,9}$/.test(plain) ? Number(plain) : 0;
  }
  let typed = $state('');
  const isTimeWrong = $derived(step.minutes !== null && (step.minutes < 1 || step.minutes > AGENDA_LIMITS.minutes));

  function setTitle(title: string): void {
    const changed: typeof step & { title?: string } = { ...step, title };
    if (title.trim() === '') delete changed.title;
    onchange(changed);
  }
</script>

<div class="side-by-side" style:--side="8rem">
  <LimitedField
    label={m.plan_edit_title()}
    most={AGENDA_LIMITS.title}
    placeholder={titleOf({ ...step, title: '' })}
    value={step.title ?? ''}
    oninput={setTitle}
  />
  <LimitedField
    numeric
    label={m.plan_edit_minutes()}
    placeholder={m.plan_free()}
    fault={isTimeWrong ? m.plan_fault_minutes({ number: AGENDA_LIMITS.minutes }) : null}
    value={minutesIn(typed) === step.minutes ? typed : String(step.minutes ?? '')}
    oninput={(text) => onchange({ ...step, minutes: minutesIn((typed = text)) })}
  />
</div>
<WithAnyProtocol of={view.settings.room}>{@render stepViewsOf(step).editor?.(props)}</WithAnyProtocol>
{#each protocol.lecture ? stepNotesOf(step, protocol.lecture, view) : [] as notes (notes.slide)}
  <NotesField
    {notes}
    value={notes.own ?? builtInNotesText(notes.builtIn)}
    oninput={(text) => onchange(notes.with(text))}
  />
{/each}
