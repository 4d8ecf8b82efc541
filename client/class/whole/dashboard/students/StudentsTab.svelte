<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import type { ClassSettings } from '#shared/class/meetings/rooms/types.ts';
  import type { LeftoverPolicy } from '#shared/class/base/people.ts';
  import { isSizedToGroup } from '#shared/class/meetings/rooms/seating.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols, dashboardProtocols } from '#client/class/base/class-protocols.ts';
  import { m } from '#messages';
  import Fold from '#client/ui/parts/Fold.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import { studentStatuses } from '#client/class/meetings/rooms/people.ts';
  import { watchRooms } from '#client/class/meetings/rooms/room-card-model.svelte.ts';
  import RosterCard from '#client/class/people/roster/RosterCard.svelte';
  import { waitingStudents } from '#client/class/meetings/rooms/seat-options.ts';
  import PersonalLinks from '#client/class/people/records/PersonalLinks.svelte';
  import { watchRecords } from '#client/class/people/records.svelte.ts';
  import {
    countStudents,
    FILTERS,
    matchesSearch,
    groupsOf,
    studentListRows,
    type StudentFilter,
    type StudentEntry,
  } from './student-list.ts';
  import StudentDialog from './StudentDialog.svelte';
  import StudentRow from './StudentRow.svelte';
  import { hasSeats, campaignOutline } from '#shared/engine/game/outline.ts';
  import SectionFilter from '#client/class/people/sections/SectionFilter.svelte';
  import SectionEditor from '#client/class/people/sections/SectionEditor.svelte';

  interface Props extends DashboardProps {
    filter: StudentFilter;
    marks?: Snippet<[record: string]>;
  }
  let { model, view, filter = $bindable(), marks }: Props = $props();

  const FILTER_WORDS: Readonly<Record<StudentFilter, () => string>> = {
    all: m.students_show_all,
    help: m.students_show_help,
    away: m.students_show_away,
    review: m.students_show_review,
  };

  const uid = $props.id();
  const protocols = dashboardProtocols();
  const subjects = classProtocols();
  const records = untrack(() => watchRecords(model));
  const cardsNow = watchRooms(protocols, () => ({ model, view }));
  const clock = new PolledValue(() => Math.floor(performance.now() / 1000));

  let section = $state<string | null>(null);
  let search = $state('');
  let opened = $state.raw<StudentEntry | null>(null);

  const protocol = $derived(protocolIn(subjects, view.settings.room));
  const since = $derived(Math.max(0, clock.now - Math.ceil(model.seenAt / 1000)));
  const rows = $derived(studentListRows(view, studentStatuses(view, cardsNow()), records.all ?? []));
  const isWhole = $derived(filter === 'all' && section === null && search.trim() === '');
  const found = $derived(
    isWhole
      ? rows
      : rows.filter(
          (row) =>
            FILTERS[filter](row) && matchesSearch(row, search) && (section === null || row.stored?.section === section),
        ),
  );
  const groups = $derived(
    groupsOf(protocol.outline, view, found).filter((one) => one.rows.length > 0 || (isWhole && one.room)),
  );

  const ARMIES = [2, 3, 4, 5];
  const fewest = $derived(campaignOutline(protocols, protocol.outline).armies.least);
  const LEFTOVERS = { bots: m.dashboard_left_bots, pairs: m.dashboard_left_pairs, watch: m.dashboard_left_watch };

  /** Updated optimistically, so a change can build on one that the server has not confirmed yet. */
  let settings = $derived(view.settings);

  const waiting = $derived(waitingStudents(view).length);

  async function settle(next: ClassSettings): Promise<void> {
    settings = next;
    if ((await model.teach({ type: 'settle', settings: next })) !== null) settings = view.settings;
  }
</script>

<h2 class="hidden">{m.dashboard_tab_students()}</h2>
{#if !view.otherSection}
  <div class="line-2" role="group" aria-label={m.dashboard_seating()}>
    {#if waiting > 0 && hasSeats(protocol.outline)}
      <button class="button" onclick={() => void model.teach({ type: 'seat', all: false })}>
        {m.dashboard_seat_waiting({ count: waiting })}
      </button>
    {/if}
    {#if view.rooms.length > 0}
      <SureButton sure={m.dashboard_seat_all_sure()} onsure={() => void model.teach({ type: 'seat', all: true })}>
        {m.dashboard_seat_all()}
      </SureButton>
    {/if}
    {#if hasSeats(protocol.outline) && protocol.outline.seating === undefined}
      <select
        class="select"
        aria-label={m.dashboard_armies_legend()}
        value={settings.room.armies}
        onchange={({ currentTarget: { value } }) =>
          void settle({ ...settings, room: { ...settings.room, armies: Number(value) } })
        }
      >
        {#each ARMIES as armies (armies)}
          <option value={armies} disabled={view.marching && armies < fewest}>
            {m.dashboard_armies({ armies, seats: protocol.outline.seats(armies).length })}
          </option>
        {/each}
      </select>
      <select
        class="select"
        aria-label={m.dashboard_left_legend()}
        value={settings.leftovers}
        onchange={({ currentTarget: { value } }) => void settle({ ...settings, leftovers: value as LeftoverPolicy })}
      >
        {#each Object.entries(LEFTOVERS) as [value, words] (value)}<option {value}>{words()}</option>{/each}
      </select>
    {/if}
    <button class="button" onclick={() => void model.teach({ type: 'lock', on: !view.locked })}>
      {view.locked ? m.dashboard_unlock() : m.dashboard_lock()}
    </button>
    <p class="small muted" role="status">{view.locked ? m.dashboard_locked_hint() : ''}</p>
  </div>
{/if}
{#if isSizedToGroup(protocol.outline, settings.room)}<p class="small muted">{m.dashboard_companies()}</p>{/if}
<div class="line-2">
  <input
    class="select"
    type="search"
    dir="auto"
    aria-label={m.students_search()}
    placeholder={m.students_search_short()}
    bind:value={search}
  />
  <select
    class="select"
    aria-label={m.students_show()}
    value={filter}
    onchange={({ currentTarget }) => (filter = currentTarget.value as StudentFilter)}
  >
    {#each Object.entries(FILTERS) as [value, passes] (value)}
      <option {value}>{FILTER_WORDS[value as StudentFilter]()} ({countStudents(rows.filter(passes))})</option>
    {/each}
  </select>
  <SectionFilter {view} bind:section />
  <p class="muted no-gap" role="status">
    {#if records.refusal !== null}
      {refusalWords(records.refusal)}
    {:else if found.length > 0}
      {isWhole ? '' : m.people_count({ count: countStudents(found) })}
    {:else if records.all !== null}
      {isWhole ? m.people_none() : m.students_none()}
    {/if}
  </p>
</div>
<div class="tiles" style:--tile="17rem">
  {#each groups as { heading, room, rows: members } (heading)}
    {const id = $derived(`${uid}-${room?.code ?? heading.replaceAll(' ', '')}`)}
    <section class={['card', { 'full-row': room === undefined }]} aria-labelledby={id}>
      <header class="spread">
        <h3 class="heading-3" {id}>
          {heading}{#if room === undefined}&nbsp;<span class="quiet">({members.length})</span>{/if}
        </h3>
        {#if room !== undefined && model.rooms.get(room.code)?.view?.phase !== 'playing'}
          <SureButton
            icon
            label={m.dashboard_close_room({ room: heading })}
            sure={m.dashboard_close_sure()}
            onsure={() => void model.teach({ type: 'close', room: room.code })}
          >
            <Icon name="close" />
          </SureButton>
        {/if}
      </header>
      <ul class="tiles" style:gap="0">
        {#each members as row (row.id)}
          <li><StudentRow {protocol} {row} {since} onopen={() => (opened = row)} /></li>
        {/each}
      </ul>
      {#if isWhole && room !== undefined && room.free.length > 0}
        {const seats = $derived(room.free.map((seat) => protocol.cast.label(seat)).join(m.list_comma()))}
        <p class="small quiet">{m.students_free_seats({ seats })}</p>
      {/if}
    </section>
  {/each}
</div>
{#if model.may('co-instructor')}
  <RosterCard {model} {view} />
  <Fold heading={m.section_heading()} beside={String(view.sections?.length ?? '')}>
    <SectionEditor {model} {view} records={records.all ?? []} />
  </Fold>
  <Fold heading={m.links_heading()} beside={view.linksOnly ? m.links_required() : ''}>
    <PersonalLinks {model} {view} />
  </Fold>
{/if}
{#if opened !== null}
  <!-- A review is about the record, so it leaves out the seat. -->
  {const who = $derived(filter === 'review' ? undefined : opened.present?.student)}
  <StudentDialog {model} record={opened.record} {who} isReview={FILTERS.review(opened)} onclose={() => (opened = null)}>
    {@render marks?.(opened.record)}
  </StudentDialog>
{/if}

<style>
  input {
    flex: 1 1 6rem;
    min-width: 0;
    max-width: 22rem;
    font-weight: 400;
  }
  section {
    padding: 0 var(--s-1) var(--s-1);
  }
  header {
    min-height: var(--touch);
  }
  h3,
  section p {
    padding: var(--s-1) var(--s-2);
  }
</style>
