<script lang="ts">
  import type { RecordError } from '#shared/engine/game/record-error.ts';
  import { m } from '#messages';
  import { recordErrorWords } from '../../ui/words/by-id.ts';

  let { flaw }: { flaw: RecordError } = $props();

  const isWrongFile = $derived(flaw.code === 'other-file' || flaw.code === 'unknown-file');
</script>

{#if flaw.line === 0 || isWrongFile}
  <p><b>{recordErrorWords(flaw)}</b></p>
{:else}
  <p><b>{m.flaw_heading()}</b></p>
  <p class="reason stack-3">
    <span class="chip">{m.flaw_line({ line: flaw.line })}</span><span>{recordErrorWords(flaw)}</span>
  </p>
{/if}
{#if !isWrongFile}<p class="quiet">{m.flaw_what_now()}</p>{/if}

<style>
  .reason {
    grid-template-columns: auto minmax(0, 1fr);
    align-items: baseline;
    max-width: 52rem;
    font-size: var(--text-3);
    overflow-wrap: anywhere;
  }
  .chip {
    background: var(--violation-soft);
    color: var(--violation);
  }
  @media (max-width: 36rem) {
    .reason {
      grid-template-columns: minmax(0, 1fr);
      justify-items: start;
      gap: var(--s-1);
    }
  }
</style>
