<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import type { SelfIdentification } from '#shared/class/people/roster/identify.ts';
  import { refused } from '#shared/wire/refusal.ts';
  import { CLAIM_EXPIRY_MS } from '#shared/wire/wire.ts';
  import { m } from '#messages';
  import { claimMembership, enterByName } from '#client/accounts/join-requests.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { credentialsNamed } from '#client/accounts/student-credentials.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { JoinQuestions, JoinAnswer } from './join-questions.svelte.ts';
  import JoinQuestion from './JoinQuestion.svelte';

  interface Props {
    of: 'class' | 'room';
    code: string;
    questions: JoinQuestions;
    onanswer: (answer: JoinAnswer) => void;
    /** Called after admission. This browser then holds the membership. */
    onback: () => unknown;
    /** The way in with a code from another device. */
    instead?: Snippet<[() => void]> | undefined;
  }
  let { of, code, questions, onanswer, onback, instead }: Props = $props();

  const EVERY_MS = 3000;
  /** Temporary refusals. The request may still succeed after one of them. */
  const TEMPORARY: ReadonlySet<string> = new Set(['offline', 'too-many', 'too-fast', 'store-down', 'moved']);

  let refusal = $state.raw<Failure | null>(null);
  const offersCode = $derived(instead !== undefined && credentialsNamed(code, questions.said.name).length === 0);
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
    const reply = await claimMembership(of, code, said, again);
    if (reply.ok) return reply.in ? reply : null;
    // The name is now free, or approval is no longer needed.
    if (reply.code === 'unknown-member') return enterByName(of, code, said);
    return TEMPORARY.has(reply.code) ? null : reply;
  }

  /** The request expired while this page slept, unless it was approved. A retry would revive it, perhaps a week later. */
  async function afterSleep(said: SelfIdentification): Promise<{ readonly ok: true } | Failure> {
    const reply = await enterByName(of, code, said);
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
</script>

{#snippet status()}
  {#if refusal !== null}
    <p><b>{refusalWords(refusal)}</b></p>
    {#if refusal.code === 'claim-over'}<p>{m.room_claim_over()}</p>{/if}
  {:else if of === 'room'}
    <p><b>{m.room_claim_asked()}</b></p>
    <p>{m.class_claim_wait()}</p>
  {:else}
    <p>{m.join_joining()}</p>
  {/if}
{/snippet}

<JoinQuestion
  {questions}
  taken={
    of === 'room'
      ? { words: m.class_claim_question(), me: m.class_claim() }
      : { words: m.door_taken(), me: offersCode ? m.door_yes_no_code() : m.door_confirm() }
  }
  instead={offersCode ? instead : undefined}
  status={questions.isWaiting || refusal !== null ? status : undefined}
  onanswer={(answer: JoinAnswer) => {
    refusal = null;
    onanswer(answer);
  }}
  onme={(name: string) => void claim(name)}
/>
