<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Role } from '../../../shared/learning/lessons/goals.ts';
  import type { Lesson } from '../../../shared/learning/lessons/lesson.ts';
  import { settingsOf } from '../../../shared/learning/lessons/settings-of.ts';
  import { loadWithRetry } from '../../platform/browser/late-page.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { playableProtocols } from '../../protocol.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { readyAlone } from '../../platform/net/alone-worker-socket.ts';
  import type { Reply } from '../../platform/net/response.ts';
  import { goToRoom, readyRoom } from '../../platform/browser/navigation.ts';
  import { recallName } from '../../platform/net/credentials.ts';
  import { playWithBots } from '../../platform/net/join-requests.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';

  /** Opens a room for a lesson in one click, with the learner in one seat and bots in the others. */
  interface Props {
    lesson: Lesson;
    /** Null selects the recommended role. */
    role?: Role | null;
    /** The lesson is not built in. */
    own?: boolean;
    children: Snippet;
  }
  let { lesson, role = null, own = false, children }: Props = $props();

  const protocols = playableProtocols();

  let opening = $state(false);
  let refusal = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async function start(): Promise<void> {
    if (opening) return;
    opening = true;
    refusal = null;
    readyRoom();
    const [protocol] = await Promise.all([
      loadWithRetry(() => protocolIn(protocols, lesson).table.load()),
      readyAlone(),
    ]);
    const seat = role ?? lesson.seats[0] ?? 'red';
    const name = recallName().trim() || m.home_player();
    const reply = await playWithBots(name, seat === 'red' ? null : seat, settingsOf(protocol, lesson, own));
    opening = false;
    if (reply.ok) await goToRoom(reply.code);
    else refusal = reply;
  }
</script>

<button class="button main-button primary" aria-disabled={opening} onclick={() => void start()}>
  {@render children()}
</button>
<p class="no-gap" role="status">
  {#if opening}{m.home_opening()}
  {:else if refusal !== null}<span class="fault-text">{refusalWords(refusal)}</span>{/if}
</p>
