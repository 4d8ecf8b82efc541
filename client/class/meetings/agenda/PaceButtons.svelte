<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { endsMeeting } from './next-action.ts';
  import type { StepNavigator } from './step-navigator.svelte.ts';
  import StepLine from './StepLine.svelte';

  /** Back and Next. Both stay on the page at every step, so they keep the focus. */
  let { pace }: { pace: StepNavigator } = $props();

  const uid = $props.id();

  const { back, held } = $derived(pace);
  const next = $derived(pace.next ?? pace.end);
  const isEnding = $derived(held !== null && endsMeeting(held.press));

  /** The second click of a double click may land on a control that the first one brought up. */
  let clicked: Element | null = null;
  function dropStrayClick(event: MouseEvent): void {
    const control = event.target instanceof Element ? event.target.closest('button, a, summary, label') : null;
    if (event.detail < 2) clicked = control;
    else if (event.detail === 2 && clicked !== null && control !== clicked) {
      event.preventDefault();
      event.stopPropagation();
    }
  }

  function press(event: KeyboardEvent): void {
    const field = 'input:not([type=checkbox], [type=radio]), textarea, select';
    const isTaken = event.defaultPrevented || document.activeElement?.matches(field) === true;
    if (!isTaken && document.querySelector('dialog[open]') === null)
      pace.click(event, { PageDown: 'next', PageUp: 'back' });
  }
</script>

<svelte:window onkeydown={press} onclickcapture={dropStrayClick} />

<div class="pace">
  <button
    class={['back', { off: back === null, undo: held !== null }]}
    aria-label={held === null ? `${m.plan_back()} ${back?.name ?? ''}`.trim() : undefined}
    aria-disabled={!pace.accepts(back)}
    aria-describedby="{uid}-back"
    title={back?.name}
    onclick={({ detail }) => pace.take(back, detail)}
  >
    {held === null ? m.plan_back() : back?.name}
  </button>
  <p class="floating small" id="{uid}-back">{back?.warning}</p>
  <button
    class="go row-2"
    aria-disabled={held !== null || !pace.accepts(next)}
    onclick={({ detail }) => held === null && pace.take(next, detail)}
  >
    <span class="words">
      {#if held === null}
        <b class="one-line" data-cuts>{m.plan_next({ name: next?.name ?? '' })}</b>
        {#if pace.isWaiting}
          <small class="warning">{m.plan_waiting()}</small>
        {:else if next?.warning}
          <small class="warning">{next.warning}</small>
        {:else}
          <small class="one-line" data-cuts>
            <StepLine step={pace.next?.about} text={next?.hint ?? ''} />
          </small>
        {/if}
      {:else}
        <b role="timer">{(isEnding ? m.plan_end_held : m.plan_next_held)({ seconds: held.seconds })}</b>
      {/if}
    </span>
    <Icon name="forward" />
  </button>
  <span class="hidden" role="alert">
    {pace.isWaiting ? m.plan_waiting() : held === null ? '' : m.plan_held_words()}
  </span>
</div>

<style>
  .pace {
    position: relative;
    display: flex;
    gap: var(--s-2);
  }
  /* Going back loses nothing, so the hint for Back appears only on hover or focus. */
  p {
    position: absolute;
    bottom: calc(100% + var(--s-1));
    display: none;
    padding: var(--s-2) var(--s-3);
    pointer-events: none;
  }
  .back:is(:hover, :focus) + p:not(:empty) {
    display: block;
  }
  button {
    padding: 0 var(--s-3);
    border: 1px solid transparent;
    border-radius: var(--r-control);
    background: none;
    cursor: pointer;
  }
  button:hover {
    background: rgb(255 255 255 / 12%);
  }
  /* The labels change by themselves, and a press that began on a removed element would be lost. */
  button > :global(*) {
    pointer-events: none;
  }
  .back {
    flex: none;
    min-width: 4.5rem;
    border-color: var(--valley-line);
    font-weight: 600;
  }
  .back.undo {
    background: var(--on-valley);
    color: var(--valley);
  }
  .back.off {
    background: none;
    opacity: 0.5;
    cursor: default;
  }
  /* Its width is fixed, so that Back and Next stay under the pointer from step to step. */
  .go {
    width: 19rem;
    min-width: 0;
    min-height: 3.375rem;
    padding-right: var(--s-2);
    border-color: var(--on-valley);
    text-align: start;
  }
  .words {
    display: grid;
    flex: 1;
    min-width: 0;
  }
  b {
    line-height: 1.25;
  }
  small {
    color: var(--on-valley-2);
    font-size: var(--text-1);
    line-height: 1.15;
  }
  .warning {
    color: var(--lantern);
  }
  @media not all and (min-width: 62rem) {
    .go {
      flex: 1;
      width: auto;
    }
  }
</style>
