<script lang="ts">
  import type { Snippet } from 'svelte';
  import { pressedKey } from '#client/platform/browser/keyboard.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { timeWords } from '#client/ui/words/dates.ts';
  import { stepStartTimes } from '../step-times.ts';
  import { titleOf, stepViewsOf } from '../steps/table.ts';
  import { goToStepAction, type MeetingContext } from './next-action.ts';
  import type { StepNavigator } from './step-navigator.svelte.ts';
  import StepLine from './StepLine.svelte';

  /** The agenda's steps in a row. Pressing one offers to go there, because one click must never move the whole class. */
  interface Props {
    meeting: MeetingContext;
    pace: StepNavigator;
    /** Milliseconds since the view arrived. */
    since: number;
    timer: Snippet;
  }
  let { meeting, pace, since, timer }: Props = $props();

  const { view, protocol } = $derived(meeting);
  const { steps, at, finished, gamesAt } = $derived(view.agenda);
  const starts = $derived(stepStartTimes(view.agenda, since, Date.now()));

  /** The button of the step whose "go there" confirmation is open. The confirmation closes when the class moves. */
  let opener = $state.raw<HTMLElement | null>(null);
  $effect(() => {
    void at;
    opener = null;
  });

  function closeOutside({ target }: Event): void {
    if (target instanceof Node && !opener?.parentElement?.contains(target)) opener = null;
  }

  function close(): void {
    opener?.focus();
    opener = null;
  }

  function keepInView(item: HTMLElement): (() => void) | undefined {
    const list = item.parentElement;
    if (list === null) return undefined;
    // The list has no size while the bar is hidden or folded.
    const observer = new ResizeObserver(() => {
      list.scrollLeft += item.getBoundingClientRect().left - list.getBoundingClientRect().left - list.clientWidth / 4;
    });
    observer.observe(list);
    return () => observer.disconnect();
  }
</script>

<svelte:window
  onpointerdown={closeOutside}
  onfocusin={closeOutside}
  onkeydown={(event: KeyboardEvent) => pressedKey(event) === 'Escape' && close()}
/>

<ol>
  {#each steps as step, i (step.id)}
    {const jump = $derived(opener?.dataset['step'] === step.id ? goToStepAction(meeting, i) : null)}
    {const isDone = $derived(i !== at && finished.includes(step.id))}
    <li class={{ done: isDone }} aria-current={i === at ? 'step' : undefined} {@attach i === at && keepInView}>
      <button
        class="step small"
        data-step={step.id}
        aria-expanded={i === at ? undefined : jump !== null}
        aria-disabled={i === at}
        onclick={({ detail, currentTarget }) => detail < 2 && (opener = jump === null ? currentTarget : null)}
      >
        {#if isDone}<Icon name="check" /><span class="hidden">{m.plan_done()}</span>{/if}
        <bdi class="few-lines" data-cuts>{titleOf(step)}</bdi>
        {#if i === at}{@render timer()}{:else if i === gamesAt}<small>{m.board_paused()}</small>{/if}
      </button>
      {#if jump !== null}
        {const start = $derived(starts[i] ?? null)}
        <div class="jump floating stack-2 breaks" style:--left="{opener?.getBoundingClientRect().left ?? 0}px">
          <p class="spread line-2">
            <b class="heading-3"><bdi>{titleOf(step)}</bdi></b>
            <span class="small muted">
              {[start && timeWords(start), step.minutes && m.lesson_minutes({ minutes: step.minutes })]
                .filter(Boolean)
                .join(' · ')}
            </span>
          </p>
          <p class="muted no-gap"><StepLine {step} text={stepViewsOf(step).summary(step, view, protocol)} /></p>
          {#if jump.warning}<p class="bold">{jump.warning}</p>{/if}
          <button
            class="button primary"
            aria-disabled={!pace.accepts(jump)}
            onclick={({ detail }) => {
              if (detail === 2 || !pace.accepts(jump)) return;
              pace.take(jump, detail);
              close();
            }}
          >
            {m.plan_jump()}
          </button>
        </div>
      {/if}
    </li>
  {/each}
</ol>

<style>
  /* The list isn't positioned, so it doesn't clip the confirmation, which is positioned relative to the whole bar. */
  ol {
    display: flex;
    gap: var(--s-1);
    overflow-x: auto;
    scrollbar-color: var(--on-valley-2) transparent;
    scrollbar-width: thin;
  }
  .step {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--s-1);
    height: var(--touch);
    padding: 0 var(--s-2);
    border: 0;
    border-top: 3px solid var(--valley-line);
    border-radius: 0 0 var(--r-control) var(--r-control);
    background: rgb(255 255 255 / 7%);
    text-align: start;
    outline-offset: -3px;
    cursor: pointer;
  }
  .step:hover,
  .step[aria-expanded='true'] {
    background: rgb(255 255 255 / 18%);
  }
  /* The tick takes no room, so a row that fits at the start still fits at the end. */
  .step :global(.icon) {
    position: absolute;
    inset: 0 0 auto auto;
    width: 0.75rem;
    height: 0.75rem;
  }
  /* Titles wrap to a second line before the row has to scroll. */
  bdi {
    --lines: 2;
    max-width: 10rem;
    line-height: 1.2;
    word-break: keep-all;
  }
  .done .step {
    color: var(--on-valley-2);
  }
  [aria-current] .step {
    gap: var(--s-2);
    border-color: var(--lantern);
    background: var(--valley-deep);
    font-weight: 700;
    cursor: default;
  }
  .jump {
    --focus: var(--ink);
    --width: min(19rem, 100vw - 1.5rem);
    position: absolute;
    z-index: 1;
    bottom: 4rem;
    left: clamp(0.75rem, var(--left), 100% - var(--width) - 0.75rem);
    width: var(--width);
    padding: var(--s-3);
  }
  @media not all and (min-width: 62rem) {
    ol {
      flex-wrap: wrap;
      max-height: 9rem;
    }
    .jump {
      bottom: calc(100% - 5rem);
    }
  }
</style>
