<script lang="ts" generics="Move extends object">
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';

  /** Reveals help one step at a time, on request: where to look, then the rule, then the command. */
  interface Props {
    help: { readonly steps: readonly string[]; readonly act: Move | null };
    onhint: () => void;
    onwrite: (act: Move) => void;
  }
  let { help, onhint, onwrite }: Props = $props();

  let shown = $state(0);
  const { steps, act } = $derived(help);

  function more(): void {
    if (shown === 0) onhint();
    shown += 1;
  }
</script>

<div class="help stack-1">
  {#if shown > 0}
    <ol class="stack-1 small" role="status">
      {#each steps.slice(0, shown) as step (step)}<li>{step}</li>{/each}
    </ol>
  {/if}
  {#if shown < steps.length}
    <button class="button" type="button" onclick={more}>
      <Icon name="eye" />{shown === 0 ? m.help_button() : m.help_more()}
    </button>
  {:else if act !== null}
    <button class="button" type="button" onclick={() => onwrite(act)}>{m.help_write()}</button>
  {/if}
</div>

<style>
  .help {
    justify-items: start;
  }
  ol {
    padding-left: 1.2rem;
  }
</style>
