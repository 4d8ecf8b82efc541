<script lang="ts">
  import type { RecordId } from '../../../shared/class/records.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { keyOf } from '../../browser/keyboard.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { Ticking } from '../../parts/ticking.svelte.ts';
  import type { DashboardRequests } from '../requests.svelte.ts';
  import StudentDialog from '../students/StudentDialog.svelte';
  import { actFor, studentOf, waitingIn } from './seat-commands.ts';
  import { StudentDrag } from './drag.svelte.ts';
  import { nameWords } from './seat-options.ts';
  import RoomSeats from './RoomSeats.svelte';
  import SeatingControls from './SeatingControls.svelte';
  import DropTarget from './DropTarget.svelte';
  import StudentMenu from './StudentMenu.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    requests: DashboardRequests;
    /** When `view` came, by performance.now(). */
    seenAt: number;
  }
  let { model, view, requests, seenAt }: Props = $props();

  const clock = new Ticking(() => performance.now());
  const since = $derived(Math.max(0, Math.floor((clock.now - seenAt) / 1000)));

  const drag = new StudentDrag((student, target) => {
    const act = actFor(view, student, target);
    if (act !== null) void model.teach(act);
  });

  let record = $state<RecordId | null>(null);

  const waiting = $derived(waitingIn(view));
  const menu = $derived(drag.menu === null ? undefined : studentOf(view, drag.menu));
  const dragged = $derived(drag.dragged === null ? undefined : studentOf(view, drag.dragged));

  /** A moved student's button is rendered elsewhere, and the focus follows it. */
  let focused: string | null = null;
  $effect.pre(() => {
    void view;
    focused = document.activeElement?.id ?? null;
  });
  $effect(() => {
    void view;
    if (focused?.startsWith('student-') && document.activeElement === document.body) {
      document.getElementById(focused)?.focus({ preventScroll: true });
    }
  });
</script>

<svelte:window
  onpointermove={drag.move}
  onpointerup={drag.drop}
  onpointercancel={drag.letGo}
  onkeydown={(event: KeyboardEvent) => {
    if (keyOf(event) === 'Escape') drag.letGo();
  }}
/>

<div class="board stack-4" class:dragging={dragged}>
  <div class="stack-4">
    <SeatingControls {model} {view} />
    <section class="card stack-2 pad-4" aria-labelledby="desk-waiting">
      <h2 class="heading-4" id="desk-waiting">{m.desk_waiting_room()}</h2>
      <DropTarget
        {drag}
        target={{ to: 'wait' }}
        students={waiting}
        {since}
        roster={view.roster.length > 0}
        label={m.desk_waiting({ count: waiting.length })}
      >
        {#snippet empty()}{view.students.length === 0 ? m.desk_nobody_came() : m.desk_nobody_waits()}{/snippet}
      </DropTarget>
    </section>
  </div>
  <div class="rooms stack-3">
    <p class="small quiet full-row">{view.rooms.length === 0 ? m.desk_no_rooms() : m.desk_board_hint()}</p>
    {#each view.rooms as room (room)}<RoomSeats {model} {view} {room} {drag} {since} />{/each}
  </div>
</div>

{#if dragged}
  <p class="ghost" aria-hidden="true" style:left="{drag.x}px" style:top="{drag.y}px">{nameWords(dragged)}</p>
{/if}
{#if menu}
  <StudentMenu
    {model}
    {requests}
    {view}
    one={menu}
    {since}
    onclose={() => (drag.menu = null)}
    onrecord={() => (record = menu.record)}
  />
{/if}
{#if record !== null}<StudentDialog {model} {record} onclose={() => (record = null)} />{/if}

<style>
  .board {
    grid-template-columns: minmax(0, 24rem) minmax(0, 1fr);
    align-items: start;
  }
  .rooms {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
    align-items: start;
  }
  .dragging {
    cursor: grabbing;
  }
  .ghost {
    position: fixed;
    z-index: 4;
    translate: 0.5rem 0.5rem;
    padding: var(--s-1) var(--s-3);
    border-radius: var(--r-control);
    background: var(--action);
    color: var(--on-action);
    font-weight: 600;
    pointer-events: none;
  }
  @media (max-width: 900px) {
    .board {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
