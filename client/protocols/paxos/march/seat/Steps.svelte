<script lang="ts">
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { OfficerStep } from './open-step.svelte.ts';

  /** The order of an officer's steps. Each can be opened at any time, so that a mistake stays possible. */
  interface Props {
    steps: readonly { readonly step: OfficerStep; readonly name: () => string; readonly key: string }[];
    open: OfficerStep;
    /** The step that the player's letters call for. */
    due: OfficerStep | null;
    onopen: (step: OfficerStep) => void;
  }
  let { steps, open, due, onopen }: Props = $props();
</script>

<ol class="small" aria-label={m.desk_steps()}>
  {#each steps as { step, name, key } (step)}
    <li class:due={step === due && step !== open}>
      <button
        class="bare-button"
        type="button"
        aria-current={step === open ? 'true' : undefined}
        aria-keyshortcuts={key}
        onclick={() => onopen(step)}
      >
        <i aria-hidden="true"></i>{name()}
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    position: relative;
    /* A step never changes its meaning, so it needn't wait for the desk to settle. */
    z-index: 1;
    display: grid;
    grid-auto-columns: minmax(min-content, 1fr);
    grid-auto-flow: column;
    margin-bottom: calc(-1 * var(--s-1));
    counter-reset: step;
  }
  button {
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    width: 100%;
    padding: 2px 0;
    border-top: 3px solid var(--edge);
    color: var(--ink-2);
    white-space: nowrap;
    counter-increment: step;
    min-height: var(--touch);
    outline-offset: -3px;
  }
  i {
    flex: none;
    width: 1.0625rem;
    border: 1px solid;
    border-radius: 50%;
    font: 700 var(--text-1) / 0.9375rem var(--font-body);
    text-align: center;
  }
  i::before {
    content: counter(step);
  }
  [aria-current] {
    border-color: var(--action);
    color: var(--ink);
  }
  [aria-current] i {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
  .due button {
    text-decoration: underline 2px;
    color: var(--ink);
  }
  .due i {
    animation: beckon var(--t-mark) 4;
  }
  @keyframes beckon {
    50% {
      transform: scale(1.4);
    }
  }
  @media (min-width: 62rem) {
    ol {
      font-size: var(--text-2);
    }
  }
</style>
