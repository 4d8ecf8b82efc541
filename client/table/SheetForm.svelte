<script lang="ts" generics="View extends PlayerView, Command extends Move">
  import { tick, untrack, type Snippet } from 'svelte';
  import { m } from '../i18n/generated/messages.js';
  import RefereeSays from '../letters/RefereeSays.svelte';
  import SealButton from '../letters/SealButton.svelte';
  import type { Submission } from '../letters/submission.svelte.ts';
  import type { Move } from '../../shared/game/commands.ts';
  import type { PlayerView } from '../../shared/game/view.ts';

  /** A form that sends one command when the player seals it. */
  interface Props {
    label: string;
    submission: Submission<View, Command>;
    army: number;
    connected: boolean;
    paused: boolean;
    /** The label of the submit button. */
    seal: string;
    /** Returns the command that the form currently describes, or why it describes none. */
    meant: () => Command | 'wrong' | 'idle';
    /** The message shown if the command would do nothing. */
    idle?: string;
    /** The player has tried to submit the form. */
    tried: boolean;
    onsent: (command: Command) => void;
    children: Snippet;
  }
  let {
    label,
    submission,
    army,
    connected,
    paused,
    seal,
    meant,
    idle = '',
    tried = $bindable(),
    onsent,
    children,
  }: Props = $props();

  let form: HTMLFormElement;
  let foot = $state<HTMLElement>();
  let fault = $state<'wrong' | 'idle' | null>(null);

  /** The button is highlighted only when the form holds a complete command. */
  const ready = $derived(typeof meant() === 'object');

  // Brings the button into view when the player completes the form. A form that starts complete stays where it is.
  let wasReady = untrack(() => ready);
  $effect(() => {
    if (ready && !wasReady) foot?.scrollIntoView({ block: 'nearest' });
    wasReady = ready;
  });

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (submission.pending || paused) return;
    const command = meant();
    if (command === 'wrong' || command === 'idle') await refuse(command);
    else await send(command);
  }

  async function send(command: Command): Promise<void> {
    fault = null;
    // The form may be unmounted after the await.
    const tell = onsent;
    if (await submission.seal(command)) tell(command);
  }

  async function refuse(why: 'wrong' | 'idle'): Promise<void> {
    tried = true;
    fault = why;
    await tick();
    if (why === 'wrong') focusOn('[aria-invalid="true"], fieldset[aria-describedby] input');
  }

  function focusOn(which: string): void {
    const found = form.querySelector<HTMLElement>(which);
    const field = found?.matches('input') ? found : found?.querySelector<HTMLElement>('input:enabled');
    field?.focus();
  }

  // Detects every change to the command, because not all changes come from typing.
  const written = $derived(JSON.stringify(meant()));
  $effect(() => {
    void written;
    untrack(change);
  });

  function change(): void {
    fault = null;
    submission.dismiss();
  }
</script>

<form bind:this={form} aria-label={label} novalidate oninput={change} onsubmit={(event) => void submit(event)}>
  {@render children()}
  {#if fault !== null}
    <p class="fault-text" role="alert">{fault === 'wrong' ? m.general_incomplete() : idle}</p>
  {/if}
  <RefereeSays {submission} {army} {connected} {paused} onchange={() => focusOn('input:enabled')} {onsent} />
  {#if submission.objection === null}
    <div bind:this={foot}>
      <SealButton {army} label={seal} pending={submission.pending} {connected} {paused} plain={!ready} />
    </div>
  {/if}
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.7rem;
  }
</style>
