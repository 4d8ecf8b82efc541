<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import type { RoomSettings } from '#shared/engine/room/settings.ts';
  import { goToRoom, preloadRoomPage } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { startSoloWorker } from '../../platform/net/solo-worker-socket.ts';
  import { recallName } from '../../platform/net/credentials.ts';
  import { playWithBots } from '../../platform/net/open-room.ts';
  import type { Reply } from '../../platform/net/response.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';

  /** Opens a room in one click, with the learner in one seat and bots in the others. */
  interface Props {
    /** Null for the red army. */
    seat: Seat | null;
    /** Called at the click. */
    settings: () => RoomSettings | Promise<RoomSettings>;
    children: Snippet;
  }
  let { seat, settings, children }: Props = $props();

  let opening = $state(false);
  let refusal = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async function start(): Promise<void> {
    if (opening) return;
    opening = true;
    refusal = null;
    preloadRoomPage();
    const [room] = await Promise.all([settings(), startSoloWorker()]);
    const reply = await playWithBots(recallName().trim() || m.home_player(), seat, room);
    if (reply.ok) await goToRoom(reply.code);
    else refusal = reply;
    opening = false;
  }
</script>

<button class="button main-button primary" aria-disabled={opening} onclick={() => void start()}>
  {@render children()}
</button>
<p class="no-gap" role="status">
  {#if opening}
    {m.home_opening()}
  {:else if refusal !== null}
    <span class="fault-text">{refusalWords(refusal)}</span>
  {/if}
</p>
