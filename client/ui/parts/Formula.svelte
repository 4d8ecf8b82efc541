<script lang="ts" module>
  import { hasContext, setContext } from 'svelte';
  import { Lazy } from '../../platform/browser/lazy.svelte.ts';

  const typeset = new Lazy(() => import('./typeset.ts'));
  const EDITOR = Symbol('editor');

  /** Turns on error messages for formulas. An editor calls it during initialisation, as nobody else could correct them. */
  export function showFormulaErrors(): void {
    setContext(EDITOR, true);
  }
</script>

<script lang="ts">
  import { texOf } from '../words/formulas.ts';

  /** A formula with its delimiters. It appears as it was typed until KaTeX has loaded, and if it has an error. */
  let { source }: { source: string } = $props();

  /** A formula with more characters than this may be wider than a phone. */
  const SHORT = 20;

  const isInEditor = hasContext(EDITOR);
  const { tex, display } = $derived(texOf(source));
  let fault = $state<string | null>(null);

  function draw(into: HTMLElement): void {
    typeset.prefetch();
    fault = typeset.value?.(into, tex, display) ?? null;
  }
</script>

<span class={['formula', { display }]}>
  {#if typeset.value === undefined || (fault !== null && !isInEditor)}
    {source}
  {:else if fault !== null}
    <code>{source}</code> <small class="fault-text">{fault}</small>
  {/if}<span class={{ long: !display && tex.length > SHORT }} {@attach draw}></span>
</span>

<style>
  .formula {
    position: relative;
  }
  .display {
    /* Not `block`, after which the text's own line break would leave an empty line. */
    display: inline-block;
    vertical-align: top;
    /* Fills the parent without widening it. */
    width: 0;
    min-width: 100%;
    overflow-x: var(--too-wide, auto);
  }
  /* Unlike an inline block, a grid keeps its baseline when it scrolls, and doesn't widen its parent. */
  .long {
    display: inline-grid;
    grid-template-columns: minmax(0, max-content);
    padding: 0.2em 2px;
    overflow-x: var(--too-wide, auto);
  }
  .formula :global(.katex) {
    font-size: 1.1em;
    overflow-wrap: normal;
  }
  .display :global(.katex-display) {
    margin: 0;
    padding: 0.4em 2px;
  }
  /* On a phone, a long formula breaks at its operators. */
  .display :global(.katex-display > .katex) {
    white-space: normal;
  }
  /* The empty first column centres the formula for as long as there is room. */
  .display :global(.katex-display > .numbered) {
    display: grid;
    grid-template-columns: 1fr auto 1fr;
    align-items: baseline;
    align-items: last baseline;
  }
  .display :global(.numbered > .katex-html) {
    grid-column: 2;
  }
  .display :global(.numbered > .katex-tag) {
    justify-self: end;
    padding-left: 0.75em;
    white-space: nowrap;
  }
</style>
