<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import * as v from 'valibot';
  import { stepKeyOf } from '#shared/class/meetings/agenda/concurrent-edits.ts';
  import { digestOf } from '#shared/class/base/digest.ts';
  import { AGENDA_LIMITS } from '#shared/class/meetings/agenda/agenda.ts';
  import { StoredDraft } from '#client/platform/browser/stored-draft.svelte.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import type { Lecture } from '../../base/protocol-parts.ts';
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { builtInNotesText, type StepNotes } from '../steps/step-notes.ts';
  import NoteList from './NoteList.svelte';
  import NotesField from './NotesField.svelte';
  import { stepNotesOf } from '../steps/table.ts';

  /** The notes of the current step or slide. An edit stays with its own step when the class moves on. */
  let { model, view, lecture, children }: DashboardProps & { lecture: Lecture; children?: Snippet } = $props();

  const DRAFT = v.object({ step: v.string(), slide: v.nullable(v.number()), was: v.string(), text: v.string() });
  const stored = untrack(
    () => new StoredDraft<v.InferOutput<typeof DRAFT>>(`notes-draft/${view.code}`, (value) => v.is(DRAFT, value)),
  );
  let root = $state<HTMLElement>();
  let saving = $state(false);
  let isTooBig = $state(false);

  const { steps, at, slide } = $derived(view.agenda);
  const draft = $derived(stored.value);
  const text = ({ own, builtIn }: StepNotes): string => own ?? builtInNotesText(builtIn);
  const all = $derived(steps.flatMap((step) => stepNotesOf(step, lecture, view).map((notes) => ({ ...notes, step }))));
  const current = $derived(all.filter((one) => one.step === steps[at] && (one.slide ?? slide) === slide));
  const drafted = $derived(all.find((one) => stepKeyOf(one.step) === draft?.step && one.slide === draft.slide));
  /** The notes being edited. If the draft's step has been removed, the draft moves to the current step. */
  const edited = $derived(draft === null ? undefined : (drafted ?? current.at(-1)));

  async function edit(notes: (typeof all)[number] | null): Promise<void> {
    stored.value = notes && { step: stepKeyOf(notes.step), slide: notes.slide, was: text(notes), text: text(notes) };
    isTooBig = false;
    await tick();
    root?.querySelector<HTMLElement>('textarea, button')?.focus();
  }

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (draft === null || edited === undefined || saving) return;
    const sent = draft.text;
    const changed = steps.map((step) => (step === edited.step ? edited.with(sent) : step));
    if (sent.length > AGENDA_LIMITS.notes) return root?.querySelector('textarea')?.focus();
    isTooBig = JSON.stringify(changed).length > AGENDA_LIMITS.size;
    if (isTooBig) return;
    saving = true;
    const refusal = await model.teach({ type: 'set-steps', steps: changed, replaces: digestOf(steps) });
    saving = false;
    if (refusal !== null || stored.value === null) return;
    if (stored.value.text === sent) await edit(null);
    else stored.value = { ...stored.value, was: sent };
  }
</script>

<div class="stack-2" bind:this={root}>
  {#each current.filter((notes) => notes !== edited) as notes (notes.slide)}
    <NoteList notes={notes.builtIn} own={notes.own} />
    {#if draft === null}
      <p class="wrap-2">
        {#if model.may('co-instructor')}
          <button class="button" type="button" onclick={() => void edit(notes)}>
            {m.notes_edit()}
          </button>
        {/if}{#if notes === current.at(-1)}{@render children?.()}{/if}
      </p>
    {/if}
  {/each}
  {#if draft !== null && edited !== undefined}
    <form class="stack-2" onsubmit={(event) => void save(event)}>
      <NotesField notes={edited} value={draft.text} oninput={(typed) => (stored.value = { ...draft, text: typed })} />
      {#if !saving && (drafted === undefined || ![draft.was, draft.text].includes(text(edited)))}
        <p class="fault-text" role="alert">{drafted === undefined ? m.notes_step_gone() : m.notes_changed()}</p>
        <NoteList notes={edited.builtIn} own={edited.own} />
      {/if}
      {#if isTooBig}<p class="fault-text" role="alert">{m.plan_fault_too_big({ number: AGENDA_LIMITS.size })}</p>{/if}
      <p class="wrap-2">
        <button class="button" type="submit" aria-disabled={saving}>{m.notes_save()}</button>
        {#if draft.text === draft.was}
          <button class="button plain" type="button" onclick={() => void edit(null)}>{m.plan_edit_discard()}</button>
        {:else}
          <SureButton sure={m.notes_discard_sure()} onsure={() => void edit(null)}>{m.plan_edit_discard()}</SureButton>
        {/if}
      </p>
    </form>
  {/if}
</div>
