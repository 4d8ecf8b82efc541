<script lang="ts">
  import { writeRecord } from '../../../../../shared/engine/game/record.ts';
  import type { Seat } from '../../../../../shared/engine/game/seats.ts';
  import { goToRoom } from '../../../../platform/browser/navigation.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import { recallName } from '../../../../platform/net/credentials.ts';
  import { forksToStart, openFork, type ForkReply } from '../../../../platform/net/fork-game.ts';
  import { castHere } from '../../../../ui/parts/cast.ts';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import type { FullSession } from '../../../../replay/viewer/open-session.ts';
  import { refusalWords } from '../../../../ui/words/refusals.ts';

  /** Continues the game after the event `seq`, in this browser with bots. Without a seat, the reader watches. */
  let {
    session,
    seq,
    seat,
    primary = false,
  }: { session: FullSession; seq: number; seat: Seat | null; primary?: boolean } = $props();

  const cast = castHere();
  let opening = $state(false);
  let refusal = $state.raw<Exclude<ForkReply, { ok: true }> | null>(null);

  async function go(): Promise<void> {
    if (opening) return;
    [opening, refusal] = [true, null];
    const { header, events } = session.record;
    const text = writeRecord({ header, events: events.slice(0, seq) });
    const reply = await openFork({ name: recallName() || m.home_player(), seat, text });
    opening = false;
    if (reply.ok) {
      if (seat !== null) forksToStart.add(reply.code);
      await goToRoom(reply.code);
    } else refusal = reply;
  }
</script>

<button class="button" class:primary aria-disabled={opening} onclick={() => void go()}>
  <Icon name={opening ? 'wait' : 'fork'} />{seat === null ? m.fork_go() : m.fork_go_as({ who: cast.seat(seat) })}
</button>
<span class="hidden" role="status">{opening ? m.replay_opening() : ''}</span>
{#if refusal !== null}<span class="small fault-text" role="alert">{refusalWords(refusal)}</span>{/if}
