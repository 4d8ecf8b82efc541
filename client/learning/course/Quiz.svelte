<script lang="ts" module>
  export interface QuizOption {
    readonly text: string;
    /** Why the option is right, or what it would break. */
    readonly reply: string;
    readonly right?: boolean;
    readonly onpick?: () => void;
  }
</script>

<script lang="ts">
  import Outcome from './Outcome.svelte';

  /** A question that the student may try until the answer is right. The explanation then replaces the options. */
  interface Props {
    question: string;
    options: readonly QuizOption[];
    inline?: boolean;
    onnext?: () => void;
  }
  let { question, options, inline = false, onnext }: Props = $props();

  const uid = $props.id();
  let picked = $state<number>();

  const option = $derived(picked === undefined ? undefined : options[picked]);
  const right = $derived(option?.right === true);
</script>

{#if !right}
  <p id={uid}>{question}</p>
  <div class={['options', { inline }]} role="group" aria-labelledby={uid}>
    {#each options as { text, onpick }, index (index)}
      <button
        class={['button', { picked: index === picked }]}
        onclick={() => {
          picked = index;
          onpick?.();
        }}
      >
        {text}
      </button>
    {/each}
  </div>
{/if}
<Outcome text={option?.reply ?? ''} {right} onnext={right ? onnext : undefined} />

<style>
  .options {
    display: grid;
    gap: var(--s-2);
  }
  .inline {
    grid-auto-columns: 1fr;
    grid-auto-flow: column;
  }
  .button {
    justify-content: start;
    padding: var(--s-1) var(--s-3);
    font-weight: 400;
    line-height: 1.25;
    text-align: start;
  }
  .inline .button {
    justify-content: center;
    padding-inline: var(--s-1);
    font-weight: 600;
    text-align: center;
  }
  .picked {
    border-style: dashed;
    background: var(--sunk);
    color: var(--ink-2);
  }
</style>
