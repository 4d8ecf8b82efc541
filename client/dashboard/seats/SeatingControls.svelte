<script lang="ts">
  import type { ClassSettings } from '../../../shared/class/events.ts';
  import { isSeatedByCompany, type Leftovers } from '../../../shared/class/seating.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Choice from '../../parts/Choice.svelte';
  import SureButton from '../../parts/SureButton.svelte';
  import { waitingIn } from './seat-commands.ts';
  import { outlineOf } from '../../../shared/protocols.ts';

  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();

  let rotate = $state(false);
  /** Updated optimistically, so a change can build on one that the server has not confirmed yet. */
  let settings = $derived(view.settings);

  const waiting = $derived(waitingIn(view).length);
  const asking = $derived(view.asks.some(({ on }) => on));

  /** The usual ones first. */
  const ARMIES = [3, 5, 2, 4];

  async function settle(next: ClassSettings): Promise<void> {
    settings = next;
    if ((await model.teach({ type: 'settle', settings: next })) !== null) settings = view.settings;
  }

  const armies = $derived(
    ARMIES.map((count) => ({
      label: m.desk_armies({ armies: count, seats: 2 * count }),
      hint: m.desk_armies_hint(),
      chosen: settings.room.armies === count,
      choose: () => void settle({ ...settings, room: { ...settings.room, armies: count } }),
    })),
  );

  const leftover = (kind: Leftovers, label: string, hint: string) => ({
    label,
    hint,
    chosen: settings.leftovers === kind,
    choose: () => void settle({ ...settings, leftovers: kind }),
  });
  const leftovers = $derived([
    leftover('bots', m.desk_left_bots(), m.desk_left_bots_hint()),
    leftover('pairs', m.desk_left_pairs(), m.desk_left_pairs_hint()),
    leftover('watch', m.desk_left_watch(), m.desk_left_watch_hint()),
  ]);

  function seatWaiting(): void {
    if (waiting > 0 && !asking) void model.teach({ type: 'seat', all: false });
  }
</script>

<section class="card stack-3" aria-labelledby="{uid}-heading">
  <h2 class="heading-4" id="{uid}-heading">{m.desk_seating()}</h2>
  <div class="acts line-2">
    <button class="button primary" aria-disabled={waiting === 0 || asking} onclick={seatWaiting}>
      {m.desk_seat_waiting({ count: waiting })}
    </button>
    <SureButton sure={m.desk_seat_all_sure()} onsure={() => void model.teach({ type: 'seat', all: true })}>
      {m.desk_seat_all()}
    </SureButton>
  </div>
  {#if asking && waiting > 0}<p>{m.now_seat_later()}</p>{/if}
  {#if outlineOf(settings.room).seating === undefined}
    <Choice legend={m.desk_armies_legend()} options={armies} />
    <Choice legend={m.desk_left_legend()} options={leftovers} />
  {:else if isSeatedByCompany(settings.room)}<p>{m.desk_companies()}</p>{/if}
  <div class="acts line-2">
    <button class="button" onclick={() => void model.teach({ type: 'next-round', rotate })}>
      {m.desk_next_round()}
    </button>
    <label class="option">
      <input class="small-tick-box" type="checkbox" bind:checked={rotate} />{m.desk_rotate()}
    </label>
  </div>
  <p class="small quiet">
    {outlineOf(settings.room).seating === undefined ? m.desk_rotate_hint() : m.desk_rotate_on_hint()}
  </p>
  <div class="acts line-2">
    <button class="button" onclick={() => void model.teach({ type: 'lock', on: !view.locked })}>
      {view.locked ? m.desk_unlock() : m.desk_lock()}
    </button>
    <p class="small quiet">{view.locked ? m.desk_locked_hint() : m.desk_lock_hint()}</p>
  </div>
</section>

<style>
  section {
    align-content: start;
    padding: var(--s-4);
  }
  .acts p {
    flex: 1 1 12rem;
  }
</style>
