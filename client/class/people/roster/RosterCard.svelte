<script lang="ts">
  import { MESSAGE_BYTES } from '#shared/wire/wire.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { MAX_NAMES } from '#shared/engine/room/names.ts';
  import type { PersonDigests, RosterEntry } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import Choice from '#client/ui/parts/Choice.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import { withIdentifier } from '#client/ui/words/identities.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import JoiningLink from '../joining/JoiningLink.svelte';
  import AccountMatches from './AccountMatches.svelte';
  import IdentityQuestions from './IdentityQuestions.svelte';
  import type { ColumnRole } from './roster-columns.ts';
  import type { Lookalike } from './roster-matches.ts';
  import { courseSource, NO_PLAN_CHOICES, planOf, type PlanChoices } from './roster-plan.ts';
  import { MAX_LISTED, parseRoster, type FlaggedRows } from './roster.ts';
  import RosterColumns from './RosterColumns.svelte';
  import RosterGroups from './RosterGroups.svelte';
  import RosterPeople from './RosterPeople.svelte';
  import RosterRemarks from './RosterRemarks.svelte';
  import RowsChoice from './RowsChoice.svelte';
  import SheetInput from './SheetInput.svelte';

  interface Props extends DashboardProps {
    /** The students of a connected course, with their `lmsId`s. They take the place of a file. */
    course?: readonly RosterEntry[] | undefined;
    onsent?: (() => void) | undefined;
  }
  let { model, view, course, onsent }: Props = $props();

  /** The least time between two previews, because every keystroke and every arrival may change them. */
  const PAUSE_MS = 400;
  /** Leaves room for the request's other fields. */
  const MAX_BYTES = MESSAGE_BYTES - 200;

  let text = $state('');
  let chosen = $state.raw<ReadonlyMap<number, ColumnRole>>(new Map());
  let byName = $state(false);
  let hidden = $state.raw<readonly number[]>([]);
  let leavesOut = $state.raw<ReadonlyMap<FlaggedRows['status'], boolean>>(new Map());
  let choices = $state.raw(NO_PLAN_CHOICES);
  let isSending = $state(false);
  let input = $state<SheetInput>();
  /** Every upload has to say this, and any other value would change who may join. */
  const only = $derived(view.joining === 'roster');
  /** A class's first roster counts from the start. Students who are added later aren't marked for what is over. */
  const isLate = $derived(
    view.roster.length === 0 && view.meetings.some(({ number, began }) => began !== null && number !== view.meeting),
  );
  let replaces = $state(false);
  let sent = $state(false);
  /** Those who were left out before, as JSON, so that an unchanged answer changes nothing. Null until the server has said. */
  let remembered = $state<string | null>(null);

  const roster = $derived(parseRoster(text, { chosen, byName, hidden, leavesOut }));
  const source = $derived(course === undefined ? roster : courseSource(course));
  const found = $derived(source.students.length + source.leftOut.length);
  const isCompared = $derived(found > 0 && source.students.length <= MAX_LISTED);
  const mode: 'add' | 'replace' = $derived(replaces || view.roster.length === 0 ? 'replace' : 'add');
  /** The view is replaced far more often than these change, and comparing the lists takes a while. */
  const stored = $derived(JSON.stringify({ roster: view.roster, sections: view.sections }));
  const before = $derived({
    ...(JSON.parse(stored) as Pick<DashboardView, 'roster' | 'sections'>),
    remembered: JSON.parse(remembered ?? '[]') as PersonDigests[],
  });
  const plan = $derived(planOf(isCompared ? source : parseRoster(''), before, mode, choices));
  const { people, lookalikes, questions, leavers, grouping, upload } = $derived(plan);
  const tooMany = $derived(
    isCompared
      ? [upload?.students ?? grouping.members, upload?.leftOut ?? []].some(({ length }) => length > MAX_NAMES)
      : source.tooMany,
  );
  const uploadText = $derived(JSON.stringify(upload));
  const isTooLarge = $derived(new Blob([uploadText]).size > MAX_BYTES);
  const complete = $derived(remembered === null || tooMany || isTooLarge ? null : upload);

  // Only the server knows who was left out, who has been moved by hand, and whose earlier work an entry would get.
  const fetched = new LiveQuery(
    async () => {
      const of = complete && uploadText;
      const request = { ...(complete ?? { students: [], mode: 'add' as const }), only, preview: true };
      const reply = isCompared ? await withRetry(() => model.request('roster', request)) : null;
      if (reply?.ok) remembered = JSON.stringify(reply.remembered ?? []);
      return { of, ok: true, reply } as const;
    },
    () => (isCompared ? `${model.status.state} ${view.records.changes} ${complete && uploadText}` : null),
    { pause: ({ of }) => (of === null ? 0 : PAUSE_MS) },
  );
  const preview = $derived(fetched.answer?.of === (complete && uploadText) ? fetched.answer.reply : null);
  const shown = $derived(complete !== null && preview?.ok ? preview : null);

  function choose(some: Partial<PlanChoices>): void {
    choices = { ...choices, ...some };
    sent = false;
  }

  function read(next: string, isNew: boolean): void {
    text = next;
    sent = false;
    if (isNew) {
      chosen = new Map();
      byName = false;
      leavesOut = new Map();
      choices = NO_PLAN_CHOICES;
    }
  }

  const labelOf = (entry: RosterEntry): string => withIdentifier(entry.name, entry);
  const lookalikeLabel = ({ entry, stored: alike }: Lookalike): string =>
    `${labelOf(entry)} → ${alike.map(labelOf).join(' / ')}`;

  async function handIn(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (preview?.ok === false) void fetched.refresh();
    if (shown?.digest === undefined || isSending) return;
    isSending = true;
    const refusal = await model.ask('roster', { ...complete, only, seen: shown.digest });
    isSending = false;
    fetched.answer = null;
    if (refusal === null) {
      input?.clear();
      read('', true);
      remembered = null;
      sent = true;
      replaces = false;
      onsent?.();
    }
    void fetched.refresh();
  }
</script>

{#snippet tickList()}
  {#if remembered !== null && isCompared && people.length > 0}
    <RosterPeople {people} ontick={(key, on) => choose({ ticks: new Map([...choices.ticks, [key, on]]) })} />
  {/if}
{/snippet}

<div>
  {#if view.roster.length > 0 && course === undefined}
    <h3 class="heading-4">
      {m.dashboard_roster()} <span class="small quiet">{m.people_count({ count: view.roster.length })}</span>
    </h3>
    <div>
      <SureButton
        sure={m.dashboard_roster_clear_sure()}
        onsure={() => void model.ask('roster', { students: [], only, mode: 'replace' })}
      >
        {m.dashboard_roster_clear()}
      </SureButton>
    </div>
  {/if}
  <form class="side-by-side" onsubmit={(event) => void handIn(event)}>
    <div class="stack-2 one-column">
      {#if course === undefined}
        <SheetInput
          bind:this={input}
          label={m.dashboard_roster_paste()}
          rows={6}
          onchange={read}
          onhidden={(lines: readonly number[]) => (hidden = lines)}
        />
        {#if roster.roles.length > 1}<RosterColumns {roster} bind:chosen />{/if}
        {#if view.roster.length > 0 && found > 0}
          <Choice
            legend={m.roster_mode()}
            options={[
              [false, m.roster_mode_add()],
              [true, m.roster_mode_replace()],
            ]}
            value={replaces}
            onchange={(value: boolean) => (replaces = value)}
          />
        {/if}
        {#if byName || roster.doubts.some(({ what }) => what === 'namesake')}
          <TickBox label={m.roster_by_name()} bind:checked={byName} />
        {/if}
      {:else}
        {@render tickList()}
      {/if}
    </div>
    <div class="stack-3 one-column">
      {#each roster.flagged as { status, entries, isStaff, isLeftOut } (status)}
        {const count = $derived(entries.length)}
        {const leaveOut = $derived(isStaff ? m.roster_leave_out_staff : m.roster_leave_out)}
        <RowsChoice
          label={status === null ? m.roster_leave_out_hidden({ count }) : leaveOut({ count, status })}
          names={entries.map(labelOf)}
          checked={isLeftOut}
          onchange={(checked: boolean) => (leavesOut = new Map([...leavesOut, [status, checked]]))}
        />
      {/each}
      {#if course === undefined}{@render tickList()}{/if}
      {#if questions.length > 0}
        <IdentityQuestions
          {questions}
          onanswer={(some) => choose({ answers: new Map([...choices.answers, ...some]) })}
        />
      {/if}
      {#if lookalikes.length > 0}
        <RowsChoice
          label={m.roster_lookalikes({ count: lookalikes.length })}
          names={lookalikes.map(lookalikeLabel)}
          checked={choices.mergesLookalikes}
          onchange={(mergesLookalikes: boolean) => choose({ mergesLookalikes })}
        />
      {/if}
      {#if remembered !== null && isCompared}
        <AccountMatches
          change={shown?.effect ?? null}
          {people}
          apart={choices.apart}
          onchange={(apart) => choose({ apart })}
        />
      {/if}
      {#if leavers.length > 0}
        <RowsChoice
          label={(course ? m.roster_remove_absent : m.roster_remove_leavers)({ count: leavers.length })}
          names={leavers.map(labelOf)}
          checked={choices.removesLeavers}
          onchange={(removesLeavers: boolean) => choose({ removesLeavers })}
        />
      {/if}
      {#if grouping.groups.length > 0}
        <RosterGroups {grouping} bind:choices={() => choices.groups, (groups) => choose({ groups })} />
      {/if}
      <div class={['stack-2 no-gap', { ruled: grouping.groups.length > 0 }]} role="status">
        {#if sent}<p>{m.dashboard_roster_sent()}</p>{/if}
        {#if tooMany}
          <p class="fault-text">{m.dashboard_roster_too_many({ most: MAX_NAMES })}</p>
        {:else if course !== undefined && found === 0}
          <p>{m.roster_course_empty()}</p>
        {:else if course !== undefined || roster.roles.length > 0}
          {#if grouping.members.length === 0 && found > 0 && lookalikes.length === 0}
            <p>{m.roster_all_left_out()}</p>
          {:else if course === undefined}
            <p>
              {m.dashboard_roster_count({ count: roster.students.length, first: roster.students[0]?.name ?? '' })}
            </p>
          {/if}
          {#if course === undefined && leavers.length > 0 && !choices.removesLeavers}
            <p class="bold">{m.roster_leavers_stay({ count: leavers.length })}</p>
          {/if}
          {#if isLate && shown?.effect?.students.some(({ kind }) => kind === 'added')}
            <p class="bold">{m.roster_late()}</p>
          {/if}
          <RosterRemarks {roster} {grouping} change={shown?.effect ?? null} />
          {#if questions.some(({ answer }) => answer === undefined)}
            <p class="bold">{m.roster_needs_answers()}</p>
          {:else if grouping.students === null}
            <p class="bold">{grouping.needsTicks ? m.roster_needs_ticks() : m.roster_needs_picks()}</p>
          {:else if isTooLarge}
            <p class="fault-text">{course ? m.roster_course_too_large() : m.roster_too_large()}</p>
          {:else if preview?.ok === false}
            <p class="fault-text">{refusalWords(preview)}</p>
          {:else if upload !== null && shown === null}
            <p class="muted">{m.roster_checking()}</p>
          {/if}
        {/if}
      </div>
      <div>
        <button class={['button', { primary: shown !== null }]} aria-disabled={shown === null || isSending}>
          {m.dashboard_roster_hand_in()}
        </button>
      </div>
      <JoiningLink {view} />
    </div>
  </form>
</div>

<style>
  form {
    --side: 24rem;
    max-width: 72rem;
    padding-top: var(--s-2);
  }
</style>
