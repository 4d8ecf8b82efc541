<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Sitting } from '#shared/class/base/sections.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { sittingWords } from '#client/ui/words/gradebook.ts';
  import HomeworkOffer from '#client/class/homework/HomeworkOffer.svelte';
  import { isTodaysSitting } from '#client/class/base/dates.ts';
  import { meetingDue } from '#client/class/people/sections/sections.ts';
  import { latestMeeting, meetingSections, sittingsSoFar } from '#client/class/meetings/term.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import Diagnosis from '#client/class/marks/standings/Diagnosis.svelte';
  import ReleaseKeys from '#client/class/meetings/steps/ticket/ReleaseKeys.svelte';
  import { watchGradebook } from '#client/class/marks/watch-gradebook.svelte.ts';
  import { sittingAttendance, ticketSpread } from '#client/class/marks/results/results.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { recapPath } from '#client/class/base/recap-path.ts';
  import { minutesOf, momentsOfStep } from '#shared/class/meetings/agenda/agenda.ts';
  import { isOnlyPlay } from '#shared/class/meetings/agenda/step-traits.ts';

  /** The Teach tab between two meetings: how the last one went, its homework, and the way to start the next. */
  let { model, view, sitting, access }: DashboardProps & { sitting: Sitting; access: Snippet } = $props();

  const gradebook = watchGradebook(() => ({ model, view }));
  const { meeting, section } = $derived(sitting);
  const book = $derived(gradebook.answer?.gradebook ?? null);
  const came = $derived(book && sittingAttendance(book, sitting));
  const ticket = $derived(book && !hidden.outcomes ? ticketSpread(book, sitting) : null);
  const games = $derived(view.played.filter((one) => one.meeting === meeting && (one.section ?? null) === section));
  const topic = $derived(view.meetings[meeting - 1]?.topic);

  const debrief = $derived(view.agenda.steps.find((step) => momentsOfStep(step).length > 0 && step.minutes !== null));

  const sittings = $derived(sittingsSoFar(view));
  const hasJustEnded = $derived(isTodaysSitting(sittings.at(-2)?.began ?? null, Date.now()));
  /** The next meeting for each section, or for the whole class if it last met as a whole. */
  const next = $derived(
    (section === null ? [null] : meetingSections(view))
      .map((one) => ({ meeting: meetingDue(sittings, one), section: one }))
      .toSorted((a, b) => a.meeting - b.meeting),
  );

  const showStudents = (filter: string): void => new DashboardAddress(view.code).showStudents({ filter });

  const tabPath = (tab: string): string => `/desk/${view.code}?tab=${tab}`;

  /** Focuses the heading, because the button that ended the meeting disappeared with the agenda bar. */
  function takeFocus(heading: HTMLElement): void {
    if (!document.activeElement?.closest('[role=tablist]')) heading.focus();
  }
</script>

{#snippet total(figure: string | number, words: string, path: string, action?: string)}
  <li>
    <a class="card pad-4" href={withBase(path)}>
      <b class="heading-6">{figure}</b>
      {words}
      {#if action}<u class="bold">{action}</u>{/if}
    </a>
  </li>
{/snippet}

<div class="summary stack-4 one-column">
  <header class="spread wrap-2 breaks">
    <div>
      <h2 class="heading-6 no-outline" tabindex="-1" {@attach takeFocus}>
        {m.summary_heading({ meeting })}
      </h2>
      <p class="muted"><bdi>{[topic, section].filter(Boolean).join(' · ')}</bdi></p>
    </div>
    <p class="wrap-2">
      {#each next as one, at (one.section)}
        <button
          class={['button breaks', { primary: !hasJustEnded && at === 0 }]}
          onclick={({ detail }) => detail > 1 || model.teach({ type: 'hold-meeting', from: sittings.length, ...one })}
        >
          {m.meetings_start_of({ sitting: sittingWords(one) })}
        </button>
      {/each}
    </p>
  </header>
  {#if debrief !== undefined}
    <p class="bold">
      {m.recap_included_next({
        meeting: view.meeting,
        count: momentsOfStep(debrief).length,
        minutes: minutesOf([debrief]),
      })}
    </p>
  {/if}
  <ul class="side-by-side">
    {@render total(
      came ? `${came.count} / ${came.all}` : '…',
      m.summary_came(),
      tabPath(`meetings&meeting=${meeting}&details=1`),
    )}
    {#if games.length > 0}
      {@render total(
        games.length,
        m.summary_games({ count: games.length }),
        recapPath(view.code, sitting),
        m.recap_open(),
      )}
    {/if}
    {#if ticket !== null}
      {@render total(ticket.mean ?? '', m.summary_understanding(ticket), tabPath('marks'))}
    {/if}
  </ul>
  {#key meeting}<HomeworkOffer {model} {view} {meeting} leads={hasJustEnded} />{/key}
  <ReleaseKeys {model} {view} {meeting} />
  {#if !isOnlyPlay(view.agenda.previous ?? [])}
    <Diagnosis
      {model}
      {view}
      scope={{ meeting }}
      onstudents={meeting === latestMeeting(view) ? showStudents : undefined}
    />
  {/if}
  {@render access()}
</div>

<style>
  .summary {
    width: min(100%, 60rem);
    margin: var(--s-3) auto;
  }
  ul {
    --side: 9rem;
    align-items: stretch;
  }
  a {
    display: grid;
    align-content: start;
    height: 100%;
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    text-decoration: underline;
  }
</style>
