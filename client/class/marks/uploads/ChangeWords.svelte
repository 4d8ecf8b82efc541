<script lang="ts">
  import { m } from '#messages';
  import type { UploadChange } from './upload-preview.ts';

  /** One student's mark after an upload, as in "45 of 60 → 75%", and what it replaces. */
  let { change }: { change: UploadChange } = $props();

  const { cell, score, after, isGiven } = $derived(change);
  const before = $derived(cell?.computed ?? null);
</script>

<b>
  {#if after === 'excused'}
    {m.book_excused()}
  {:else if after === null}
    {m.upload_no_mark()}
  {:else if score === null}
    {isGiven ? m.upload_as_zero() : m.upload_stays({ mark: after })}
  {:else}
    {m.upload_score({ points: score.points, outOf: score.outOf, mark: after })}
  {/if}
</b>
<span class="muted">
  {#if before !== null && before !== after}{m.upload_was({ mark: before })}{/if}
  {#if after !== 'excused' && cell?.state === 'overridden'}
    {m.upload_override_stays({ mark: String(cell.grade) })}
  {:else if after !== 'excused' && cell?.state === 'excused'}
    {m.upload_excuse_stays()}
  {/if}
</span>
