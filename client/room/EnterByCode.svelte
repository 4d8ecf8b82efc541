<script lang="ts">
  import { onDestroy, onMount, type ComponentProps, type Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import { recallName, formatCode } from '../net/credentials.ts';
  import { refusalWords } from '../words/refusals.ts';
  import type { Reply } from '../net/response.ts';
  import { lookAt, type Found } from '../net/join-requests.ts';
  import { JoinBackoff } from '../net/join-backoff.svelte.ts';
  import ManyComing from '../parts/ManyComing.svelte';
  import Page from '../parts/Page.svelte';
  import TextField from '../parts/TextField.svelte';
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
    enter: (code: string, name: string) => Promise<Reply<'join'>>;
    onentered: () => void;
    /** Shows the room or class that was found. */
    card: Snippet<[Found]>;
  }
  let { code, of, words, elsewhere, enter, onentered, card }: Props = $props();

  const UNKNOWN: ReadonlySet<string> = new Set(['unknown-room', 'unknown-class']);

  let looked = $state.raw<Looked | null>(null);
  let name = $state(recallName());
  let error = $state<(() => string) | null>(null);
  /** Set when the host or instructor must approve the admission. */
  let door = $state.raw<Pick<ComponentProps<typeof WayBack>, 'name' | 'why'> | null>(null);
  /** True while the admission request waits for an answer. */
  let waiting = $state(false);
  const atDoor = $derived(name === door?.name);
  const asked = $derived(waiting && atDoor);
  /** The only way to join is to ask the host. */
  const mustAsk = $derived(door?.why === 'ask-host' && atDoor);
  const coming = new JoinBackoff();
  onDestroy(() => coming.close());

  const shown = $derived({ code: formatCode(code) });

  async function look(): Promise<void> {
    looked = null;
    const reply = await coming.ask(() => lookAt(code));
    if (reply === null) return;
    const leave = reply.ok ? elsewhere(reply) : null;
    if (leave === null) looked = reply;
    else leave();
  }

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (coming.busy || asked) return;
    if (name.trim() === '') error = m.join_name_missing;
    else {
      error = null;
      door = null;
      waiting = false;
      const reply = await coming.ask(() => enter(code, name));
      if (reply === null) return;
      if (reply.ok) return onentered();
      if (reply.code !== 'ask-host') error = () => refusalWords(reply);
      if (reply.code === 'name-taken' || reply.code === 'ask-host') door = { name, why: reply.code };
    }
    document.getElementById('name')?.focus();
  }

  onMount(() => void look());
</script>

<Page title={words.title(shown)}>
  {#if looked === null}
    {#if coming.again === null}
      <p class="muted waiting-note" role="status">{words.looking(shown)}</p>
    {:else}
      <section><ManyComing again={coming.again} /></section>
    {/if}
  {:else if looked.ok}
    <section class="stack-4">
      {@render card(looked)}
      <form class="slip stack-3" novalidate aria-label={words.form()} onsubmit={(event) => void submit(event)}>
        <TextField
          id="name"
          label={m.join_name()}
          bind:value={name}
          error={atDoor ? null : (error?.() ?? null)}
          note={atDoor ? 'way-back' : null}
          maxlength={100}
          autocomplete="nickname"
          dir="auto"
        />
        {#if door !== null}<WayBack
            {of}
            {code}
            {...door}
            onwaiting={(now) => (waiting = now)}
            onback={onentered}
          />{/if}
        {#if coming.again !== null}
          <ManyComing again={coming.again} />
        {:else if !asked && !mustAsk}
          <button class="button primary" aria-disabled={coming.busy}>
            {coming.busy ? m.join_joining() : words.button()}
          </button>
          <p class="quiet small">{words.then()}</p>
        {/if}
      </form>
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
