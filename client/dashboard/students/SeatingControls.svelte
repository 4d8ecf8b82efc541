<script lang="ts">
  import type { ClassSettings } from '../../../shared/class/events.ts';
  import { isSeatedByCompany, type Leftovers } from '../../../shared/class/seating.ts';
  import { outlineOf } from '../../../shared/protocols.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SureButton from '../../parts/SureButton.svelte';
  import { waitingIn } from '../seats/seat-options.ts';

  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const ARMIES = [2, 3, 4, 5];
  const LEFTOVERS = { bots: m.desk_left_bots, pairs: m.desk_left_pairs, watch: m.desk_left_watch };

  /** Updated optimistically, so a change can build on one that the server has not confirmed yet. */
  let settings = $derived(view.settings);

  const waiting = $derived(waitingIn(view).length);

  async function settle(next: ClassSettings): Promise<void> {
    settings = next;
    if ((await model.teach({ type: 'settle', settings: next })) !== null) settings = view.settings;
  }
</script>

<div class="line-2" role="group" aria-label={m.desk_seating()}>
  {#if waiting > 0}
    <button class="button" onclick={() => void model.teach({ type: 'seat', all: false })}>
      {m.desk_seat_waiting({ count: waiting })}
    </button>
  {/if}
  {#if view.rooms.length > 0}
    <SureButton sure={m.desk_seat_all_sure()} onsure={() => void model.teach({ type: 'seat', all: true })}>
      {m.desk_seat_all()}
    </SureButton>
  {/if}
  {#if outlineOf(settings.room).seating === undefined}
    <select
      class="select"
      aria-label={m.desk_armies_legend()}
      value={settings.room.armies}
      onchange={({ currentTarget: { value } }) =>
        void settle({ ...settings, room: { ...settings.room, armies: Number(value) } })}
    >
      {#each ARMIES as armies (armies)}<option value={armies}>
          {m.desk_armies({ armies, seats: 2 * armies })}
        </option>{/each}
    </select>
    <select
      class="select"
      aria-label={m.desk_left_legend()}
      value={settings.leftovers}
      onchange={({ currentTarget: { value } }) => void settle({ ...settings, leftovers: value as Leftovers })}
    >
      {#each Object.entries(LEFTOVERS) as [value, words] (value)}<option {value}>{words()}</option>{/each}
    </select>
  {/if}
  <button class="button" onclick={() => void model.teach({ type: 'lock', on: !view.locked })}>
    {view.locked ? m.desk_unlock() : m.desk_lock()}
  </button>
  <p class="small muted" role="status">{view.locked ? m.desk_locked_hint() : ''}</p>
</div>
{#if isSeatedByCompany(settings.room)}<p class="small muted">{m.desk_companies()}</p>{/if}
