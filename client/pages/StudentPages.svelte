<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { isBattle, isNight } from '#shared/engine/game/mode.ts';
  import type { ScreenReport, StuckReport, StudentView } from '#shared/wire/class-view.ts';
  import { showNewScreen } from '../platform/browser/keep-focus.ts';
  import { tabStorage } from '../platform/browser/storage.ts';
  import { m } from '#messages';
  import { isPlayableProtocol, offeredProtocols } from '../protocol.ts';
  import Phone from '../class/whole/student/Phone.svelte';
  import { formatCode } from '../platform/net/credentials.ts';
  import { provideSentHint } from '../ui/parts/sent-hint.ts';
  import { agendaStepName } from '../class/meetings/step-name.ts';
  import { refusalWords } from '../ui/words/refusals.ts';
  import DebriefPages from './DebriefPages.svelte';
  import Notice from '../game/room/notices/Notice.svelte';
  import NoticeBoard from '../game/room/notices/NoticeBoard.svelte';
  import ResumedNotice from '../game/room/notices/ResumedNotice.svelte';
  import { classCredentials } from '../accounts/student-credentials.ts';
  import RoomPages from './RoomPages.svelte';
  import type { ClassModel } from '../class/base/class-model.svelte.ts';
  import NewSeat from '../class/meetings/student/NewSeat.svelte';
  import NudgeNotice from '../class/meetings/student/NudgeNotice.svelte';
  import { ReceivedHint } from '../class/meetings/student/received-hint.svelte.ts';
  import { newStuckReporter } from '#shared/wire/stumbles.ts';
  import WaitingRoom from '../class/whole/student/WaitingRoom.svelte';

  interface Props {
    model: ClassModel;
    view: StudentView;
    onswitch: () => void;
    onmarks: () => void;
  }
  let { model, view, onswitch, onmarks }: Props = $props();

  const protocols = offeredProtocols();

  const room = $derived(view.place === null ? undefined : model.rooms.get(view.place.room));
  const acts = $derived(room?.pending.some(({ kind }) => kind === 'act') === true);
  const ticket = $derived(view.quiz?.purpose === 'ticket' ? view.quiz : null);
  const puzzle = $derived(view.warmUp?.puzzle ?? null);
  /** Null during a question or a puzzle, which displays its own refusals. */
  const refusal = $derived(ticket !== null || puzzle !== null ? null : model.refusal);

  /** Undefined until there is something to report. */
  let stuck = $state.raw<StuckReport | null>();
  let screen = $state.raw<ScreenReport | null>();
  $effect(() => {
    const report = { on: stuck ?? null, ...(screen && { screen }) };
    if (stuck !== undefined || screen !== undefined) untrack(() => void model.request('stuck', report));
  });
  $effect(() => {
    const play = room?.play ?? null;
    if (room === undefined || play === null) return;
    play.shows = (overlay) => {
      if (overlay.warning ?? overlay.hint) screen = { session: play.header.id, ...overlay };
      else screen &&= null;
    };
    play.objected = newStuckReporter(
      play.header.id,
      room.now,
      (on) => (stuck = on),
      (ms, task) => {
        const timer = setTimeout(task, ms);
        return () => clearTimeout(timer);
      },
    );
  });

  const hint = new ReceivedHint(() => view);
  provideSentHint(hint);
  $effect(() => {
    if (acts) untrack(hint.heed);
  });

  const placed = $derived.by(() => {
    if (view.place === null) return isPlayableProtocol(protocolIn(protocols, view)) ? m.class_placed_nowhere() : '';
    const { seat, role } = view.place;
    const number = view.roomNumber ?? 0;
    if (role === 'red') return m.class_placed_red({ number });
    if (seat === null || role === 'watcher') return m.class_placed_watcher({ number });
    const who = protocolIn(protocols, view).cast.label(seat);
    return role === 'partner' ? m.class_placed_partner({ who, number }) : m.class_placed_player({ who, number });
  });

  const placeIn = ({ place }: StudentView): string => `${place?.room} ${place?.seat}`;
  const firstPlace = untrack(() => placeIn(view));
  /** Seats rotate, so the first one may come round again. */
  let hasMoved = $state(false);
  const seatIn = $derived(`${room?.play?.header.id} ${room?.play?.seat}`);
  const storageKey = untrack(() => `new-seat/${view.code}`);
  /** The game and seat that this student has just taken or already knows. It survives a reload. */
  let seatNotice = $state(tabStorage.recall(storageKey));
  function rememberSeat(what: 'taken' | 'known'): void {
    seatNotice = `${what} ${seatIn}`;
    tabStorage.remember(storageKey, seatNotice);
  }

  /** A seat that is new to this student, or null once they act in it. `taken`: another player used it before. */
  const newSeat = $derived.by(() => {
    const play = room?.play ?? null;
    if (play === null || acts || seatNotice === `known ${seatIn}` || room?.view?.phase !== 'playing') return null;
    // In a night, the room's own page announces the seats.
    if (isNight(play.header)) return null;
    const { seat, sent, received } = play.view;
    const taken = sent.length > 0 || [...received.values()].some(({ answered }) => answered);
    // In a battle, the desk already begins by explaining the player's role.
    if (isBattle(play.header) && !taken) return null;
    const isNewHere = seatNotice === `taken ${seatIn}` || placeIn(view) !== firstPlace;
    const isNew = taken ? view.place?.role === 'player' && isNewHere : isNewHere || hasMoved;
    return isNew ? { seat, taken } : null;
  });
  $effect(() => {
    if (placeIn(view) !== firstPlace) hasMoved = true;
    if (acts) rememberSeat('known');
    else if (newSeat !== null) rememberSeat('taken');
  });

  /** The class's debrief takes priority over the room's, which could also give a discussion's answer away. */
  const debrief = $derived(
    model.debrief.cursor === null && view.discussion === null && room !== undefined ? room.debrief : model.debrief,
  );
  /** Null while the room is being entered. */
  const playing = $derived(
    room === undefined || room.trouble !== null ? false : room.view === null ? null : room.view.phase === 'playing',
  );
  const isPaused = $derived(view.activity.games === 'paused' && playing === true);

  /** The kind of step at which the notice below was closed. The exit ticket brings it back. */
  let closedAt = $state<string | null>(null);
  /** A notice of which sitting's marks count, for a student who attends twice or as a guest. It is hidden during a game. */
  const visit = $derived.by(() => {
    if (ticket === null ? playing !== false || closedAt !== null : closedAt === view.activity.kind) return null;
    if (view.earlierTicket) return m.sitting_earlier_ticket();
    return view.guestOf === undefined ? null : m.sitting_as_guest({ section: view.guestOf });
  });

  // Once a student has stayed through a step under this name, stop asking them to confirm it.
  const firstKind = untrack(() => view.activity.kind);
  $effect.pre(() => {
    if (view.activity.kind !== firstKind) classCredentials.confirm(view.code);
  });

  let before: string | null = null;
  $effect(() => {
    const now = `${view.place?.room} ${view.activity.kind}`;
    if (before !== null && before !== now) void showNewScreen();
    before = now;
  });
</script>

{#snippet hintNotice()}
  {#if hint.notice !== null}
    <Notice icon="cap" kind="first" onclose={hint.heed}>
      <b>{m.help_sent()}</b><br /><span class="breaks">{m.help_sent_note({ note: hint.notice })}</span>
    </Notice>
  {/if}
{/snippet}
{#snippet classNotices(offer: Snippet)}
  {@render hintNotice()}
  <ResumedNotice credentials={classCredentials} code={view.code} name={view.name} {acts} {onswitch} />
  {#if visit !== null}<Notice icon="person" onclose={() => (closedAt = view.activity.kind)}>{visit}</Notice>{/if}
  {#if isPaused}<Notice icon="pause">{m.class_paused()}</Notice>{/if}
  {#if newSeat !== null}<NewSeat of={view} {...newSeat} onclose={() => rememberSeat('known')} />{/if}
  {@render offer()}
  <!-- A nudge applies only to a running game. -->
  {#if room?.view?.phase !== 'over'}
    {#key room?.view?.game?.session}<NudgeNotice nudges={model.nudges} done={acts} />{/key}
  {/if}
  {#if refusal !== null}
    <Notice icon="warn" kind="bad" onclose={() => (model.refusal = null)}>{refusalWords(refusal)}</Notice>
  {:else if model.wasLate && model.refusal === null}
    <Notice icon="wait">{m.class_answer_late()}</Notice>
  {/if}
{/snippet}

<p class="hidden" role="status">{placed}</p>
<DebriefPages
  {debrief}
  name={m.class_title({ code: formatCode(view.code) })}
  {playing}
  offered={m.debrief_offer_class}
  urgent={hintNotice}
>
  {#snippet children(offer: Snippet)}
    {#snippet notices()}
      <NoticeBoard {model}>{@render classNotices(offer)}</NoticeBoard>
    {/snippet}
    {#snippet own()}
      {#if room === undefined}
        {@render notices()}
        <WaitingRoom {view} {onmarks} />
      {:else if isPaused}
        {@render notices()}
        <div class="waiting-note stack-4">
          <h1 class="heading-5">{agendaStepName(view.activity.kind)}</h1>
          <p class="muted large">{m.class_waiting_brief()}</p>
        </div>
      {:else if room.trouble !== null}
        {@render notices()}
        <div class="waiting-note stack-4 muted" role="status">
          <p>{m.class_reseating()}</p>
          <p><button class="button" onclick={() => model.again()}>{m.room_again()}</button></p>
        </div>
      {:else}
        {#key room}
          {#snippet notices()}{@render classNotices(offer)}{/snippet}
          <RoomPages model={room} {notices} number={view.roomNumber} more={view.more} />
        {/key}
      {/if}
    {/snippet}
    <Phone {model} {view} room={own} {notices} />
  {/snippet}
</DebriefPages>
