<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
  import { refused } from '#shared/wire/refusal.ts';
  import { CLAIM_EXPIRY_MS } from '#shared/wire/wire.ts';
  import { m } from '#messages';
  import { claimMembership, enterByName } from '#client/accounts/join-requests.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { JoinQuestions, JoinAnswer } from './join-questions.svelte.ts';

  /** Gets somebody into a room that is closed, or where their name is taken. It belongs inside the form that holds the name. */
  interface Props {
    code: string;
    questions: JoinQuestions;
    onanswer: (answer: JoinAnswer) => void;
    /** Called after admission. This browser then holds the membership. */
    onback: () => unknown;
  }
  let { code, questions, onanswer, onback }: Props = $props();

  const EVERY_MS = 3000;
  /** Temporary refusals. The request may still succeed after one of them. */
  const TEMPORARY: ReadonlySet<string> = new Set(['offline', 'too-many', 'too-fast', 'store-down', 'moved']);

  let refusal = $state.raw<Failure | null>(null);
  let closed = false;
  onDestroy(() => {
    closed = true;
    questions.isWaiting = false;
  });

  // Somebody who has pressed Join has nothing else to decide, so the host is asked at once.
  const question = $derived(questions.current);
  $effect(() => {
    if (question?.code === 'ask-host') untrack(() => questions.isWaiting || void claim(questions.said.name));
  });

  /** Null while nobody has answered. */
  async function ask(said: SelfIdentification, again: boolean): Promise<{ readonly ok: true } | Failure | null> {
    const reply = await claimMembership(code, said.name, again);
    if (reply.ok) return reply.in ? reply : null;
    // The name is now free, or approval is no longer needed.
    if (reply.code === 'unknown-member') return enterByName('room', code, said);
    return TEMPORARY.has(reply.code) ? null : reply;
  }

  /** The request expired while this page slept, unless it was approved. A retry would revive it, perhaps a week later. */
  async function afterSleep(said: SelfIdentification): Promise<{ readonly ok: true } | Failure> {
    const reply = await enterByName('room', code, said);
    return reply.ok ? reply : refused('claim-over');
  }

  async function claim(name: string): Promise<void> {
    const said = { ...questions.said, name };
    questions.isWaiting = true;
    refusal = null;
    let reply = await ask(said, false);
    while (reply === null) {
      const askedAt = Date.now();
      await new Promise((resolve) => setTimeout(resolve, EVERY_MS));
      if (closed) return;
      reply = await (Date.now() - askedAt < CLAIM_EXPIRY_MS ? ask(said, true) : afterSleep(said));
    }
    if (closed) return;
    if (reply.ok) {
      onback();
      return;
    }
    refusal = reply;
    questions.isWaiting = false;
  }

  function joinAsNamesake(): void {
    refusal = null;
    onanswer({ namesake: true });
  }
</script>

{#if question !== null}
  {const { names } = $derived(question)}
  {const isClosed = $derived(question.code === 'ask-host')}
  <div class="callout stack-2 full-row">
    <div id="way-back" role="status">
      {#if refusal !== null}
        <p><b>{refusalWords(refusal)}</b></p>
        {#if refusal.code === 'claim-over'}<p>{m.room_claim_over()}</p>{/if}
      {:else if questions.isWaiting}
        <p><b>{m.room_claim_asked()}</b></p>
        <p>{m.class_claim_wait()}</p>
      {:else}
        <p>{isClosed ? m.refusal_ask_host() : m.class_claim_question()}</p>
      {/if}
    </div>
    {#if !questions.isWaiting}
      {#each names as name (name)}
        <button class={['button breaks', { primary: isClosed }]} type="button" onclick={() => void claim(name)}>
          {#if isClosed}{m.room_knock()}{:else}{names.length > 1 ? m.door_i_am({ name }) : m.class_claim()}{/if}
        </button>
      {/each}
      {#if !isClosed}<button class="button" type="button" onclick={joinAsNamesake}>{m.door_namesake()}</button>{/if}
    {/if}
  </div>
{/if}
