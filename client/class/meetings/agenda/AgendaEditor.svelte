<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { stepKeyOf } from '#shared/class/meetings/agenda/concurrent-edits.ts';
  import { minutesOf, AGENDA_LIMITS, type StepKind } from '#shared/class/meetings/agenda/agenda.ts';
  import { withoutStep } from '#shared/class/meetings/agenda/borrowed-time.ts';
  import { stepRefusal } from '#shared/class/meetings/steps/table.ts';
  import { protocolIdOf } from '#shared/engine/game/protocol-id.ts';
  import { defaultSettings } from '#shared/engine/room/settings.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { loadedProtocolOf, classProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import MoveButtons from '#client/ui/parts/MoveButtons.svelte';
  import { STEP_KINDS_IN_EDITOR, titleOf, stepViewsOf } from '../steps/table.ts';
  import { agendaStepName } from '../step-name.ts';
  import { localized } from '#client/ui/words/lesson-texts.ts';
  import { agendaFormFaultWords } from '#client/ui/words/agenda-faults.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { listed } from '#client/ui/words/text.ts';
  import { storedEdits, type AgendaEdits } from '../unsaved-agenda.ts';
  import { agendaDraftOf } from './agenda-draft.ts';
  import AgendaFileButtons from './AgendaFileButtons.svelte';
  import StepFields from './StepFields.svelte';
  import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
  import { watchMeeting } from '../watch-meeting.svelte.ts';
  import { meetingTitle } from '../meeting-list.ts';
  import StepLine from './StepLine.svelte';
  import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';

  /** Edits the agenda of any meeting. It keeps editing the same meeting even if the class moves on to another. */
  interface Props extends DashboardProps {
    meeting: MeetingWithSteps;
    onclose: () => void;
  }
  let { model, view: classView, meeting: known, onclose }: Props = $props();

  const INVALID = '[aria-invalid=true]';
  const protocols = classProtocols();
  const watched = untrack(() => watchMeeting(model, () => classView, known.key, { known }));
  const { view, isCurrent, isRemoved } = $derived(watched);
  const meeting = $derived(watched.meeting ?? known);
  const stored = untrack(() => storedEdits(view.code, known.key));
  const draft = $derived(agendaDraftOf(protocols, stored, view));
  const { steps, lessons } = $derived(draft);
  const protocol = $derived(loadedProtocolOf(protocols, draft));
  const kinds = $derived(
    STEP_KINDS_IN_EDITOR.filter((kind) => !stepRefusal(protocol.outline, stepViewsOf({ kind }).blank())),
  );
  const isSwitched = $derived(draft.protocol !== protocolIdOf(view.settings.room));
  /** The class as it will be once the draft is saved. */
  const planned = $derived({
    ...view,
    lessons,
    settings: isSwitched ? { ...view.settings, room: defaultSettings(protocol.outline) } : view.settings,
  });
  const now = $derived(isCurrent ? view.agenda.steps.map(stepKeyOf)[view.agenda.at] : null);

  let root = $state<HTMLElement>();
  let open = $state<string | null>(null);
  /** The index at which a new step would be inserted. Null while the menu of step kinds is closed. */
  let nth = $state<number | null>(null);
  let checked = $state<string | null>(null);
  let saving = $state(false);
  /** The status message. `step`: the step beside which it is shown. `undo`: the edits before the action that it reports. */
  let said = $state.raw<{ words: string; kind?: string | undefined; step?: unknown; undo?: AgendaEdits | null } | null>(
    untrack(() => (draft.isChanged ? { words: m.plan_edit_restored() } : null)),
  );
  onMount(() => {
    if (!draft.isChanged && draft.conflicts.length === 0) stored.value = null;
  });

  async function focus(selector: string): Promise<void> {
    await tick();
    root?.querySelector<HTMLElement>(selector)?.focus();
  }

  function splice(at: number, count: number, ...added: typeof steps): void {
    draft.edit([...steps.slice(0, at), ...added, ...steps.slice(at + count)]);
    said = null;
  }

  function undoable(words: string, act: () => unknown): void {
    const undo = stored.value;
    act();
    said = { words, undo };
  }

  /** A new step goes after the open one, but not among past steps, and before the exit ticket, which continues into the wrap-up. */
  function offer(): void {
    const after = (key: string | null | undefined): number => steps.findIndex((step) => stepKeyOf(step) === key) + 1;
    const ticket = steps.findLastIndex((step) => traitsOf(step).ticket === 'open');
    const latest = ticket === -1 ? steps.length : ticket;
    const wanted = Math.min(after(open) || steps.length - 1, latest);
    if (steps.length >= AGENDA_LIMITS.steps)
      said = { words: m.plan_fault_too_many_steps({ number: AGENDA_LIMITS.steps }) };
    else nth = nth === null ? Math.max(after(now), wanted) : null;
  }

  function add(kind: StepKind): void {
    const step = { ...stepViewsOf({ kind }).blank(), id: newId() };
    splice(nth ?? steps.length, 0, step);
    open = stepKeyOf(step);
    nth = null;
    void focus('.fields input');
  }

  async function check(): Promise<boolean> {
    const fault = draft.fault();
    if (fault === null) return true;
    const step = steps[Number(fault.path[0])];
    if (step !== undefined) open = checked = stepKeyOf(step);
    said = { words: agendaFormFaultWords(fault), kind: 'fault', step: step?.id };
    await focus(step === undefined ? '.said' : '.fields > [role=alert]');
    // If a field shows its own error, focus it and drop the general message.
    if (step !== undefined && root?.querySelector(INVALID)) await focus(INVALID).then(() => (said = null));
    return false;
  }

  async function save(): Promise<void> {
    if (draft.conflicts.length > 0) return focus('.conflict');
    if (!draft.isChanged && !isRemoved) return onclose();
    if (saving || !(await check())) return;
    saving = true;
    said = null;
    const refusal = await draft.save(model, meeting);
    saving = false;
    if (refusal !== null) {
      said = { words: refusalWords(refusal), kind: 'fault' };
      model.refusal = null;
    }
    // A save that waited for the connection mustn't close an editor that has been opened since.
    else if (stored.value === null && root?.isConnected === true) onclose();
  }
</script>

<Dialog title={m.plan_edit()} {onclose} low roomy>
  <div class="stack-3 breaks" bind:this={root}>
    {#if isRemoved}
      <p class="framed pad-4" role="alert">{m.meetings_removed_editing()}</p>
    {:else if classView.meetings.length > 1}
      <p>
        <b>{meetingTitle(classView, meeting)}</b>
        {#if !isCurrent && meeting.began !== null}<span class="muted small">{m.meetings_editing_past()}</span>{/if}
      </p>
    {/if}
    <p class="line-1">
      <button class="button" type="button" aria-expanded={nth !== null} onclick={offer}>{m.plan_edit_add()}</button>
      <AgendaFileButtons
        {...{ model, view, draft, check }}
        onload={(file) => undoable(m.plan_file_loaded(), () => draft.load(file))}
        say={(words, kind) => (said = { words, kind })}
      />
    </p>
    {#if nth !== null}
      <div class="tiles" style:--tile="19rem">
        <label class="full-row stack-1">
          <span class="muted small">{m.plan_edit_place()}</span>
          <select class="select wide-select" bind:value={nth}>
            <option value={0}>{m.plan_edit_first()}</option>
            {#each steps as step, i (stepKeyOf(step))}
              <option value={i + 1}>{m.plan_edit_after({ number: i + 1, name: titleOf(step) })}</option>
            {/each}
          </select>
        </label>
        {#each kinds as kind (kind)}
          <button class="button entry" type="button" onclick={({ detail }) => detail > 1 || add(kind)}>
            {agendaStepName(kind)} <small class="small muted">{stepViewsOf({ kind }).about()}</small>
          </button>
        {/each}
      </div>
    {/if}
    {#if draft.conflicts.length > 0}
      <p class="conflict line-2 framed pad-4" role="alert" tabindex="-1">
        {m.plan_edit_conflict({ names: listed(draft.conflicts.map(titleOf)) })}
        <button class="button" type="button" onclick={() => draft.resolve('mine')}>{m.plan_edit_mine()}</button>
        <button
          class="button"
          type="button"
          onclick={() => undoable(m.plan_edit_discarded(), () => draft.resolve('theirs'))}
        >
          {m.plan_edit_theirs()}
        </button>
      </p>
    {/if}
    {#if isSwitched}<p>{m.plan_file_protocol({ protocol: protocol.cast.title() })}</p>{/if}
    {#each draft.brought as { id, title } (id)}
      {const replaces = $derived(view.lessons.some((one) => one.id === id))}
      <p>{(replaces ? m.plan_file_replaces : m.plan_file_adds)({ title: localized(title) })}</p>
    {/each}
    <ol>
      {#each steps as step, i (stepKeyOf(step))}
        {const key = $derived(stepKeyOf(step))}
        {const name = $derived(m.plan_edit_named({ number: i + 1, name: titleOf(step) }))}
        <li class="line-0 ruled" aria-current={key === now ? 'step' : null}>
          <button
            class="button plain entry"
            type="button"
            aria-expanded={key === open}
            onclick={() => (open = key === open ? null : key)}
          >
            <span>
              <Icon name="write" />
              {name}
              {#if key === now}<span class="chip">{m.plan_edit_now()}</span>{/if}
            </span>
            <small class="small muted">
              <StepLine
                {step}
                text={[
                  step.minutes === null ? '' : m.plan_edit_length({ minutes: step.minutes }),
                  stepViewsOf(step).summary(step, planned, protocol),
                ]
                  .filter((part) => part !== '')
                  .join(' · ')}
              />
            </small>
          </button>
          <MoveButtons {name} at={i} items={steps} onmove={(moved) => splice(0, steps.length, ...moved)} />
          <button
            class="button plain square"
            type="button"
            aria-label={m.plan_edit_remove({ name })}
            aria-disabled={key === now}
            onclick={({ detail }) => {
              if (key === now) said = { words: m.plan_edit_current() };
              else if (detail < 2)
                undoable(
                  (meeting.began === null ? m.plan_edit_removed : m.plan_edit_removed_taught)({ name: titleOf(step) }),
                  () => splice(0, steps.length, ...withoutStep(steps, i)),
                );
            }}
          >
            <Icon name="bin" />
          </button>
          {#if key === open}
            <div
              class="fields stack-3"
              role="group"
              aria-label={name}
              {@attach (fields: HTMLElement) => fields.parentElement?.scrollIntoView({ block: 'nearest' })}
            >
              {#if said?.step === step.id}<p class="fault-text" role="alert" tabindex="-1">{said.words}</p>{/if}
              <StepFields
                {model}
                view={planned}
                {protocol}
                checked={key === checked}
                {step}
                onchange={(changed) => splice(i, 1, { ...changed, id: step.id })}
              />
            </div>
          {/if}
        </li>
      {/each}
    </ol>
    <div class="dialog-foot ruled line-2">
      <p class={['said no-gap no-outline', { 'fault-text': said?.kind === 'fault' }]} role="status" tabindex="-1">
        {#if saving && model.status.state !== 'online'}
          {m.plan_edit_offline()}
        {:else if said?.step === undefined}
          {said?.words}
        {/if}
      </p>
      <b>{m.plan_edit_total({ minutes: minutesOf(steps) })}</b>
      {#if said?.undo !== undefined}
        <button
          class="button"
          type="button"
          onclick={() => {
            stored.value = said?.undo ?? null;
            said = null;
          }}
        >
          {m.plan_edit_undo()}
        </button>
      {:else if draft.isChanged}
        <button
          class="button plain"
          type="button"
          onclick={() => undoable(m.plan_edit_discarded(), () => (stored.value = null))}
        >
          {m.plan_edit_discard()}
        </button>
      {/if}
      <button class="button primary" type="button" aria-disabled={saving} onclick={() => void save()}>
        {m.plan_edit_keep()}
      </button>
    </div>
  </div>
</Dialog>

<style>
  .entry {
    display: grid;
    flex: 1 1 9rem;
    place-content: center start;
    gap: 0;
    padding: var(--s-1) var(--s-2);
    text-align: start;
    text-decoration: none;
  }
  .entry :global(.icon) {
    vertical-align: text-bottom;
  }
  small {
    font-weight: 400;
  }
  .fields {
    width: 100%;
    padding: var(--s-2) 0 var(--s-4);
  }
  .said {
    width: 100%;
  }
  b {
    flex: 1 0 auto;
  }
</style>
