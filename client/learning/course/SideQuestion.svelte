<script lang="ts">
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Icon from '../../ui/parts/Icon.svelte';

  /** A question that a student may have at this point. A tap opens its answer over the page. */
  let { question, answer }: { question: string; answer: string } = $props();

  let isOpen = $state(false);
</script>

<button class="button plain" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  <Icon name="ask" />{question}
</button>
{#if isOpen}<Dialog title={question} low onclose={() => (isOpen = false)}><p>{answer}</p></Dialog>{/if}

<style>
  button {
    flex: 1 1 0;
    padding-inline: var(--s-2);
    font-size: inherit;
    line-height: 1.15;
    text-align: start;
  }
</style>
