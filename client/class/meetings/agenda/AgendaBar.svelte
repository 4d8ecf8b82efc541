<script lang="ts">
  import { onMount } from 'svelte';
  import { PINNED_SCREENS, type AgendaView } from '#shared/class/meetings/agenda/agenda.ts';
  import { rootClass } from '#client/platform/browser/root-class.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { currentKey } from '../meeting-list.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols, loadedProtocolOf } from '../../base/class-protocols.ts';
  import { formatMinutes, stepTimeLeft } from '../step-times.ts';
  import { adoptEarlierDraft, storedEdits } from '../unsaved-agenda.ts';
  import { currentNotes, titleOf } from '../steps/table.ts';
  import { isInQuickGame } from './just-play.ts';
  import NotesEditor from './NotesEditor.svelte';
  import { areNotesOnPage } from './open-notes.ts';
  import { StepNavigator } from './step-navigator.svelte.ts';
  import PaceButtons from './PaceButtons.svelte';
  import AgendaSteps from './AgendaSteps.svelte';

  /** The agenda along the bottom of the page. On a phone, only the current step, Back and Next show until it is unfolded. */
  interface Props extends DashboardProps {
    /** A hidden bar still handles the clicker's keys, and reappears while a press can be undone. */
    isHidden?: boolean;
    /** The bar's height in pixels, for other bars that stick to the bottom. */
    height?: number;
    onnext: () => void;
    onedit: () => void;
    onread: () => void;
  }
  let { model, view, isHidden = false, height = $bindable(), onnext, onedit, onread }: Props = $props();

  const uid = $props.id();
  const SCREENS = { code: m.plan_wall_code, seats: m.plan_wall_seats };

  const protocols = classProtocols();
  const meeting = $derived({ model, view, protocol: loadedProtocolOf(protocols, view.settings.room) });
  const { lecture } = $derived(meeting.protocol);
  const draft = $derived(storedEdits(view.code, currentKey(view)));
  onMount(() => adoptEarlierDraft(view.code, currentKey(view)));
  let unfolded = $state(false);
  let showsNotes = $state(false);

  // svelte-ignore state_referenced_locally (another class makes another page)
  const pace = new StepNavigator(model, () => meeting, showStep);
  const clock = new PolledValue(() => performance.now());
  const since = $derived(Math.max(0, clock.now - model.seenAt));
  const { steps, at, elapsed } = $derived(view.agenda);
  const title = $derived(steps[at] === undefined ? '' : titleOf(steps[at]));
  const isShown = $derived(!isHidden || pace.held !== null);
  const isPresenting = $derived(model.debrief.cursor !== null);
  const isOverridden = $derived(isPresenting || view.agenda.held !== null);

  const time = $derived.by(() => {
    const left = stepTimeLeft(view.agenda, since);
    if (left === null) return elapsed === null || elapsed > 3_600_000 ? '' : formatMinutes(elapsed + since);
    return left >= 0 ? formatMinutes(left) : m.plan_over({ minutes: Math.ceil(-left / 60_000) });
  });

  const line = $derived.by(() => {
    if (draft.value !== null) return m.plan_edit_unsaved();
    if (areNotesOnPage()) return '';
    const notes = lecture && currentNotes(view, lecture).at(-1);
    return notes?.own ?? (isInQuickGame(view.agenda) ? m.plan_any_order() : notes?.builtIn?.say());
  });

  /** Puts the join code or the seats on the projector until the class moves on. */
  function show(screen: AgendaView['held']): void {
    if (isPresenting) model.debrief.finish();
    void model.teach({ type: 'hold-wall', scene: screen });
  }

  function showStep(): void {
    unfolded = false;
    onnext();
  }

  /** The button that begins a meeting disappears with the arrival step, so the focus then moves to Next. */
  let section = $state<HTMLElement>();
  let wasAtStart = false;
  $effect(() => {
    if (wasAtStart && at > 0 && document.activeElement === document.body)
      section?.querySelector<HTMLElement>('.go')?.focus({ preventScroll: true });
    wasAtStart = at === 0;
  });
</script>

{#snippet timer()}
  {#if time !== ''}<span class="time" role="timer">{time}</span>{/if}
{/snippet}

<section
  class="screen-only"
  aria-label={m.plan_title()}
  hidden={!isShown}
  bind:this={section}
  bind:offsetHeight={height}
  {@attach isShown && rootClass('above-agenda')}
>
  {#if showsNotes && lecture}
    <div class="notes" id="{uid}-notes" role="group" aria-label={m.notes_heading()}>
      <NotesEditor {model} {view} {lecture}>
        <button class="button plain" onclick={onread}>{m.notes_all()}</button>
      </NotesEditor>
    </div>
  {/if}
  <div class={['bar on-valley', { unfolded }]}>
    <p class="hidden" role="status">{m.plan_position({ number: at + 1, count: steps.length, title })}</p>
    <button
      class="strip row-2 bare-button"
      aria-expanded={unfolded}
      onclick={() => {
        unfolded = !unfolded;
        showsNotes = false;
      }}
    >
      <b class="one-line" data-cuts><bdi>{title}</bdi></b>{@render timer()}<span class="more small">
        {m.plan_title()}
      </span><Icon name={unfolded ? 'down' : 'up'} />
    </button>
    <div class="tools folds">
      <button class="say row-2 bare-button" aria-expanded={showsNotes} onclick={() => (showsNotes = !showsNotes)}>
        <u class="bold">{m.notes_short()}</u><Icon name={showsNotes ? 'down' : 'up'} />
        <span class="one-line" data-cuts>{showsNotes ? '' : line}</span>
      </button>
      {#if model.may('co-instructor')}
        <button class="bare-button text-button bold" onclick={onedit}>
          {m.plan_edit()}
        </button>
      {/if}
      <div class="row-2" role="group" aria-labelledby="{uid}-wall">
        <span class="label" id="{uid}-wall">{m.plan_wall_put()}</span>
        {#each [...PINNED_SCREENS, null] as screen (screen)}
          {#if screen === null ? isOverridden : screen !== 'seats' || view.rooms.length > 0}
            <button
              class="bare-button text-button bold"
              aria-pressed={!isPresenting && screen === view.agenda.held}
              onclick={() => show(screen === view.agenda.held ? null : screen)}
            >
              {screen === null ? m.plan_wall_follow() : SCREENS[screen]()}
            </button>
          {/if}
        {/each}
      </div>
    </div>
    <div class="steps folds"><AgendaSteps {meeting} {pace} {since} {timer} /></div>
    <PaceButtons {pace} />
  </div>
</section>

<style>
  section {
    z-index: 3;
    bottom: 0;
  }
  @media not all and (max-height: 500px) {
    section {
      position: sticky;
    }
    /* Scroll a focused control out from under the bar, but don't scroll for the bar's own buttons. */
    :global(html.above-agenda) {
      scroll-padding-bottom: 8rem;
    }
    .bar :global(button) {
      scroll-margin-bottom: -8rem;
    }
  }
  .notes {
    max-height: 40vh;
    padding: var(--s-3) var(--s-5);
    overflow-y: auto;
    border-top: 1px solid var(--line);
    background: var(--raised);
    box-shadow: var(--lift-sheet);
  }
  .bar {
    --focus: var(--lantern);
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 0 var(--s-4);
    padding: 0 var(--s-5) calc(var(--s-2) + env(safe-area-inset-bottom));
  }
  .tools {
    display: flex;
    grid-column: 1 / -1;
    gap: 0 var(--s-5);
    white-space: nowrap;
  }
  .tools button {
    min-height: 2.125rem;
    padding: 0;
    outline-offset: -2px;
  }
  .say {
    flex: 1;
    min-width: 0;
    gap: var(--s-1);
  }
  .label {
    color: var(--on-valley-2);
  }
  [aria-pressed='true'] {
    color: var(--lantern);
    text-decoration-thickness: 3px;
  }
  .time {
    color: var(--lantern);
    font-weight: 700;
    white-space: nowrap;
  }
  .strip {
    min-height: var(--touch);
    padding: 0;
    outline-offset: -3px;
  }
  .more {
    flex: none;
    margin-left: auto;
    color: var(--on-valley-2);
  }
  @media (min-width: 62rem) {
    .strip {
      display: none;
    }
  }
  @media not all and (min-width: 62rem) {
    .notes,
    .bar {
      padding-inline: var(--s-3);
    }
    .notes {
      max-height: 25vh;
    }
    .bar {
      grid-template-columns: minmax(0, 1fr);
    }
    .bar:not(.unfolded) .folds {
      display: none;
    }
    .tools {
      flex-wrap: wrap;
      justify-content: space-between;
      column-gap: var(--s-2);
    }
    .tools button {
      min-height: var(--touch);
    }
    .say {
      flex-basis: 100%;
    }
    .steps {
      margin-bottom: var(--s-2);
    }
  }
</style>
