<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import { jumpFrom, type Jump, type JumpKind } from './jumps.ts';

  interface Props {
    jumps: readonly Jump[];
    seq: number;
    /** The protocol's name for its decisions. */
    decisionWords: () => string;
    onjump: (seq: number) => void;
  }
  let { jumps, seq, decisionWords, onjump }: Props = $props();

  const WORDS: Readonly<Record<JumpKind, () => string>> = {
    chosen: () => decisionWords(),
    violation: m.replay_jump_violation,
    knows: m.replay_jump_knows,
    mistake: m.replay_jump_mistake,
  };

  /** The number of the jump target at the cursor, from 1. It is 0 if the cursor is elsewhere. */
  const nth = ({ seqs }: Jump) => seqs.indexOf(seq) + 1;
</script>

{#if jumps.length > 0}
  <div class="screen-only line-0" role="group" aria-label={m.replay_jumps()}>
    <span class="eyebrow" aria-hidden="true">{m.replay_jumps()}</span>
    {#each jumps as jump (jump.kind)}
      <button class="button plain {jump.kind}" onclick={() => onjump(jumpFrom(jump, seq))}>
        {#if jump.kind === 'chosen'}<svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>{:else}<Icon
            name={jump.kind === 'knows' ? 'eye' : 'warn'}
          />{/if}
        {WORDS[jump.kind]()}
        {#if jump.seqs.length > 1}
          <span class="quiet small">{nth(jump) > 0 ? `${nth(jump)}/${jump.seqs.length}` : jump.seqs.length}</span>
        {/if}
      </button>
    {/each}
  </div>
{/if}

<style>
  div {
    gap: 0 var(--s-2);
  }
  .button {
    padding: 0 var(--s-2);
  }
  .knows :global(.icon) {
    color: var(--known);
  }
  .violation :global(.icon),
  .mistake :global(.icon) {
    color: var(--violation);
  }
</style>
