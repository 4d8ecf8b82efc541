<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isBattle } from '#shared/engine/game/mode.ts';
  import { m } from '#messages';
  import { withBase } from '../platform/browser/base.ts';
  import { isSoloCode } from '../platform/net/solo-room-code.ts';
  import StallNotice from '../game/room/notices/StallNotice.svelte';
  import ForkNotice from '../game/room/notices/ForkNotice.svelte';
  import AdmissionNotice from '../game/room/notices/AdmissionNotice.svelte';
  import TurnedAwayNotice from '../game/room/notices/TurnedAwayNotice.svelte';
  import Notice from '../game/room/notices/Notice.svelte';
  import NoticeBoard from '../game/room/notices/NoticeBoard.svelte';
  import type { RoomModel } from '../game/model/room-model.svelte.ts';
  import { PolledValue } from '../ui/parts/ticking.svelte.ts';
  import RoomSound from '../game/seat/RoomSound.svelte';
  import { hasSeatBar } from '../game/seat/SeatBar.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';
  import { sentenceGap } from '../ui/words/text.ts';
  import { hostName } from '../game/model/room-view.ts';

  interface Props {
    model: RoomModel;
    children?: Snippet | undefined;
  }
  let { model, children }: Props = $props();

  const view = $derived(model.view);
  const playing = $derived(view?.phase === 'playing');
  const game = new PolledValue(() => model.now());

  /** The user's own seat, if a bot is acting for it. */
  const keptSeat = $derived(
    view?.you.role === 'player'
      ? (view.seats.find(({ seat, bot }) => bot && seat === view.you.seat)?.seat ?? null)
      : null,
  );
  const untilDawn = $derived(model.ends === null ? null : Math.max(0, Math.ceil((model.ends - game.now) / 1000)));
</script>

<RoomSound {view} />

<NoticeBoard {model}>
  {#if view && view.fork !== null}<ForkNotice {model} fork={view.fork} />{/if}
  {#if playing && view?.game?.running === false && model.play === null}
    <Notice icon="pause">{m.room_paused()}</Notice>
  {/if}
  <!-- A running night ends by itself, so its players aren't interrupted. -->
  {#if view?.hostGone && (!playing || view.campaign === null || view.game?.running === false)}
    <Notice icon="host">
      {m.room_host_gone({ name: hostName(view) ?? m.room_nameless() })}
      {#snippet action()}
        <button class="button primary" onclick={() => void model.arrange({ type: 'take-over' })}>
          {m.room_take_over()}
        </button>
      {/snippet}
    </Notice>
  {/if}
  {#if view?.turnedAway}<TurnedAwayNotice {model} {playing} />{/if}
  {#if playing && view !== null && isBattle(view) && view.you.host && view.game?.running && untilDawn === null}
    <StallNotice {model} now={game.now} />
  {/if}
  <!-- A player's own screen already shows this countdown. -->
  {#if playing && untilDawn !== null && !hasSeatBar(model)}
    <Notice icon="dawn" kind="dawn">
      {m.room_dawn()}{sentenceGap()}<b class="bold" aria-hidden="true">{m.room_seconds({ seconds: untilDawn })}</b>
    </Notice>
  {/if}
  <!-- A partner only watches a seat, and is told who acts for it. -->
  {#if playing && view?.you.role === 'partner'}
    {const writer = $derived(view.seats.find(({ seat }) => seat === view.you.seat))}
    <Notice icon="eye">
      {#if writer && writer.member !== null && !writer.bot}
        {m.class_beside({ name: writer.name ?? m.room_nameless() })}
      {:else}
        {m.class_beside_nobody()}
      {/if}
      {#if view.mission !== null}{m.night_partner()}{/if}
    </Notice>
  {/if}
  {#if playing && keptSeat !== null}
    <Notice icon="bot" kind="first">
      {m.room_bot_keeps()}
      {#snippet action()}
        <button class="button" onclick={() => void model.arrange({ type: 'bot', seat: keptSeat, on: false })}>
          {m.room_take_back()}
        </button>
      {/snippet}
    </Notice>
  {/if}
  {#if model.wasOvertaken}
    <Notice icon="wait" onclose={() => (model.wasOvertaken = false)}>{m.refusal_overtaken()}</Notice>
  {/if}
  {#each view?.claims ?? [] as { claim, member, name } (claim)}
    <AdmissionNotice onanswer={(admit) => model.answerKnock({ claim, admit })}>
      {(member === null ? m.room_knocks : m.room_claim)({ name: name ?? m.room_nameless() })}
    </AdmissionNotice>
  {/each}
  {@render children?.()}
  {#if view && view.you.tabs > 1}
    <Notice icon="tabs">
      {m.room_tabs({ count: view.you.tabs })}
      {#snippet action()}
        {#if !isSoloCode(view.code)}
          <a class="button" href={withBase(view.class === null ? `/room/${view.code}?player=new` : '/')}>
            {m.room_tabs_other()}
          </a>
        {/if}
      {/snippet}
    </Notice>
  {/if}
  {#if model.refusal !== null}
    <Notice icon="warn" kind="bad" onclose={() => (model.refusal = null)}>{refusalWords(model.refusal)}</Notice>
  {/if}
</NoticeBoard>
