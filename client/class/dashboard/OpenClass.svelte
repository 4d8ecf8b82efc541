<script lang="ts">
  import { tick } from 'svelte';
  import { openClass } from '../../platform/net/instructor-credentials.ts';
  import { openDemo } from '../../platform/net/demo-class.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import type { Reply } from '../../platform/net/response.ts';
  import TextField from '../../ui/parts/TextField.svelte';
  import { goToDesk } from '../../platform/browser/navigation.ts';
  import SignInToTeach from '../material/SignInToTeach.svelte';

  interface Props {
    /** The reader is watching a demo, so none is offered. */
    inDemo?: boolean;
    /** Runs once the class exists, before its dashboard opens. */
    onopened?: () => Promise<unknown>;
  }
  let { inDemo = false, onopened }: Props = $props();

  /** What was last asked for. Enter in the password field asks for it again. */
  let wanted: typeof openDemo = openClass;
  let password = $state('');
  /** This server wants a password. */
  let asked = $state(false);
  let opening = $state(false);
  let refusal = $state.raw<Exclude<Reply<'openClass'>, { ok: true }> | null>(null);

  const wrong = $derived(refusal?.code === 'wrong-password' ? refusalWords(refusal) : null);

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (opening) return;
    opening = true;
    refusal = null;
    const reply = await wanted(password);
    if (reply.ok) await onopened?.();
    opening = false;
    if (reply.ok) return void goToDesk(reply.code);
    refusal = reply;
    if (reply.code === 'wrong-password') asked = true;
    await tick();
    if (wrong !== null) document.getElementById('class-password')?.focus();
  }
</script>

<form class="wrap-0-3" novalidate aria-label={m.desk_open()} onsubmit={(event) => void open(event)}>
  {#if asked}
    <TextField
      id="class-password"
      type="password"
      label={m.desk_password()}
      bind:value={password}
      error={wrong}
      maxlength={200}
      autocomplete="off"
    />
    <!-- Enter presses a form's first button. -->
    <input type="submit" class="hidden" tabindex="-1" aria-hidden="true" />
  {/if}
  <button class="button" data-early="class" aria-disabled={opening} onclick={() => (wanted = openClass)}>
    {inDemo ? m.rehearsal_real() : m.desk_open_button()}
  </button>
  {#if !inDemo}
    <button class="bare-button demo" data-early="demo" aria-disabled={opening} onclick={() => (wanted = openDemo)}>
      {m.rehearsal_demo()}
    </button>
  {/if}
  <p class="no-gap" role="status">
    {#if opening}{m.desk_opening()}{/if}
    {#if refusal !== null && wrong === null}<span class="fault-text">
        {refusalWords(refusal)}
      </span>{/if}
  </p>
  <SignInToTeach {refusal} />
</form>

<style>
  form > :global(.text-field),
  p {
    flex-basis: 100%;
  }
  form :global(.text-field) {
    max-width: 22rem;
    margin-bottom: var(--s-2);
  }
  .button {
    flex-basis: 100%;
    min-height: 3rem;
  }
  .demo {
    min-height: 2rem;
    margin-top: var(--s-2);
    padding: 0;
    font-size: var(--text-2);
    font-weight: 600;
    text-align: left;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
</style>
