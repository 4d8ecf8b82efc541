<script lang="ts">
  import type { Failure } from '../../platform/net/retry-when-busy.ts';
  import { refusalWords } from '../words/refusals.ts';

  /** Announces what went wrong, if anything did. A refusal or a function is worded in the reader's current language. */
  let { of }: { of: Failure | (() => string) | string | null } = $props();
</script>

{#if of !== null}
  <p class="fault-text" role="alert">
    {typeof of === 'object' ? refusalWords(of) : typeof of === 'string' ? of : of()}
  </p>
{/if}
