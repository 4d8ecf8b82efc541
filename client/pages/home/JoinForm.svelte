<script lang="ts">
  import { onDestroy } from 'svelte';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { findJoinCode, decodeLink } from '#shared/wire/altered-links.ts';
  import { m } from '#messages';
  import { rememberName } from '../../platform/net/credentials.ts';
  import { secretIn } from '../../accounts/link-secrets.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { Reply } from '../../platform/net/response.ts';
  import { enterByName, lookUpCode, resumeByName } from '../../accounts/join-requests.ts';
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
  /** `go` is null if a room needs the name first. */
  type Found = { readonly ok: true; readonly go: (() => Promise<unknown>) | null };
  const OF_NAMES: ReadonlySet<string> = new Set(['bad-name']);
  const OF_CODES: ReadonlySet<string> = new Set(['unknown-room', 'room-full']);

  let codeMissing = $state(false);
  let nameMissing = $state(false);
  let refusal = $state.raw<Refusal | null>(null);
  let form = $state<HTMLFormElement>();
  const questions = new JoinQuestions(() => name);
  /** The code of the room that asked the current follow-up question. */
  let room = $state<string | null>(null);
  const isQuestioned = $derived(questions.current !== null && findJoinCode(code) === room);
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
  async function enter(wanted: string, answer?: JoinAnswer): Promise<Refusal | Found> {
    const looked = await lookUpCode(wanted);
    if (!looked.ok) return looked;
    if ('class' in looked) return enterClass(wanted);
    if (name.trim() === '') return { ok: true, go: null };
    if (wanted !== room) questions.reset();
    room = wanted;
    const reply = await enterByName('room', wanted, questions.introduce(answer));
    return reply.ok ? { ok: true, go: () => goToRoom(reply.code) } : reply;
  }

  /** The class's own page asks for a PIN, or leads to its course, which needs no name. */
  async function enterClass(wanted: string): Promise<Refusal | Found> {
    const typed = name;
    const isNamed = typed.trim() !== '';
    const resumed = isNamed ? await resumeByName('class', wanted, typed) : null;
    if (resumed?.ok === false) return resumed;
    const go = (): Promise<unknown> => {
      if (isNamed && resumed === null) {
        if (classCredentials.recall(wanted) !== null) classCredentials.release(wanted);
        handOver({ name: typed, isPressed: true });
      }
      return goToClass(wanted);
    };
    return { ok: true, go };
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
    nameMissing = codeMissing && name.trim() === '';
    if (wanted !== null && !backoff.busy) {
      const reply = await backoff.ask(() => enter(findJoinCode(code) ?? wanted, answer));
      if (reply === null) return;
      if (reply.ok && reply.go !== null) {
        void reply.go();
        return;
      }
      if (reply.ok) nameMissing = true;
      else if (!questions.take(reply)) refusal = reply;
    }
    requestAnimationFrame(() => form?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus());
  }
</script>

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
  {#if isQuestioned && room !== null}
    {const wanted = $derived(room)}
    <Later part={() => import('../../game/room/joining/AdmissionRequest.svelte')}>
      {#snippet children(AdmissionRequest)}
        <AdmissionRequest
          code={wanted}
          {questions}
          onanswer={(answer: JoinAnswer) => void join(answer)}
          onback={() => goToRoom(wanted)}
        />
      {/snippet}
    </Later>
  {/if}
  {#if backoff.again !== null}
    <JoinRetryNotice again={backoff.again} />
  {:else if !isQuestioned}
    <button class={['button', { primary: code.trim() !== '' }]} aria-disabled={backoff.busy}>
      {backoff.busy ? m.join_joining() : m.tidy_join()}
    </button>
  {/if}
  {#if otherError !== null}<p class="fault-text full-row" role="alert">{refusalWords(otherError)}</p>{/if}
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
  button {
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
