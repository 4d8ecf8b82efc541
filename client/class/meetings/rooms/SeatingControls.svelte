<script lang="ts">
  import type { LeftoverPolicy } from '#shared/class/base/people.ts';
  import { isSizedToGroup } from '#shared/class/meetings/rooms/seating.ts';
  import type { ClassSettings } from '#shared/class/meetings/rooms/types.ts';
  import { campaignOutline, hasSeats, type Outline } from '#shared/engine/game/outline.ts';
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { dashboardProtocols } from '../../base/class-protocols.ts';
  import { waitingStudents } from './seat-options.ts';

  /** Seats the whole class, sets the size of its rooms, and locks it. */
  let { model, view, outline }: DashboardProps & { outline: Outline } = $props();

  const ARMIES = [2, 3, 4, 5];
  const LEFTOVERS = { bots: m.dashboard_left_bots, pairs: m.dashboard_left_pairs, watch: m.dashboard_left_watch };

  const protocols = dashboardProtocols();
  const fewest = $derived(campaignOutline(protocols, outline).armies.least);
  const waiting = $derived(waitingStudents(view).length);

  /** Updated optimistically, so a change can build on one that the server has not confirmed yet. */
  let settings = $derived(view.settings);

  async function settle(next: ClassSettings): Promise<void> {
    settings = next;
    if ((await model.teach({ type: 'settle', settings: next })) !== null) settings = view.settings;
  }
</script>

<div class="line-2">
  {#if waiting > 0 && hasSeats(outline)}
    <button class="button" onclick={() => void model.teach({ type: 'seat', all: false })}>
      {m.dashboard_seat_waiting({ count: waiting })}
    </button>
  {/if}
  {#if view.rooms.length > 0}
    <SureButton sure={m.dashboard_seat_all_sure()} onsure={() => void model.teach({ type: 'seat', all: true })}>
      {m.dashboard_seat_all()}
    </SureButton>
  {/if}
  {#if hasSeats(outline) && outline.seating === undefined}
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
          {m.dashboard_armies({ armies, seats: outline.seats(armies).length })}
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
{#if isSizedToGroup(outline, settings.room)}<p class="small muted">{m.dashboard_companies()}</p>{/if}
