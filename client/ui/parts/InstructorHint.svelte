<script lang="ts">
  import { m } from '#messages';
  import Icon from './Icon.svelte';

  /** A hint that the instructor has sent. It is made of spans, because it takes the place of a desk's heading. */
  let { words }: { words: string } = $props();
</script>

<span class="hint">
  <b class="row-2 small"><Icon name="cap" />{m.help_sent()}</b>
  <span class="words breaks">{words}</span>
</span>

<style>
  .hint {
    display: block;
    overflow: hidden;
    border: 2px solid var(--focus);
    border-radius: var(--r-control);
    background: var(--raised);
    color: var(--ink);
    font-family: var(--font-body);
    font-weight: 400;
    text-align: start;
  }
  b {
    padding: 0 var(--s-2);
    background: var(--focus);
    color: var(--raised);
  }
  .words {
    display: block;
    padding: var(--s-1) var(--s-2);
    line-height: 1.25;
  }
</style>
