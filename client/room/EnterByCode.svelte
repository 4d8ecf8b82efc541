<script lang="ts">
  import { onDestroy, onMount, tick, untrack, type Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { recallName, formatCode, type OwnPlace } from '../net/credentials.ts';
  import { refusalWords } from '../words/refusals.ts';
  import type { Reply } from '../net/response.ts';
  import { comeIn, ENTRANCES, lookAt, type Found } from '../net/join-requests.ts';
  import { JoinBackoff } from '../net/join-backoff.svelte.ts';
  import ManyComing from '../parts/ManyComing.svelte';
  import Page from '../parts/Page.svelte';
  import TextField from '../parts/TextField.svelte';
  import { JoinQuestions, type JoinAnswer } from './join-questions.svelte.ts';
  import WayBack from './WayBack.svelte';
  import RoomNote from '../parts/RoomNote.svelte';

  type Looked = Reply<'look'>;
  type Params = { readonly code: string };

  /** The page's texts, for a room or for a class. */
  interface Words {
    readonly title: (params: Params) => string;
    readonly looking: (params: Params) => string;
    readonly unknown: (params: Params) => string;
    readonly unknownWords: () => string;
    readonly notHere: (params: Params) => string;
    readonly form: () => string;
    readonly button: () => string;
    readonly then: () => string;
  }

  interface Props {
    code: string;
    of: 'class' | 'room';
    words: Words;
    /** Returns a redirect if the code belongs on another page. Null if it belongs on this page. */
    elsewhere: (found: Found) => (() => unknown) | null;
    onentered: () => void;
    /** Shows the room or class that was found. */
    card: Snippet<[Found]>;
  }
  let { code, of, words, elsewhere, onentered, card }: Props = $props();

  const UNKNOWN: ReadonlySet<string> = new Set(['unknown-room', 'unknown-class']);

  const { credentials } = untrack(() => ENTRANCES[of]);
  /** The people who have joined from this browser before, most recent first. */
  const earlier = untrack(() => credentials.all(code).toReversed());

  let looked = $state.raw<Looked | null>(null);
  let name = $state(earlier.length === 0 ? recallName() : '');
  let error = $state<(() => string) | null>(null);
  const questions = new JoinQuestions(() => name);
  /** True while the admission request waits for an answer. */
  let waiting = $state(false);
  const isQuestioned = $derived(questions.current !== null);
  const asked = $derived(waiting && isQuestioned);
  /** The question has its own buttons. */
  const mustAsk = $derived(isQuestioned && questions.current?.code !== 'which-student');
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  const shown = $derived({ code: formatCode(code) });

  async function look(): Promise<void> {
    looked = null;
    const reply = await backoff.ask(() => lookAt(code));
    if (reply === null) return;
    const leave = reply.ok ? elsewhere(reply) : null;
    if (leave === null) looked = reply;
    else leave();
  }

  async function enter(answer?: JoinAnswer): Promise<void> {
    if (backoff.busy || asked) return;
    if (name.trim() === '') error = m.join_name_missing;
    else {
      error = null;
      const reply = await backoff.ask(() => comeIn(of, code, questions.introduce(answer)));
      if (reply === null) return;
      if (reply.ok) return onentered();
      if (!questions.take(reply)) error = () => refusalWords(reply);
    }
    await tick();
    document.getElementById(questions.field)?.focus();
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void enter();
  }

  function resume(place: OwnPlace): void {
    credentials.resume(place);
    credentials.confirm(code);
    onentered();
  }

  onMount(() => void look());
</script>

<Page title={words.title(shown)}>
  {#if looked === null}
    {#if backoff.again === null}
      <p class="muted waiting-note" role="status">{words.looking(shown)}</p>
    {:else}
      <section><ManyComing again={backoff.again} /></section>
    {/if}
  {:else if looked.ok && 'class' in looked && looked.class.rehearsal === 'ended'}
    <RoomNote heading={m.rehearsal_ended()} words={m.refusal_rehearsal_ended()} />
  {:else if looked.ok}
    <section class="stack-4">
      {@render card(looked)}
      <form class="slip stack-3" novalidate aria-label={words.form()} onsubmit={submit}>
        <TextField
          id="name"
          label={m.join_name()}
          bind:value={name}
          error={isQuestioned ? null : (error?.() ?? null)}
          note={isQuestioned ? 'way-back' : null}
          maxlength={100}
          autocomplete="nickname"
          dir="auto"
        />
        {#if isQuestioned}
          <WayBack
            {of}
            {code}
            {questions}
            onanswer={(answer: JoinAnswer) => void enter(answer)}
            onwaiting={(now: boolean) => (waiting = now)}
            onback={onentered}
          />
        {/if}
        {#if backoff.again !== null}
          <ManyComing again={backoff.again} />
        {:else if !mustAsk}
          <button class="button primary" aria-disabled={backoff.busy}>
            {backoff.busy ? m.join_joining() : words.button()}
          </button>
          <p class="quiet small">{words.then()}</p>
        {/if}
      </form>
      {#each earlier as place (place.token)}
        {#if place.name !== null}
          <button class="button breaks" onclick={() => resume(place)}>{m.door_continue({ name: place.name })}</button>
        {/if}
      {/each}
    </section>
  {:else if UNKNOWN.has(looked.code)}
    <RoomNote heading={words.unknown(shown)} words={words.unknownWords()} />
  {:else}
    <RoomNote heading={words.notHere(shown)} words={refusalWords(looked)}>
      <button class="button primary" onclick={() => void look()}>{m.room_again()}</button>
    </RoomNote>
  {/if}
</Page>

<style>
  section {
    max-width: 30rem;
    margin: 0 auto;
    padding: var(--s-5) var(--s-4);
  }
  form {
    padding: 1rem 1.1rem 1.15rem;
  }
  .button {
    min-height: 3rem;
  }
  form .button {
    font: 700 var(--text-4) / 1 var(--font-display);
  }
</style>
