<script lang="ts">
  import { tick } from 'svelte';
  import { openClass } from '../../people/access/open-class.ts';
  import { openDemo } from '../../meetings/rehearsal/demo-class.ts';
  import { m } from '#messages';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import TextField from '#client/ui/parts/TextField.svelte';
  import { goToDashboard } from '#client/platform/browser/navigation.ts';
  import SignInToTeach from '../../people/access/SignInToTeach.svelte';

  interface Props {
    demo?: boolean;
    inDemo?: boolean;
    /** Runs once the class exists, before its dashboard opens. */
    onopened?: () => Promise<unknown>;
  }
  let { demo = false, inDemo = false, onopened }: Props = $props();

  let password = $state('');
  /** True once the server has asked for a password. */
  let asked = $state(false);
  let opening = $state(false);
  let refusal = $state.raw<Exclude<Reply<'openClass'>, { ok: true }> | null>(null);

  const label = $derived(demo ? m.rehearsal_demo() : inDemo ? m.rehearsal_real() : m.dashboard_open_button());
  const wrong = $derived(refusal?.code === 'wrong-password' ? refusalWords(refusal) : null);

  async function open(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (opening) return;
    opening = true;
    refusal = null;
    const reply = await (demo ? openDemo : openClass)(password);
    if (reply.ok) await onopened?.();
    opening = false;
    if (reply.ok) {
      void goToDashboard(reply.code);
      return;
    }
    refusal = reply;
    if (reply.code === 'wrong-password') asked = true;
    await tick();
    if (wrong !== null) document.getElementById('class-password')?.focus();
  }
</script>

<form class="wrap-0-3" novalidate aria-label={label} onsubmit={(event) => void open(event)}>
  {#if asked}
    <TextField id="class-password" kind="password" label={m.dashboard_password()} bind:value={password} error={wrong} />
  {/if}
  <button class={['button', { primary: !demo && !inDemo }]} data-early="class" aria-disabled={opening}>{label}</button>
  <p class="no-gap" role="status">
    {#if opening}{m.dashboard_opening()}{/if}
    {#if refusal !== null && wrong === null}
      <span class="fault-text">
        {refusalWords(refusal)}
      </span>
    {/if}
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
</style>
