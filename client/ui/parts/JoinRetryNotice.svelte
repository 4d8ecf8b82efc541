<script lang="ts">
  import { m } from '#messages';
  import type { NextTry } from '../../platform/net/join-backoff.svelte.ts';
  import { PolledValue } from './ticking.svelte.ts';

  let { again }: { again: NextTry } = $props();

  const clock = new PolledValue(() => performance.now());
  const seconds = $derived(Math.max(0, Math.ceil((again.at - clock.now) / 1000)));
</script>

<div class="callout stack-1 full-row">
  <div role="status">
    <p><b>{again.isOffline ? m.coming_offline() : m.coming_many()}</b></p>
    <p>{m.coming_itself()}</p>
  </div>
  <p class="muted small" role="timer">{seconds > 0 ? m.coming_again({ seconds }) : m.coming_now()}</p>
</div>
