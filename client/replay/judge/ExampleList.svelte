<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import type { JudgedFile } from './judged-files.svelte.ts';
  import { examples, type Example } from './examples.ts';

  let { onrecords }: { onrecords: (submissions: readonly JudgedFile[]) => void } = $props();

  let failed = $state(false);

  async function open({ name, url }: Example): Promise<void> {
    failed = false;
    try {
      const response = await fetch(url);
      if (!response.ok) throw new Error(response.statusText);
      onrecords([{ name: `${name}.jsonl`, content: await response.text() }]);
    } catch {
      failed = true;
    }
  }
</script>

<section class="stack-2" aria-labelledby="examples-heading">
  <h3 class="muted" id="examples-heading">{m.examples_heading()}</h3>
  <ul>
    {#each examples as example (example.name)}
      <li><button class="bare-button" onclick={() => open(example)}>{example.title()}</button></li>
    {/each}
  </ul>
  {#if failed}<p class="fault-text" role="alert">{m.example_failed()}</p>{/if}
</section>

<style>
  h3 {
    font: 400 var(--text-3) / 1.3 var(--font-body);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s-5);
  }
  button {
    min-height: var(--touch);
    padding: 0;
    font-weight: 600;
    text-align: left;
    text-decoration: underline;
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
  }
  button:hover {
    text-decoration-thickness: 2px;
  }
</style>
