<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '#messages';
  import TextField from '#client/ui/parts/TextField.svelte';
  import type { JoinQuestions, JoinAnswer } from './join-questions.svelte.ts';

  /** Asks somebody who shares a name who they are. It belongs inside the form that holds the name. */
  interface Props {
    questions: JoinQuestions;
    /** Explains that the name is taken, and labels the button of its owner. */
    taken: { readonly words: string; readonly me: string };
    /** Replaces the explanation. */
    status?: Snippet | undefined;
    /** What the name's owner can do instead of coming in by name. It is given the way to come in by name after all. */
    instead?: Snippet<[() => void]> | undefined;
    onanswer: (answer: JoinAnswer) => void;
    /** Called when the user asks to come in as the existing person with this name. */
    onme: (name: string) => void;
  }
  let { questions, taken, status, instead, onanswer, onme }: Props = $props();

  const FAULTS = { missing: m.door_identifier_missing, wrong: m.refusal_wrong_identifier };
  const question = $derived(questions.current);
</script>

{#if question !== null}
  {const { code, names } = $derived(question)}
  <div class="callout stack-2 full-row">
    <div id="way-back" role="status">
      {#if status !== undefined}
        {@render status()}
      {:else if code === 'name-taken'}
        <p>{taken.words}</p>
      {:else}
        <p>{code === 'ask-host' ? m.refusal_ask_host() : m.refusal_which_student()}</p>
      {/if}
    </div>
    {#if code === 'name-taken'}{@render instead?.(() => names.length === 1 && onme(names[0] ?? ''))}{/if}
    {#if code === 'which-student'}
      <TextField
        id="identifier"
        label={m.door_identifier()}
        bind:value={questions.identifier}
        error={questions.fault === null ? null : FAULTS[questions.fault]()}
        note="way-back"
        maxlength={200}
        autocapitalize="none"
        spellcheck={false}
      />
      <button class="button" type="button" onclick={() => onanswer({ identifier: null })}>
        {m.door_no_identifier()}
      </button>
    {:else if !questions.isWaiting}
      {#each names as name (name)}
        <button class={['button breaks', { primary: code === 'ask-host' }]} type="button" onclick={() => onme(name)}>
          {#if code === 'ask-host'}{m.room_knock()}{:else}{names.length > 1 ? m.door_i_am({ name }) : taken.me}{/if}
        </button>
      {/each}
      {#if code === 'name-taken'}
        <button class="button" type="button" onclick={() => onanswer({ namesake: true })}>{m.door_namesake()}</button>
      {/if}
    {/if}
  </div>
{/if}
