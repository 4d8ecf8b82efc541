<script lang="ts">
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Icon from '../../../ui/parts/Icon.svelte';
  import type { Pace } from './pace.svelte.ts';
  import StepLine from './StepLine.svelte';

  /** Back and Next. Both stay on the page at every step, so they keep the focus. */
  let { pace, onresults }: { pace: Pace; onresults: () => void } = $props();

  const uid = $props.id();

  const { back, held } = $derived(pace);
  const next = $derived(pace.next ?? { name: m.plan_results(), hint: m.plan_over_all(), command: onresults });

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

<div class="next">
  <p id="{uid}-back">{back?.warning}</p>
  <button
    class="back"
    class:off={back === null}
    aria-disabled={!pace.accepts(back)}
    aria-describedby="{uid}-back"
    onclick={({ detail }) => pace.take(back, detail)}
  >
    <Icon name="back" />
    {#if held === null}<b>{m.plan_back()}</b> <small data-cuts>{back?.name}</small>{:else}<b>{back?.name}</b>{/if}
  </button>
  <button
    class="go"
    aria-disabled={held !== null || !pace.accepts(next)}
    onclick={({ detail }) => held === null && pace.take(next, detail)}
  >
    <i>{m.plan_next()}</i>
    {#if held === null}
      <b data-cuts>{next.name}</b>
      {#if pace.isWaiting}<small class="bold">{m.plan_waiting()}</small>
      {:else if next.warning}<small class="bold">{next.warning}</small>{:else}<small data-cuts>
          <StepLine step={pace.next?.about} text={next.hint ?? ''} />
        </small>{/if}
    {:else}
      <b role="timer">{m.plan_next_held({ seconds: held.seconds })}</b>
    {/if}
  </button>
  <span class="hidden" role="alert">
    {pace.isWaiting ? m.plan_waiting() : held === null ? '' : m.plan_held_words()}
  </span>
</div>

<style>
  .next {
    display: grid;
    gap: var(--s-2);
  }
  p {
    color: var(--on-valley-2);
  }
  p:empty {
    display: none;
  }
  p,
  small {
    font-size: 0.875rem;
    line-height: 1.3;
  }
  button {
    min-width: 0;
    border: 1px solid var(--on-valley-2);
    border-radius: var(--r-control);
    text-align: start;
    cursor: pointer;
  }
  /* The labels change by themselves, and a press that began on a removed element would be lost. */
  button > :global(*) {
    pointer-events: none;
  }
  [data-cuts] {
    max-width: 100%;
    /* Room for descenders, which would be cut off too. */
    margin-bottom: -0.2em;
    padding-bottom: 0.2em;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .back {
    display: flex;
    align-items: center;
    gap: 0 var(--s-2);
    min-height: var(--touch);
    padding: 0 var(--s-2);
    background: none;
    color: inherit;
    white-space: nowrap;
  }
  .off {
    opacity: 0.5;
    cursor: default;
  }
  .go {
    display: grid;
    align-content: center;
    min-height: 6.25rem;
    padding: var(--s-1) var(--s-3);
    background: #fdf9f0;
    color: #241d14;
  }
  i {
    font: var(--slanted) 400 0.9375rem / 1.2 var(--font-display);
  }
  .go b {
    font: 700 1.5rem / 1.25 var(--font-display);
  }
  @media (max-width: 60rem) {
    .next {
      grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    }
    p {
      grid-column: 1 / -1;
    }
    .back {
      flex-wrap: wrap;
      align-content: center;
    }
    .back small {
      width: 100%;
    }
    .go {
      min-height: 4.5rem;
    }
    .go b {
      font-size: 1.25rem;
    }
  }
  @media (max-width: 60rem) and (min-height: 501px) {
    .next {
      position: fixed;
      z-index: 3;
      inset: auto 0 0;
      padding: var(--s-2) var(--s-2) calc(var(--s-2) + env(safe-area-inset-bottom));
      background: var(--valley);
    }
  }
</style>
