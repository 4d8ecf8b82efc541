<script lang="ts">
  import { m } from '../../platform/i18n/generated/messages.js';
  import { Ticking } from './ticking.svelte.ts';

  /**
   * Tells the user that many people are joining, and that the page retries by itself.
   * `again`: the time of the next retry, by performance.now().
   */
  let { again }: { again: number } = $props();

  const clock = new Ticking(() => performance.now());
  const seconds = $derived(Math.max(0, Math.ceil((again - clock.now) / 1000)));
</script>

<div class="note stack-1 full-row">
  <div role="status">
    <p><b>{m.coming_many()}</b></p>
    <p>{m.coming_itself()}</p>
  </div>
  <p class="muted small" role="timer">{seconds > 0 ? m.coming_again({ seconds }) : m.coming_now()}</p>
</div>

<style>
  .note {
    padding: var(--s-3);
    border-radius: 3px;
    background: var(--away-soft);
    color: var(--ink);
    line-height: 1.4;
  }
  [role='timer'] {
    font-variant-numeric: tabular-nums;
  }
</style>
