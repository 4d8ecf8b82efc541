<script lang="ts">
  import { PLANS, preparedLengths } from '../../../shared/class/plan.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Later from '../../parts/Later.svelte';
  import { language } from '../../i18n/language.svelte.ts';
  import Icon from '../../parts/Icon.svelte';
  import { Ticking } from '../../parts/ticking.svelte.ts';
  import NextButton from './NextButton.svelte';
  import { formatMinutes, startTimes, timeLeft } from '../../class/step-times.ts';
  import { STEP_NAMES, stepWords } from './plan-words.ts';
  import WallChoice from './WallChoice.svelte';
  import { OUTLINES, protocolIdOf } from '../../../shared/protocols.ts';
  import { castOf } from '../../protocols.ts';

  /** Shows the class's current step and the Next button. On a phone it is a top strip and a footer. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** When `view` came, by performance.now(). */
    seenAt: number;
    onnext: () => void;
    onresults: () => void;
  }
  let { model, view, seenAt, onnext, onresults }: Props = $props();

  let edits = $state(false);
  /** On a phone the plan is folded. */
  let unfolded = $state(false);

  const clock = new Ticking(() => performance.now());
  const since = $derived(Math.max(0, clock.now - seenAt));
  const plan = $derived(view.plan);
  const here = $derived(plan.steps[plan.at]);
  const left = $derived(timeLeft(plan, since));
  const begun = $derived(plan.elapsed !== null);
  const protocol = $derived(protocolIdOf(view.settings.room));
  const lengths = $derived([...preparedLengths(view.settings.room), 'free'] as const);
  const chosen = $derived(lengths.find((one) => JSON.stringify(PLANS[one]) === JSON.stringify(plan.steps)) ?? null);
  const hours = $derived(
    new Intl.DateTimeFormat(language.locale, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }),
  );
  // Precise to the minute, so unchanged times are not rendered again.
  const starts = $derived(
    startTimes(plan, since, Date.now()).map((at) => (at === null ? '' : hours.format(new Date(at)))),
  );

  const leftWords = $derived.by(() => {
    if (left === null) return '';
    return left >= 0 ? formatMinutes(left) : m.plan_over({ minutes: Math.ceil(-left / 60_000) });
  });

  /** Changes the meeting's protocol, and takes its prepared plan of the same length, or else its shortest. */
  function choose(id: string): void {
    const offered = preparedLengths({ protocol: id });
    const length = offered.find((one) => one === chosen) ?? offered[0] ?? 'free';
    if (id !== protocol) void model.teach({ type: 'set-steps', steps: PLANS[length], protocol: id });
  }
</script>

<section aria-label={m.plan_title()}>
  <div class="rail">
    <button class="strip bare-button" type="button" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
      <b>{here === undefined ? m.plan_title() : STEP_NAMES[here.kind]()}</b>
      <span class="left" class:over={left !== null && left < 0}>{leftWords}</span>
      <span class="ticks" aria-hidden="true">
        {#each plan.steps as step, i (i)}<span class:past={i < plan.at} class:here={i === plan.at} data-kind={step.kind}
          ></span>{/each}
      </span>
    </button>
    {#if !begun}
      <div class="lengths protocols" class:unfolded role="group" aria-label={m.plan_protocol()}>
        {#each OUTLINES as { id } (id)}
          <button class="bare-button" type="button" aria-pressed={id === protocol} onclick={() => choose(id)}>
            {castOf({ protocol: id }).title()}
          </button>
        {/each}
      </div>
    {/if}
    <header class:unfolded>
      {#if begun}
        <b class="minutes">
          {chosen === null || chosen === 'free' ? m.plan_title() : m.lesson_minutes({ minutes: chosen })}
        </b>
      {:else}
        <div class="lengths" role="group" aria-label={m.plan_length()}>
          {#each lengths as length (length)}
            <button
              class="bare-button"
              type="button"
              aria-pressed={length === chosen}
              onclick={() => void model.teach({ type: 'set-steps', steps: PLANS[length] })}
            >
              {length === 'free'
                ? m.plan_free()
                : length === lengths.at(-2)
                  ? m.lesson_minutes({ minutes: length })
                  : length}
            </button>
          {/each}
        </div>
      {/if}
      <button class="change bare-button" type="button" onclick={() => (edits = true)}>{m.plan_change()}</button>
    </header>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, and holds nothing that takes the focus) -->
    <ol class:unfolded tabindex="0">
      {#each plan.steps as step, i (i)}
        {@const words = stepWords(step, view.lessons)}
        <li class:past={i < plan.at} class:here={i === plan.at} aria-current={i === plan.at ? 'step' : undefined}>
          <span class="dot">
            {#if i < plan.at}<Icon name="check" /><span class="hidden">{m.plan_done()}</span>{/if}
          </span>
          <time>{starts[i]}</time>
          <span class="words">
            <b>{STEP_NAMES[step.kind]()}</b>{#if words !== '' && i >= plan.at}<small>{words}</small>{/if}
          </span>
          {#if i === plan.at && leftWords !== ''}
            <span class="left" class:over={left !== null && left < 0} role="timer">{leftWords}</span>
          {/if}
        </li>
      {/each}
    </ol>
    <div class="foot">
      <WallChoice {model} {view} />
      <NextButton {model} {view} {onnext} {onresults} />
    </div>
  </div>
</section>
{#if edits}<Later part={() => import('./PlanEditor.svelte')}>
    {#snippet children(PlanEditor)}
      <PlanEditor {model} {view} onclose={() => (edits = false)} />
    {/snippet}
  </Later>{/if}

<style>
  section {
    background: var(--valley);
    color: var(--on-valley);
  }
  /* The height excludes the top bar, so the rail's footer is always visible. */
  .rail {
    position: sticky;
    top: 0;
    display: flex;
    flex-direction: column;
    height: calc(100dvh - 3.5rem);
  }
  .rail :focus-visible {
    outline-color: var(--lantern);
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s-2);
    padding: var(--s-2) var(--s-4) 0;
  }
  .lengths {
    display: flex;
    gap: 0 0.6rem;
  }
  .protocols {
    flex-wrap: wrap;
    padding: var(--s-2) var(--s-4) 0;
  }
  .lengths button,
  .change {
    min-height: var(--touch);
    padding: 0 0.15rem;
    color: var(--on-valley-2);
    font-weight: 600;
    white-space: nowrap;
  }
  .change {
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .lengths [aria-pressed='true'] {
    border-bottom: 3px solid var(--lantern);
    color: var(--on-valley);
  }
  .strip {
    display: none;
  }
  ol {
    flex: 1;
    min-height: 0;
    padding: var(--s-1) 0.5rem;
    overflow-y: auto;
  }
  li {
    display: grid;
    grid-template-columns: 1.5rem 3rem minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 0.5rem;
    min-height: 2.6rem;
    padding: 0.15rem 0.6rem;
    border-radius: var(--r-paper);
  }
  .dot {
    display: grid;
    place-items: center;
    justify-self: center;
    width: 0.9rem;
    height: 0.9rem;
    border: 2px solid var(--on-valley-2);
    border-radius: 50%;
  }
  .past .dot {
    width: 1.2rem;
    height: 1.2rem;
    background: var(--on-valley-2);
    color: var(--valley);
  }
  .dot :global(.icon) {
    width: 0.9rem;
    height: 0.9rem;
  }
  .here {
    background: var(--valley-deep);
  }
  .here .dot {
    border-color: var(--lantern);
    background: var(--lantern);
    box-shadow: 0 0 0 5px color-mix(in srgb, var(--lantern) 30%, transparent);
  }
  time {
    white-space: nowrap;
    color: var(--on-valley-2);
    font-size: 0.9375rem;
    font-variant-numeric: tabular-nums;
  }
  .words {
    display: grid;
    min-width: 0;
    line-height: 1.25;
  }
  .past .words {
    color: var(--on-valley-2);
  }
  .past b {
    font-weight: 400;
  }
  .here b {
    font: 700 1.25rem / 1.2 var(--font-display);
  }
  small {
    color: var(--on-valley-2);
    font-size: 0.875rem;
  }
  .left {
    color: var(--lantern);
    font: 700 1.5rem / 1 var(--font-display);
    font-variant-numeric: tabular-nums lining-nums;
  }
  .over {
    font: 600 0.9375rem / 1.2 var(--font-body);
  }
  .foot {
    display: grid;
    gap: var(--s-3);
    padding: var(--s-3) 0.75rem 1rem;
    border-top: 1px solid var(--valley-line);
  }
  /* To fit the whole plan on a short screen, only the current and next steps show details. */
  @media (min-width: 60.01rem) and (max-height: 50rem) {
    li:not(.here, .here + li) small {
      display: none;
    }
  }
  @media (max-width: 60rem) {
    .rail {
      position: static;
      height: auto;
    }
    .strip {
      display: grid;
      grid-template-columns: minmax(0, 1fr) auto;
      align-items: baseline;
      gap: 0.4rem var(--s-3);
      width: 100%;
      padding: var(--s-2) var(--s-4);
      text-align: start;
    }
    .strip b {
      font: 700 1.25rem / 1.2 var(--font-display);
    }
    .ticks {
      grid-column: 1 / -1;
      display: flex;
      gap: 4px;
    }
    .ticks span {
      flex: 1;
      height: 5px;
      border-radius: 3px;
      background: var(--valley-line);
    }
    .ticks .past {
      background: var(--on-valley-2);
    }
    .ticks .here {
      background: var(--lantern);
    }
    header:not(.unfolded),
    .protocols:not(.unfolded),
    ol:not(.unfolded) {
      display: none;
    }
    .foot {
      padding: var(--s-2) var(--s-4);
    }
    .foot > :global(.next) {
      position: fixed;
      z-index: 3;
      inset: auto 0 0;
      padding: 0.6rem 0.75rem calc(0.6rem + env(safe-area-inset-bottom));
      background: var(--valley);
    }
    .foot :global(.go) {
      min-height: 4.25rem;
    }
  }
  @media (forced-colors: active) {
    .ticks span {
      outline: 1px solid;
    }
    .ticks .past {
      background: CanvasText;
    }
    .ticks .here,
    .here .dot {
      background: Highlight;
    }
  }
  @media (max-height: 500px) {
    .rail {
      position: static;
      height: auto;
    }
    .foot > :global(.next) {
      position: static;
      padding: 0;
    }
  }
</style>
