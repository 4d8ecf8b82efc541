<script lang="ts">
  import type { Snippet } from 'svelte';
  import { m } from '../../i18n/generated/messages.js';
  import Screen from '../../puzzles/Screen.svelte';
  import Logs from './Logs.svelte';

  /** The last puzzle again, with the five servers of the Raft paper. */
  let { children }: { children: Snippet } = $props();

  const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];
  /** By term. The rival entries name the same places as in the puzzle. */
  const PLACES = [4, 0, 1, 2];
  /** Each log is the terms of its entries. */
  const PANELS = [
    { name: 'a', leader: 0, logs: [[1, 2], [1, 2], [1], [1], [1]], words: m.raft_figure_a },
    { name: 'b', leader: 4, logs: [[1, 2], [1, 2], [1], [1], [1, 3]], words: m.raft_figure_b },
    { name: 'c', leader: 0, logs: [[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]], words: m.raft_figure_c },
    { name: 'd', leader: 4, logs: SERVERS.map(() => [1, 3]), words: m.raft_figure_d },
    { name: 'e', leader: 0, logs: [[1, 2, 4], [1, 2, 4], [1, 2, 4], [1], [1, 3]], words: m.raft_figure_e },
  ] as const;

  let shown = $state(0);
  const { leader, logs, words } = $derived(PANELS[shown] ?? PANELS[0]);
  const generals = $derived(
    logs.map((terms, id) => ({
      log: terms.map((term, index) => ({ term, step: index + 1, place: PLACES[term - 1] ?? 0, twins: 0 })),
      ...(id === leader && { role: 'leader' as const }),
    })),
  );
</script>

<Screen heading={m.raft_figure_heading()}>
  <p>{m.raft_figure_intro()}</p>
  <div role="group" aria-label={m.raft_figure_heading()}>
    {#each PANELS as { name }, index (name)}
      <button
        class={['button', { primary: index === shown }]}
        aria-pressed={index === shown}
        onclick={() => (shown = index)}
      >
        ({name})
      </button>
    {/each}
  </div>
  <Logs {generals} names={SERVERS} />
  <p role="status">{words()}</p>
  {#snippet actions()}
    {#if shown < PANELS.length - 1}<button class="button primary" onclick={() => (shown += 1)}>
        {m.puzzle_continue()}
      </button>
    {:else}{@render children()}{/if}
  {/snippet}
</Screen>

<style>
  div {
    display: grid;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--s-1);
  }
</style>
