<script lang="ts">
  import { isOwn, type PosedClassQuestion } from '#shared/class/base/questions.ts';

  /** An option, an explanation or a summary. It is plain text unless its question is rich, and until the parser has loaded. */
  let { of, text }: { of: PosedClassQuestion; text: string } = $props();
</script>

{#if isOwn(of) && of.rich}
  {#await import('../../ui/parts/markdown/Markdown.svelte')}
    <bdi>{text}</bdi>
  {:then { default: Markdown }}
    <Markdown {text} rich inline={!text.includes('\n')} />
  {:catch}
    <bdi>{text}</bdi>
  {/await}
{:else}
  <bdi>{text}</bdi>
{/if}
