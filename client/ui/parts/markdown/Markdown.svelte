<script lang="ts">
  import { m } from '#messages';
  import { readMarkdown, type MarkdownNode } from './markdown-nodes.ts';
  import Formula from '../Formula.svelte';
  import OwnPicture from '../OwnPicture.svelte';

  /**
   * An instructor's text. It takes its size from the parent, and long lines wrap. A table or code that is
   * still too wide scrolls, unless a parent that scales it to fit sets `--too-wide: visible`.
   */
  interface Props {
    text: string;
    /** Shows pictures and typesets formulas. */
    rich?: boolean | undefined;
    /** Parses the text as inline Markdown, in which "> 3" or "1. Prepare" begins no block. */
    inline?: boolean;
    /** A file whose lines were wrapped for an editor, so that a line break is only a space. */
    reflows?: boolean;
  }
  let { text, rich = false, inline = false, reflows = false }: Props = $props();
</script>

{#snippet show(nodes: readonly MarkdownNode[])}
  {#each nodes as node, i (i)}
    {#if typeof node === 'string'}
      {node}
    {:else if 'formula' in node}
      <Formula source={node.formula} />
    {:else if 'picture' in node}
      <OwnPicture id={node.picture} description={node.description} />
    {:else if node.children === undefined}
      <svelte:element this={node.tag} />
    {:else if node.tag === 'table' || node.tag === 'pre'}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
      <div class="wide" tabindex="0" role="group" aria-label={node.tag === 'pre' ? m.slides_code() : m.slides_table()}>
        <svelte:element this={node.tag} translate={node.tag === 'pre' ? 'no' : undefined}>
          {@render show(node.children)}
        </svelte:element>
      </div>
    {:else}
      <svelte:element this={node.tag} {...node.attributes}>{@render show(node.children)}</svelte:element>
    {/if}
  {/each}
{/snippet}

<svelte:element this={inline ? 'span' : 'div'} class="markdown" dir="auto">
  {@render show(readMarkdown(text, { rich, inline, reflows }))}
</svelte:element>

<style>
  .markdown {
    min-width: 0;
    overflow-wrap: anywhere;
    /* KaTeX would number equations across all the slides on a page. */
    counter-reset: katexEqnNo mmlEqnNo;
  }
  .markdown :global {
    :is(h2, h3, p, ul, ol, pre, blockquote, table, hr) {
      margin: 0;
    }
    /* Each paragraph has the direction of its own first word, as in the field where it was typed. */
    :is(h2, h3, p, li, th, td) {
      unicode-bidi: plaintext;
    }
    :is(code, pre, .katex) {
      direction: ltr;
      unicode-bidi: isolate;
    }
    * + :is(h2, h3, p, ul, ol, blockquote, hr, .wide) {
      margin-top: 0.6em;
    }
    .wide {
      /* Fills the parent without widening it. */
      width: 0;
      min-width: 100%;
      overflow-x: var(--too-wide, auto);
      overflow-wrap: normal;
    }
    h2 {
      font: 600 1.5em / 1.15 var(--font-display);
    }
    h3 {
      font: 600 1.15em / 1.2 var(--font-display);
    }
    ul {
      padding-inline-start: 1.2em;
      list-style: disc;
    }
    ol {
      padding-inline-start: 1.8em;
      list-style: decimal;
    }
    li + li {
      margin-top: 0.25em;
    }
    blockquote {
      padding-inline-start: 0.7em;
      border-inline-start: 0.2em solid var(--line);
    }
    code,
    pre {
      border-radius: 0.2em;
      background: var(--sunk);
      color: var(--ink);
      font: 400 0.85em / 1.4 var(--font-mono);
      white-space: pre-wrap;
      tab-size: 4;
    }
    code {
      padding: 0.1em 0.25em;
    }
    pre {
      min-width: min-content;
      padding: 0.6em 0.8em;
      text-align: left;
    }
    pre code {
      padding: 0;
      font: inherit;
      white-space: inherit;
    }
    pre span {
      display: block;
      padding-left: var(--hang);
      text-indent: calc(-1 * var(--hang));
    }
    a {
      color: inherit;
    }
    table {
      border-collapse: collapse;
      word-break: keep-all;
    }
    th,
    td {
      padding: 0.25em 0.5em;
      border-bottom: 1px solid var(--line);
      text-align: left;
    }
    [data-align='center'] {
      text-align: center;
    }
    [data-align='right'] {
      text-align: right;
    }
  }
</style>
