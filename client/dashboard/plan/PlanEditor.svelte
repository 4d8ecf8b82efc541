<script lang="ts">
  import { PLAN_LIMITS } from '../../../shared/class/plan.ts';
  import { OLD_KINDS as STEP_KINDS, type OldStep as PlanStep } from '../../../shared/compat/views.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { plainText } from '../../../shared/room/typed-text.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { STEP_NAMES, stepWords } from './plan-words.ts';
  import StepLesson from './StepLesson.svelte';

  /** Edits the remaining steps of the plan: move, change, remove or add. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    onclose: () => void;
  }
  let { model, view, onclose }: Props = $props();

  // A local copy, so that updates do not overwrite the user's edits.
  // svelte-ignore state_referenced_locally
  let steps = $state.raw<readonly PlanStep[]>(view.plan.steps);
  const total = $derived(steps.reduce((sum, { minutes }) => sum + (minutes ?? 0), 0));
  const first = $derived(view.plan.at + 1);

  function change(at: number, changed: Partial<PlanStep>): void {
    steps = steps.map((step, i) => (i === at ? { ...step, ...changed } : step));
  }

  function setKind(at: number, value: string): void {
    const kind = STEP_KINDS.find((one) => one === value);
    const minutes = steps[at]?.minutes ?? null;
    if (kind !== undefined) steps = steps.map((step, i) => (i === at ? { kind, minutes } : step));
  }

  function setLesson(at: number, lesson: PlanStep['lesson']): void {
    const { kind, minutes } = steps[at] ?? { kind: 'play', minutes: null };
    const played = lesson === undefined ? {} : { lesson };
    steps = steps.map((step, i) => (i === at ? { kind, minutes, ...played } : step));
  }

  function setMinutes(at: number, text: string): void {
    const minutes = Number.parseInt(plainText(text), 10);
    change(at, { minutes: minutes >= 1 ? Math.min(minutes, PLAN_LIMITS.minutes) : null });
  }

  function earlier(at: number): void {
    const [one, other] = [steps[at - 1], steps[at]];
    if (one === undefined || other === undefined) return;
    steps = [...steps.slice(0, at - 1), other, one, ...steps.slice(at + 1)];
  }

  /** Adds a step before the wrap-up, or after it once the class has reached it. */
  function add(): void {
    const at = steps.at(-1)?.kind === 'end' && steps.length > first ? steps.length - 1 : steps.length;
    steps = [...steps.slice(0, at), { kind: 'missions', minutes: 10 }, ...steps.slice(at)];
  }

  async function keep(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if ((await model.teach({ type: 'plan', steps })) === null) onclose();
  }
</script>

<Dialog title={m.plan_edit()} close={m.lesson_close()} {onclose} low>
  <form class="stack-3" onsubmit={(event) => void keep(event)}>
    {#if first > 1}<p class="quiet">{m.plan_edit_words()}</p>{/if}
    <ol>
      {#each steps as step, i (i)}
        {#if i >= first}
          {@const number = i + 1}
          <li>
            <select
              class="select"
              aria-label={m.plan_edit_kind({ number })}
              value={step.kind}
              onchange={({ currentTarget }) => setKind(i, currentTarget.value)}
            >
              {#each STEP_KINDS.filter((kind) => kind !== 'ask' || kind === step.kind) as kind (kind)}<option
                  value={kind}
                >
                  {STEP_NAMES[kind]()}
                </option>{/each}
            </select>
            <label class="minutes">
              <input
                inputmode="numeric"
                value={step.minutes ?? ''}
                onchange={({ currentTarget }) => setMinutes(i, currentTarget.value)}
              />{m.plan_edit_minutes()}
            </label>
            <button
              class="button plain square"
              type="button"
              disabled={i === first}
              aria-label={m.plan_edit_up({ number })}
              onclick={() => earlier(i)}
            >
              <span aria-hidden="true">↑</span>
            </button>
            <button
              class="button plain square"
              type="button"
              aria-label={m.plan_edit_remove({ number })}
              onclick={() => (steps = steps.filter((other) => other !== step))}
            >
              <Icon name="close" />
            </button>
            {#if step.kind === 'play'}
              <StepLesson
                of={view.settings.room}
                {step}
                ofClass={view.lessons}
                onchange={(lesson: PlanStep['lesson']) => setLesson(i, lesson)}
              />
            {:else}
              <small class="full-row muted">{stepWords(step, view.lessons)}</small>
            {/if}
          </li>
        {/if}
      {/each}
    </ol>
    <p class="wrap-2 foot">
      <b>{m.plan_edit_total({ minutes: total })}</b>
      <button class="button" type="button" disabled={steps.length >= PLAN_LIMITS.steps} onclick={add}>
        {m.plan_edit_add()}
      </button>
      <button class="button primary" type="submit">{m.plan_edit_keep()}</button>
    </p>
  </form>
</Dialog>

<style>
  .foot {
    position: sticky;
    bottom: calc(-1 * var(--s-4));
    align-items: center;
    padding: var(--s-2) 0;
    background: var(--raised);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto auto;
    align-items: center;
    gap: var(--s-1);
    padding: var(--s-2) 0;
    border-top: 1px solid var(--edge);
  }
  .minutes {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    font-size: 0.9375rem;
  }
  input {
    width: 3.2rem;
    min-height: var(--touch);
    padding: 0 var(--s-1);
    border: 1px solid var(--line);
    border-radius: var(--r-control);
    background: var(--raised);
    font-size: 1rem;
    text-align: center;
  }
  /* The name of a step is not cut. */
  @media (max-width: 420px) {
    .select {
      grid-column: 1 / -1;
    }
  }
  @media (max-height: 500px) {
    .foot {
      position: static;
    }
  }
</style>
