<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import { sentenceGap } from '#client/ui/words/text.ts';

  /**
   * Announces the student's new seat until they act in it. From the second game on, every student has a different seat.
   */
  interface Props {
    of: Named;
    seat: Seat;
    /** True if the game is running and another player has already acted in this seat. */
    taken: boolean;
    onclose: () => void;
  }
  let { of, seat, taken, onclose }: Props = $props();

  const protocols = playableProtocols();

  const { cast, live } = $derived(protocolIn(protocols, of));
  provideCast(() => of);
</script>

<div>
  <p class="line-2">
    <Badge {seat} />
    <b class="heading-5">{m.class_now_player({ who: cast.label(seat) })}</b>{sentenceGap()}<span>
      {live.value?.classWords?.job(seat)}
    </span>{sentenceGap()}{#if taken}<span>{m.class_now_taken()}</span>{/if}
  </p>
  <button class="button plain square" aria-label={m.room_refusal_close()} onclick={onclose}>
    <Icon name="close" />
  </button>
</div>

<style>
  div {
    --ink: #241d14;
    --sunk: var(--shade);
    display: grid;
    grid-template-columns: 1fr auto;
    align-items: start;
    padding: var(--s-1) var(--s-1) var(--s-1) var(--s-4);
    background: var(--lantern);
    color: var(--ink);
  }
  p {
    padding: var(--s-1) 0;
  }
</style>
