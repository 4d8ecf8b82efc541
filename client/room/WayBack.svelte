<script lang="ts">
  import { onDestroy } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { attendClass, claimPlace, joinRoom } from '../net/join-requests.ts';
  import type { Refusal } from '../net/retry-when-busy.ts';
  import { refusalWords } from '../words/refusals.ts';

  /** Requests admission from the instructor of a class or the host of a room. */
  interface Props {
    of: 'class' | 'room';
    code: string;
    name: string;
    /** Why approval is needed: a member already has this name, or the host must admit everyone. */
    why: 'name-taken' | 'ask-host';
    /** Reports whether the request is waiting for an answer. The user has nothing to do meanwhile. */
    onwaiting: (waiting: boolean) => void;
    /** Called after admission. This browser then holds the membership. */
    onback: () => unknown;
  }
  let { of, code, name, why, onwaiting, onback }: Props = $props();

  const EVERY_MS = 3000;
  /** Temporary refusals. The request may still succeed after one of them. */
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
    // The name is now free, or approval is no longer needed.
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
