<script lang="ts">
  import { untrack } from 'svelte';
  import type { Section } from '#shared/class/base/sections.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { minutesOf } from '#shared/class/meetings/agenda/agenda.ts';
  import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
  import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
  import { m } from '#messages';
  import { weekdayWords } from '#client/ui/words/dates.ts';
  import { listed } from '#client/ui/words/text.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import AgendaEditor from '#client/class/meetings/agenda/AgendaEditor.svelte';
  import { meetingTitle } from '#client/class/meetings/meeting-list.ts';
  import { stepViewsOf, titleOf } from '#client/class/meetings/steps/table.ts';
  import { plannedDay, type NextMeeting } from '#client/class/meetings/term.ts';
  import { watchMeeting } from '#client/class/meetings/watch-meeting.svelte.ts';

  /** The meeting that is on or comes next, with the tab's one filled button. Another meeting creates a new component. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    next: NextMeeting;
    onstart: (meeting: MeetingSummary, section?: Section | null) => void;
    onadd: () => void;
  }
  let { model, view, address, next, onstart, onadd }: Props = $props();

  const { meeting, isLive } = $derived(next);
  const summary = $derived(view.meetings[meeting - 1]);
  const watched = untrack(() => summary && watchMeeting(model, () => view, summary.key, {}));
  const steps = $derived(watched?.meeting?.steps ?? []);
  /** Every meeting has an arrival and a wrap-up. */
  const mainSteps = $derived(steps.filter((step) => !stepViewsOf(step).showsCode && !traitsOf(step).isWrapUp));
  const mayEdit = $derived(model.may('co-instructor'));
  let edited = $state.raw<MeetingWithSteps | null>(null);

  const facts = $derived.by(() => {
    const days = summary && !isLive ? next.sections.flatMap((section) => plannedDay(summary, section) ?? []) : [];
    const sections = next.sections.flatMap((section) => section ?? []);
    const isForSome = sections.length < (view.sections?.length ?? 0);
    return [
      isLive ? m.meetings_live() : m.meetings_next(),
      isForSome && sections.length > 0 && listed(sections),
      days.length > 0 && weekdayWords(Math.min(...days)),
      minutesOf(steps) > 0 && m.plan_edit_length({ minutes: minutesOf(steps) }),
    ].filter(Boolean);
  });

  function start(one: MeetingSummary): void {
    onstart(one, next.sections.length === 1 ? next.sections[0] : undefined);
  }
</script>

<section class="on-valley pad-4 stack-3 one-column breaks" aria-label={m.meetings_next_heading()}>
  <header class="stack-1">
    <p class="facts small"><bdi>{facts.join(' · ')}</bdi></p>
    <h2 class="heading-5"><bdi>{summary ? meetingTitle(view, summary) : m.meetings_none_planned()}</bdi></h2>
  </header>
  {#if summary === undefined}
    {#if mayEdit}
      <p>
        <button class="button primary" onclick={({ detail }) => detail > 1 || onadd()}>{m.meetings_plan_next()}</button>
      </p>
    {/if}
  {:else}
    <ol class="small" aria-label={m.plan_title()}>
      {#each mainSteps as step (step.id)}
        <li
          class="one-line"
          style:--minutes={step.minutes ?? 1}
          aria-current={isLive && step === steps[view.agenda.at] ? 'step' : undefined}
          data-cuts
        >
          <bdi>{titleOf(step)}</bdi>
        </li>
      {/each}
    </ol>
    <p class="actions line-0">
      {#if isLive}
        <button class="button primary" onclick={() => address.showStep()}>{m.meetings_return()}</button>
      {:else}
        <button class="button primary" onclick={({ detail }) => detail > 1 || start(summary)}>
          {m.meetings_start_next()}
        </button>
      {/if}
      {#if mayEdit}
        <button
          class="bare-button text-button"
          aria-haspopup="dialog"
          onclick={() => (edited = watched?.meeting ?? null)}
        >
          {m.plan_edit()}
        </button>
      {/if}
      {#if !isLive}
        <button class="bare-button text-button" onclick={() => address.openMeeting(summary.key, true)}>
          {m.meetings_preview()}
        </button>
      {/if}
    </p>
  {/if}
</section>
{#if edited !== null}<AgendaEditor {model} {view} meeting={edited} onclose={() => (edited = null)} />{/if}

<style>
  section {
    --action: var(--on-valley);
    --action-hover: var(--on-valley-2);
    --on-action: var(--valley-deep);
    --line: var(--on-valley-2);
    --focus: var(--on-valley);
    border-radius: var(--r-paper);
    box-shadow: var(--lift-1);
  }
  .facts {
    color: var(--on-valley-2);
  }
  ol {
    display: flex;
    flex-wrap: wrap;
    gap: 2px;
    min-height: 1.625rem;
  }
  li {
    padding: 0 var(--s-2);
    border-radius: 3px;
    background: rgb(255 255 255 / 0.1);
    line-height: 1.625rem;
    text-align: center;
  }
  li[aria-current] {
    background: var(--valley-line);
    font-weight: 700;
  }
  .actions {
    gap: var(--s-1) var(--s-4);
  }
  @media (max-width: 36rem) {
    .primary {
      width: 100%;
    }
  }
  @media not all and (max-width: 36rem) {
    li {
      flex-grow: var(--minutes);
    }
  }
</style>
