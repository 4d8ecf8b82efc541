<script lang="ts">
  import { onDestroy } from 'svelte';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { findJoinCode, decodeLink } from '#shared/wire/altered-links.ts';
  import type { ClassCard } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { rememberName } from '../../platform/net/credentials.ts';
  import { secretIn } from '../../accounts/link-secrets.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { Reply } from '../../platform/net/response.ts';
  import { enterByName, lookUpCode } from '../../accounts/join-requests.ts';
  import { JoinQuestions, type JoinAnswer } from '../../game/room/joining/join-questions.svelte.ts';
  import { handOver } from '../../game/room/joining/handed-over.ts';
  import { classCredentials } from '../../accounts/student-credentials.ts';
  import { JoinBackoff } from '../../platform/net/join-backoff.svelte.ts';
  import Later from '../../ui/parts/Later.svelte';
  import JoinRetryNotice from '../../ui/parts/JoinRetryNotice.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import { goToAssignment, goToClass, goToRoom } from '../../platform/browser/navigation.ts';

  let { name = $bindable(), code = $bindable() }: { name: string; code: string } = $props();

  type Refusal = Exclude<Reply<'join'>, { ok: true }>;
  type Inside = { readonly ok: true; readonly go: () => Promise<unknown> };
  const OF_NAMES: ReadonlySet<string> = new Set(['bad-name', 'not-on-roster']);
  const OF_CODES: ReadonlySet<string> = new Set([
    'unknown-room',
    'room-full',
    'class-locked',
    'class-full',
    'rehearsal-ended',
  ]);

  let codeMissing = $state(false);
  let nameMissing = $state(false);
  let refusal = $state.raw<Refusal | null>(null);
  let form = $state<HTMLFormElement>();
  const questions = new JoinQuestions(() => name);
  /** The room or class that asked the current follow-up question. */
  let target = $state.raw<{ readonly of: 'class' | 'room'; readonly code: string } | null>(null);
  const isQuestioned = $derived(questions.current !== null && findJoinCode(code) === target?.code);
  let card = $state.raw<ClassCard | null>(null);
  const homework = $derived(findJoinCode(code) === card?.code ? card.homework : undefined);
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  const codeError = $derived(codeMissing ? m.join_code_missing() : wordsIf(OF_CODES));
  const nameError = $derived(nameMissing ? m.join_name_missing() : wordsIf(OF_NAMES));
  const otherError = $derived(refusal && !OF_CODES.has(refusal.code) && !OF_NAMES.has(refusal.code) ? refusal : null);

  function wordsIf(codes: ReadonlySet<string>): string | null {
    if (refusal === null || !codes.has(refusal.code)) return null;
    return refusal.code === 'unknown-room' ? m.tidy_join_unknown() : refusalWords(refusal);
  }

  /** The code may belong to a room or to a class. */
  async function enter(wanted: string, answer?: JoinAnswer): Promise<Refusal | Inside> {
    const looked = await lookUpCode(wanted);
    if (!looked.ok) return looked;
    const of = 'class' in looked ? 'class' : 'room';
    if (wanted !== target?.code) questions.reset();
    target = { of, code: wanted };
    card = 'class' in looked ? looked.class : null;
    const reply = await enterByName(of, wanted, questions.introduce(answer));
    if (reply.ok) return { ok: true, go: () => goTo(of, reply.code) };
    if (of === 'room' || reply.code !== 'name-taken' || classCredentials.all(wanted).length > 0) return reply;
    // The class's own form also offers to pair this device with the student's other one.
    handOver({ name, isPressed: true });
    return { ok: true, go: () => goToClass(wanted) };
  }

  function goTo(of: 'class' | 'room', wanted: string): Promise<unknown> {
    return of === 'class' ? goToClass(wanted) : goToRoom(wanted);
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void join();
  }

  async function join(answer?: JoinAnswer): Promise<void> {
    if (questions.isWaiting) return;
    const wanted = findJoinCode(code);
    const secret = /\/class\//i.test(decodeLink(code)) ? secretIn(code) : null;
    if (wanted !== null && secret !== null) {
      void goToClass(wanted, secret);
      return;
    }
    const assignment = /\/assignment\/(\d+)/i.exec(plainText(decodeLink(code)))?.[1];
    if (wanted !== null && assignment !== undefined) {
      if (name.trim() !== '') rememberName(name.trim());
      void goToAssignment(wanted, assignment);
      return;
    }
    refusal = null;
    codeMissing = wanted === null;
    nameMissing = name.trim() === '';
    if (wanted !== null && !nameMissing && !backoff.busy) {
      const reply = await backoff.ask(() => enter(findJoinCode(code) ?? wanted, answer));
      if (reply === null) return;
      if (reply.ok) {
        void reply.go();
        return;
      }
      if (!questions.take(reply)) refusal = reply;
    }
    requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid=true], #identifier')?.focus());
  }
</script>

{#snippet offer()}
  {#if card !== null && homework !== undefined}
    {const view = $derived({ code: card.code, homework })}
    <div class="full-row">
      <Later
        part={() => import('../../class/homework/student/HomeworkList.svelte')}
        onshown={() => form?.scrollIntoView({ block: 'nearest' })}
      >
        {#snippet children(HomeworkList)}<HomeworkList {view} {name} />{/snippet}
      </Later>
    </div>
  {/if}
{/snippet}

<form class="slip stack-2" aria-label={m.tidy_join_heading()} novalidate bind:this={form} onsubmit={submit}>
  <TextField
    id="code"
    data-early="code"
    kind="code"
    label={m.join_code()}
    bind:value={code}
    error={codeError}
    placeholder={m.join_code_example()}
  />
  <TextField
    id="name"
    data-early="name"
    kind="name"
    label={m.join_name()}
    bind:value={name}
    error={nameError}
    note={isQuestioned ? 'way-back' : null}
  />
  {#if isQuestioned && target !== null}
    {const { of, code: wanted } = $derived(target)}
    <Later part={() => import('../../game/room/joining/AdmissionRequest.svelte')}>
      {#snippet children(AdmissionRequest)}
        <AdmissionRequest
          {of}
          code={wanted}
          {questions}
          onanswer={(answer: JoinAnswer) => void join(answer)}
          onback={() => goTo(of, wanted)}
        />
      {/snippet}
    </Later>
  {/if}
  {#if backoff.again !== null}
    <JoinRetryNotice again={backoff.again} />
  {:else if !isQuestioned || questions.current?.code === 'which-student'}
    <button class={['button', { 'full-row': isQuestioned, primary: code.trim() !== '' }]} aria-disabled={backoff.busy}>
      {backoff.busy ? m.join_joining() : m.tidy_join()}
    </button>
  {/if}
  {#if otherError !== null}<p class="fault-text full-row" role="alert">{refusalWords(otherError)}</p>{/if}
  {#if isQuestioned || refusal !== null}{@render offer()}{/if}
</form>

<style>
  form {
    grid-template-columns: minmax(min(8.25rem, 45%), 1fr) minmax(0, 1fr) auto;
    padding: var(--s-2) var(--s-3) var(--s-3);
  }
  /* Labels, fields and errors each have a row, so the button stays level with the fields. */
  form > :global(.text-field:nth-child(-n + 2)) {
    display: contents;
  }
  form > :global(.text-field:nth-child(-n + 2) label) {
    grid-row: 1;
    align-self: end;
    margin-bottom: -0.25rem;
  }
  form > :global(.text-field:nth-child(-n + 2) input),
  button:not(.full-row) {
    grid-row: 2;
  }
  form > :global(.text-field p) {
    grid-column: 1 / -1;
  }
  form :global(.text-field input.code) {
    padding: 0 var(--s-1);
    font-size: var(--text-4);
    letter-spacing: 0.02em;
  }
  button {
    padding-inline: var(--s-3);
  }
</style>
