<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Role } from '../../shared/lessons/goals.ts';
  import type { Lesson } from '../../shared/lessons/lesson.ts';
  import { m } from '../i18n/generated/messages.js';
  import { refusalWords } from '../words/refusals.ts';
  import { readyAlone } from '../net/alone-worker-socket.ts';
  import type { Reply } from '../net/response.ts';
  import { goToRoom, readyRoom } from '../browser/navigation.ts';
  import { beginLesson } from './start-lesson.ts';

  interface Props {
    /** A function, because the home page loads a lesson only on demand. */
    lesson: () => Promise<Lesson | null>;
    /** Null selects the recommended role. */
    role?: Role | null;
    name?: string;
    /** The lesson is not built in. */
    own?: boolean;
    primary?: boolean;
    children: Snippet;
  }
  let { lesson, role = null, name, own = false, primary = true, children }: Props = $props();

  let opening = $state(false);
  let lost = $state(false);
  let refusal = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async function start(): Promise<void> {
    if (opening) return;
    opening = true;
    refusal = null;
    lost = false;
    readyRoom();
    readyAlone();
    // The lesson may need fetching, and the browser may be offline.
    const found = await lesson().catch(() => null);
    const as = role ?? found?.seats[0] ?? null;
    const reply = found === null || as === null ? null : await beginLesson(found, as, own, name);
    opening = false;
    if (reply === null) lost = true;
    else if (reply.ok) await goToRoom(reply.code);
    else refusal = reply;
  }
</script>

<button class="button main-button" class:primary aria-disabled={opening} onclick={() => void start()}>
  {@render children()}
</button>
<p class="no-gap" role="status">
  {#if opening}{m.home_opening()}
  {:else if lost}<span class="fault-text">{m.home_start_lost()}</span>
  {:else if refusal !== null}<span class="fault-text">{refusalWords(refusal)}</span>{/if}
</p>
