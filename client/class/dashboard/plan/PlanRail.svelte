<script lang="ts">
  import { onMount } from 'svelte';
  import { HELD_SCENES, type Agenda } from '../../../../shared/class/model/plan.ts';
  import type { DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { meetingProtocol, classProtocols } from '../../model/class-protocols.ts';
  import { formatMinutes, startTimes, timeLeft } from '../../model/step-times.ts';
  import { withBase } from '../../../platform/browser/base.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { language } from '../../../platform/i18n/language.svelte.ts';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { Ticking } from '../../../ui/parts/ticking.svelte.ts';
  import { titleOf, viewsOf } from '../../steps/table.ts';
  import { pressTo } from './next-press.ts';
  import { Pace } from './pace.svelte.ts';
  import PaceButtons from './PaceButtons.svelte';
  import { adoptEarlierDraft, storedEdits } from '../../model/unsaved-plan.ts';
  import PlanChoice from './PlanChoice.svelte';
  import PlanEditor from './PlanEditor.svelte';
  import type { ShownMeeting } from '../../../../shared/wire/meeting-view.ts';
  import { currentKey, isUnbegun } from '../../meetings/meeting-list.ts';
  import StepLine from './StepLine.svelte';

  /** The plan, with Back and Next. On a phone it folds into a strip at the top, and the buttons form a footer. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Another meeting's page is open, where this plan's controls would be mistaken for its own. */
    isBesideOtherPlan?: boolean;
    onnext: () => void;
    onresults: () => void;
  }
  let { model, view, isBesideOtherPlan = false, onnext, onresults }: Props = $props();

  const uid = $props.id();
  const SCENES = { code: m.plan_wall_code, seats: m.plan_wall_seats };

  const protocols = classProtocols();
  const meeting = $derived({ model, view, protocol: meetingProtocol(protocols, view.settings.room) });
  const draft = $derived(storedEdits(view.code, currentKey(view)));
  onMount(() => adoptEarlierDraft(view.code, currentKey(view)));
  const offersEdits = $derived(model.may('co-instructor') && !isBesideOtherPlan);
  let edited = $state.raw<ShownMeeting>();
  let unfolded = $state(false);
  /** The id of the step that offers to go there. One click never moves the whole class. */
  let opened = $state<string | null>(null);

  // svelte-ignore state_referenced_locally (another class makes another page)
  const pace = new Pace(model, () => meeting, showStep);
  const clock = new Ticking(() => performance.now());
  const since = $derived(Math.max(0, clock.now - model.seenAt));
  const { steps, at, finished } = $derived(view.agenda);
  const title = $derived(steps[at] === undefined ? '' : titleOf(steps[at]));
  const left = $derived(timeLeft(view.agenda, since));
  const hours = $derived(new Intl.DateTimeFormat(language.locale, { timeStyle: 'short', hourCycle: 'h23' }));
  const starts = $derived(startTimes(view.agenda, since, Date.now()).map((time) => time && hours.format(time)));
  const isPresenting = $derived(model.debrief.cursor !== null);
  const isOverridden = $derived(isPresenting || view.agenda.held !== null);
  /** The arrival projects the join code anyway, and has its own link to the projector. */
  const offersScenes = $derived(isOverridden || view.rooms.length > 0 || !(steps[at] && viewsOf(steps[at]).showsCode));

  /** Puts the join code or the seats on the projector until the class moves on. */
  function show(scene: Agenda['held']): void {
    if (isPresenting) model.debrief.finish();
    void model.teach({ type: 'hold-wall', scene });
  }

  function edit(): void {
    const summary = view.meetings[view.meeting - 1];
    edited = summary && { ...summary, steps };
  }

  function showStep(): void {
    opened = null;
    unfolded = false;
    onnext();
  }

  function keepInView(row: HTMLElement): void {
    const list = row.parentElement;
    if (list !== null) list.scrollTop = row.offsetTop - list.clientHeight / 3;
  }
</script>

{#snippet timer()}
  {#if left !== null}
    <span class="left" role="timer">
      {left >= 0 ? formatMinutes(left) : m.plan_over({ minutes: Math.ceil(-left / 60_000) })}
    </span>
  {/if}
{/snippet}

<section aria-label={m.plan_title()}>
  <div class="rail" class:unfolded>
    <p class="hidden" role="status">{m.plan_position({ number: at + 1, count: steps.length, title })}</p>
    <button class="strip row bare-button" aria-expanded={unfolded} onclick={() => (unfolded = !unfolded)}>
      <b>{title}</b>{@render timer()}<Icon name={unfolded ? 'up' : 'down'} />
    </button>
    <header class="folds">
      <p class="spread line-3">
        <b>
          {view.meetings.length > 1 ? m.term_meeting({ meeting: view.meeting }) : m.plan_title()}
        </b>{#if offersEdits}<button class="toggle edit" onclick={edit}>
            {m.plan_change()}
          </button>{/if}
      </p>
      {#if draft.value !== null && !isBesideOtherPlan}<p class="small">{m.plan_edit_unsaved()}</p>{/if}
      {#if isUnbegun(view) && offersEdits}<PlanChoice {model} {view} />{/if}
    </header>
    <ol class="folds">
      {#each steps as step, i (step.id)}
        {@const jump = opened === step.id ? pressTo(meeting, i) : null}
        <li class:past={i < at} aria-current={i === at ? 'step' : undefined} {@attach i === at && keepInView}>
          <button
            class="row bare-button"
            aria-expanded={i === at ? undefined : jump !== null}
            aria-disabled={i === at}
            onclick={({ detail }) => detail < 2 && (opened = jump === null && i !== at ? step.id : null)}
          >
            <time>
              {#if i >= at}{starts[i]}{:else if finished.includes(step.id)}<Icon name="check" /><span class="hidden">
                  {m.plan_done()}
                </span>{/if}
            </time>
            <b><bdi>{titleOf(step)}</bdi></b>
            {#if i === at}{@render timer()}{:else if i === view.agenda.gamesAt}<small>{m.board_paused()}</small>{/if}
          </button>
          {#if jump !== null}
            <div class="jump stack-2 small">
              <p><StepLine {step} text={viewsOf(step).summary(step, view, meeting.protocol)} /></p>
              {#if jump.warning}<p class="bold">{jump.warning}</p>{/if}
              <button
                class="button"
                aria-disabled={!pace.accepts(jump)}
                onclick={({ detail }) => pace.take(jump, detail)}
              >
                {m.plan_jump()}
              </button>
            </div>
          {/if}
        </li>
      {/each}
    </ol>
    <div class="folds">
      <div role="group" aria-labelledby={uid} hidden={!offersScenes}>
        <p class="spread wrap-0-3 small">
          <span id={uid}>{m.plan_wall_put()}</span>
          <a href={withBase(`/desk/${view.code}/wall`)} target="_blank">{m.plan_wall_open()}</a>
        </p>
        <p class="wrap-0-3">
          {#each [null, ...HELD_SCENES] as scene (scene)}
            {#if scene === null ? isOverridden : scene !== 'seats' || view.rooms.length > 0}
              <button
                class="toggle"
                aria-pressed={!isPresenting && scene === view.agenda.held}
                onclick={() => show(scene)}
              >
                {scene === null ? m.plan_wall_follow() : SCENES[scene]()}
              </button>
            {/if}
          {/each}
        </p>
      </div>
    </div>
    <PaceButtons {pace} {onresults} />
  </div>
</section>
{#if edited}<PlanEditor {model} {view} meeting={edited} onclose={() => (edited = undefined)} />{/if}

<style>
  section {
    background: var(--valley);
    color: var(--on-valley);
  }
  /* The height excludes the top bar, so Next is always visible. */
  .rail {
    position: sticky;
    top: 0;
    display: flex;
    flex-direction: column;
    gap: var(--s-1);
    height: calc(100dvh - 3.5rem);
    padding: 0 var(--s-3) var(--s-3);
  }
  .rail :global(:focus-visible:not(dialog *)) {
    outline-color: var(--lantern);
  }
  a {
    line-height: 1.5rem;
    color: inherit;
  }
  .rail :global(.toggle) {
    min-height: var(--touch);
    padding: 0;
    border: 0;
    background: none;
    color: var(--on-valley-2);
    font-size: 0.9375rem;
    font-weight: 600;
    cursor: pointer;
  }
  .rail :global(.toggle[aria-pressed='true']) {
    color: inherit;
    text-decoration: underline 3px var(--lantern);
    text-underline-offset: 0.5em;
  }
  header .spread {
    min-height: var(--touch);
  }
  .edit {
    text-decoration: underline;
  }
  ol {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }
  .row {
    display: flex;
    align-items: center;
    gap: var(--s-2);
    width: 100%;
    min-height: var(--touch);
    padding: 0 var(--s-2);
    color: inherit;
    text-align: start;
    outline-offset: -3px;
  }
  .row b {
    flex: 1;
    overflow-wrap: anywhere;
    font-weight: 400;
  }
  .past,
  time {
    color: var(--on-valley-2);
  }
  time {
    flex: 0 0 2.75rem;
  }
  [aria-current],
  li:hover {
    border-radius: var(--r-paper);
    background: var(--valley-deep);
  }
  [aria-current] b,
  .strip b,
  .left {
    font: 700 1.25rem / 1.2 var(--font-display);
  }
  .left {
    color: var(--lantern);
    font-variant-numeric: tabular-nums lining-nums;
  }
  .jump {
    padding: 0 var(--s-2) var(--s-2);
    overflow-wrap: anywhere;
  }
  @media (min-width: 60.01rem) {
    .strip {
      display: none;
    }
  }
  @media (max-width: 60rem), (max-height: 500px) {
    .rail {
      position: static;
      height: auto;
      padding-bottom: var(--s-1);
    }
  }
  @media (max-width: 60rem) {
    .rail:not(.unfolded) .folds {
      display: none;
    }
  }
</style>
