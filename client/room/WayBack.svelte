<script lang="ts">
  import { onDestroy } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { attendClass, claimPlace, joinRoom } from '../net/join-requests.ts';
  import type { Refusal } from '../net/retry-when-busy.ts';
  import { refusalWords } from '../words/refusals.ts';

  /** Past a door that somebody else opens: the instructor of a class, or the host of a room. */
  interface Props {
    of: 'class' | 'room';
    code: string;
    name: string;
    /** Why they are not in yet: somebody there has the name, or nobody comes in without the host. */
    why: 'name-taken' | 'ask-host';
    /** Whether they have been asked, and have not answered: nothing else has to be done meanwhile. */
    onwaiting: (waiting: boolean) => void;
    /** They are in: the place is this browser's. */
    onback: () => unknown;
  }
  let { of, code, name, why, onwaiting, onback }: Props = $props();

  const EVERY_MS = 3000;
  /** Refusals after which they may still be let in. */
  const PASSING: ReadonlySet<string> = new Set(['offline', 'too-many', 'too-fast', 'store-down', 'moved']);

  const WORDS = {
    class: { asked: m.class_claim_asked, over: m.class_claim_over },
    room: { asked: m.room_claim_asked, over: m.room_claim_over },
  };
  const words = $derived(WORDS[of]);

  let waiting = $state(false);
  let refusal = $state.raw<Refusal | null>(null);
  let closed = false;
  onDestroy(() => (closed = true));

  function wait(now: boolean): void {
    waiting = now;
    onwaiting(now);
  }

  /** Null while nobody has answered. */
  async function ask(again: boolean): Promise<{ readonly ok: true } | Refusal | null> {
    const reply = await claimPlace(of, code, name, again);
    if (reply.ok) return reply.in ? reply : null;
    // The name is free by now, or the door is open.
    if (reply.code === 'unknown-student') return attendClass(code, name);
    if (reply.code === 'unknown-member') return joinRoom(code, name);
    return PASSING.has(reply.code) ? null : reply;
  }

  async function claim(): Promise<void> {
    wait(true);
    refusal = null;
    let reply = await ask(false);
    while (reply === null) {
      await new Promise((resolve) => setTimeout(resolve, EVERY_MS));
      if (closed) return;
      reply = await ask(true);
    }
    if (closed) return;
    if (reply.ok) return void onback();
    refusal = reply;
    wait(false);
  }
</script>

<div class="way stack-2 full-row">
  <div id="way-back" role="status">
    {#if waiting}
      <p><b>{words.asked()}</b></p>
      <p>{m.class_claim_wait()}</p>
    {:else if refusal !== null}
      <p><b>{refusalWords(refusal)}</b></p>
      {#if refusal.code === 'claim-over'}<p>{words.over()}</p>{/if}
    {:else}
      <p>{why === 'ask-host' ? m.refusal_ask_host() : m.class_claim_question()}</p>
    {/if}
  </div>
  {#if !waiting}
    <button class="button" class:primary={why === 'ask-host'} type="button" onclick={() => void claim()}>
      {why === 'ask-host' ? m.room_knock() : m.class_claim()}
    </button>
  {/if}
</div>

<style>
  .way {
    padding: var(--s-3);
    border-radius: 3px;
    background: var(--away-soft);
    color: var(--ink);
    line-height: 1.4;
  }
</style>
