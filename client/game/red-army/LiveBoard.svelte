<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { isVersus } from '#shared/engine/game/mode.ts';
  import { RAID_MS, RED_MOVE_MS, type RaidCommand } from '#shared/engine/game/commands.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { RoomView } from '#shared/wire/room-view.ts';
  import Board from '../../ui/board/Board.svelte';
  import { gateOf, sidesOf } from '../../ui/board/layout.ts';
  import { useCast } from '../../ui/parts/cast.ts';
  import type { MessengerInFlight, Traffic } from './messenger.ts';
  import Messengers from './Messengers.svelte';
  import RaidButton from './RaidButton.svelte';
  import { redCampOf } from './roads.ts';

  /** The board of a running game, for whoever controls its valley. Its letters and its camps can be tapped. */
  interface Props {
    view: RoomView;
    traffic: Traffic;
    /** The selected messenger. Null if a tap acts at once. */
    picked: string | null | undefined;
    onpick: (messenger: MessengerInFlight, event: MouseEvent) => void;
    /** Without it, camps can't be raided. */
    onraid: ((command: RaidCommand, event: MouseEvent) => void) | undefined;
    /** A note for a valley without letters. */
    empty: Snippet;
    pinned?: Snippet<[Seat]> | undefined;
  }
  let { view, traffic, picked, onpick, onraid, empty, pinned }: Props = $props();

  const cast = useCast();

  let board = $state<HTMLElement>();

  const { messengers, isOpen, raided, wasCaptured, now } = $derived(traffic);
  const header = $derived(view.game?.header ?? view);
  const sides = $derived(sidesOf(cast.outline, header.armies));
  const down = $derived([...raided.keys()]);
  const endsByItself = $derived(isVersus(header) && view.you.role === 'red');
  const raidMs = $derived(isVersus(header) ? RED_MOVE_MS.raid : RAID_MS);

  function secondsDown(seat: Seat): number | null {
    const since = raided.get(seat);
    return since === undefined ? null : Math.max(0, Math.ceil((raidMs - Math.max(0, now - since)) / 1000));
  }

  // When the letter that the keyboard is at has gone, the focus waits just before the other letters. On one of them, it
  // would take a key press that came too late.
  $effect.pre(() => {
    void messengers;
    const focused = document.activeElement;
    if (!focused?.matches('.messenger')) return;
    void tick().then(() => {
      if (!focused.isConnected) board?.querySelector<HTMLElement>('.messengers')?.focus({ preventScroll: true });
    });
  });
</script>

<div class="live-board" bind:this={board}>
  <Board {...sides} {down} cleared>
    {#snippet camp(seat)}
      {@render pinned?.(seat)}
      {#if onraid}
        <RaidButton
          who={cast.label(seat)}
          isFar={sides.far.includes(seat)}
          length={raidMs / 1000}
          left={secondsDown(seat)}
          canEnd={!endsByItself}
          onpress={(event) => onraid({ type: raided.has(seat) ? 'recover' : 'raid', seat }, event)}
        />
      {/if}
    {/snippet}
    {#snippet ground(layout)}
      {const red = $derived(redCampOf(layout))}
      {#each down as seat (seat)}
        {const gate = $derived(gateOf(layout, seat))}
        {const x = $derived(gate.x - red.x)}
        {const y = $derived(gate.y - red.y)}
        {const length = $derived(Math.hypot(x, y))}
        <g transform="translate({red.x} {red.y}) rotate({(Math.atan2(y, x) * 180) / Math.PI})">
          <path class="raiders" d="M0 -9L{length - 22} -4v-9l22 13l-22 13v-9L0 9z" />
        </g>
      {/each}
    {/snippet}
    {#if messengers.length === 0}<div class="empty">{@render empty()}</div>{/if}
    <Messengers {...sides} {down} {messengers} {isOpen} {wasCaptured} {picked} {onpick} />
  </Board>
</div>

<style>
  .live-board {
    min-height: 0;
  }
  .raiders {
    fill: var(--red-on-valley);
    opacity: 0.55;
    animation: march var(--t-seal) ease-out;
  }
  .empty {
    margin-bottom: var(--ridge);
  }
  @keyframes march {
    from {
      transform: scaleX(0);
    }
  }
</style>
