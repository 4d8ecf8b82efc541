<script lang="ts">
  import { untrack } from 'svelte';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import { takeIdleFocus } from '#client/platform/browser/keep-focus.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols, dashboardProtocols } from '../../base/class-protocols.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';
  import LinkDialog from '../../people/records/LinkDialog.svelte';
  import { watchRecords } from '../../people/records.svelte.ts';
  import { studentStatuses, withoutOutcomes } from './people.ts';
  import { watchRooms } from './room-card-model.svelte.ts';
  import SeatDialog from './SeatDialog.svelte';
  import {
    FILTERS,
    groupsOf,
    matchesSearch,
    seatingEntries,
    type SeatingEntry,
    type SeatingFilter,
  } from './seating-list.ts';
  import SeatingControls from './SeatingControls.svelte';
  import SeatingRow from './SeatingRow.svelte';

  /** Who waits, who sits where and who is missing. It takes the place of the current step on the Teach tab. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const FILTER_WORDS: Readonly<Record<SeatingFilter, () => string>> = {
    all: m.seating_show_all,
    help: m.seating_show_help,
    away: m.seating_show_away,
  };

  const uid = $props.id();
  const protocols = classProtocols();
  const records = untrack(() => watchRecords(model));
  const cardsNow = watchRooms(dashboardProtocols(), () => ({ model, view }));
  const clock = new PolledValue(() => Math.floor(performance.now() / 1000));

  let filter = $state<SeatingFilter>('all');
  let typed = $state('');
  let opened = $state.raw<SeatingEntry | null>(null);
  /** The student whose personal link is shown. */
  let linked = $state<RecordId | null>(null);

  const protocol = $derived(protocolIn(protocols, view.settings.room));
  const since = $derived(Math.max(0, clock.now - Math.ceil(model.seenAt / 1000)));
  const people = $derived(studentStatuses(view, cardsNow()));
  const rows = $derived(
    seatingEntries(view, hidden.outcomes ? people.map(withoutOutcomes) : people, records.all ?? []),
  );
  const search = $derived(hidden.names ? '' : typed.trim());
  const isWhole = $derived(filter === 'all' && search === '');
  const found = $derived(isWhole ? rows : rows.filter((row) => FILTERS[filter](row) && matchesSearch(row, search)));
  const groups = $derived(
    groupsOf(protocol.outline, view, found).filter((one) => one.rows.length > 0 || (isWhole && one.room)),
  );
</script>

<div class="stack-3 one-column">
  <header class="line-2">
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach takeIdleFocus}>{m.dashboard_seating()}</h2>
    <button class="button" onclick={onclose}>{m.concepts_back()}</button>
    <div class="find line-2">
      {#if hidden.names}
        <NamesSwitch />
      {:else}
        <input
          class="select"
          type="search"
          dir="auto"
          aria-label={m.seating_search()}
          placeholder={m.seating_search()}
          bind:value={typed}
        />
      {/if}
      <select
        class="select"
        aria-label={m.seating_show()}
        value={filter}
        onchange={({ currentTarget }) => (filter = currentTarget.value as SeatingFilter)}
      >
        {#each Object.entries(FILTERS) as [value, passes] (value)}
          <option {value}>{FILTER_WORDS[value as SeatingFilter]()} ({rows.filter(passes).length})</option>
        {/each}
      </select>
    </div>
  </header>
  <SeatingControls {model} {view} outline={protocol.outline} />
  <p class="muted no-gap" role="status">
    {#if records.refusal !== null}
      {refusalWords(records.refusal)}
    {:else if found.length > 0}
      {isWhole ? '' : m.people_count({ count: found.length })}
    {:else if records.all !== null}
      {isWhole ? m.people_none() : m.seating_none()}
    {/if}
  </p>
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
            <li class="row-2">
              <SeatingRow {protocol} {row} {since} onopen={() => (opened = row)} />
              {#if row.stored?.needsLink && model.may('co-instructor')}
                <button
                  class="button"
                  aria-haspopup="dialog"
                  aria-describedby="student-{row.id}"
                  onclick={() => (linked = row.record)}
                >
                  {m.seating_show_link()}
                </button>
              {/if}
            </li>
          {/each}
        </ul>
        {#if isWhole && room !== undefined && room.free.length > 0}
          {const seats = $derived(room.free.map((seat) => protocol.cast.label(seat)).join(m.list_comma()))}
          <p class="small quiet">{m.seating_free({ seats })}</p>
        {/if}
      </section>
    {/each}
  </div>
</div>
{#if opened !== null}<SeatDialog {model} {view} row={opened} onclose={() => (opened = null)} />{/if}
{#if linked !== null}<LinkDialog {model} {view} record={linked} onclose={() => (linked = null)} />{/if}

<style>
  .find {
    flex: 1 1 20rem;
    justify-content: end;
  }
  input {
    flex: 1 1 6rem;
    min-width: 0;
    max-width: 22rem;
    font-weight: 400;
  }
  section {
    padding: 0 var(--s-1) var(--s-1);
  }
  li > .button {
    flex: none;
    padding-inline: var(--s-2);
  }
  section header {
    min-height: var(--touch);
  }
  h3,
  section p {
    padding: var(--s-1) var(--s-2);
  }
</style>
