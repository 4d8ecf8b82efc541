<script lang="ts">
  import { m } from '#messages';

  /** `hasPresenter`: the viewer can return to a presenter. */
  let { hasPresenter }: { hasPresenter: boolean } = $props();

  const LINES: readonly (readonly [string, () => string])[] = [
    ['Space, K', m.replay_key_toggle],
    ['← →', m.replay_key_step],
    ['↑ ↓', m.replay_key_list],
    ['Shift + ← →', m.replay_key_other],
    ['J, L', m.replay_key_ten],
    ['N, P', m.replay_key_moment],
    ['Home, End', m.replay_key_ends],
    ['0 … 9', m.replay_key_tenth],
    ['<, >', m.replay_key_speed],
    ['W', m.replay_key_ask],
    ['Z', m.line_undo],
    ['?', m.replay_key_keys],
  ];
</script>

<dl>
  {#if hasPresenter}
    <dt><kbd>B</kbd></dt>
    <dd>{m.debrief_rejoin()}</dd>
  {/if}
  {#each LINES as [keys, words] (keys)}
    <dt><kbd>{keys}</kbd></dt>
    <dd>{words()}</dd>
  {/each}
</dl>

<style>
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s-2) var(--s-4);
  }
  kbd {
    font: 600 var(--text-2) var(--font-body);
    white-space: nowrap;
  }
</style>
