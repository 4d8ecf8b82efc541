<script lang="ts">
  import { m } from '#messages';
  import RaftBoard from '../board/RaftBoard.svelte';
  import type { ServerView } from '../board/view.ts';
  import Stage from './Stage.svelte';

  /** Figure 8 with the five servers of the Raft paper, one panel at a time. */
  let { shown = $bindable(), onend }: { shown: number; onend: () => void } = $props();

  /** Each log is the terms of its entries, with a star for the leader and a cross for a server that is down. */
  const PANELS = [
    { name: 'a', logs: ['*12', '12', '1', '1', '1'], words: m.raft_figure_a },
    { name: 'b', logs: ['x12', '12', '1', '1', '*13'], words: m.raft_figure_b },
    { name: 'c', logs: ['*124', '12', '12', '1', 'x13'], words: m.raft_figure_c },
    { name: 'd', logs: ['13', '13', '13', '13', '*13'], words: m.raft_figure_d },
    { name: 'e', logs: ['*124', '124', '124', '1', '13'], words: m.raft_figure_e },
  ] as const;
  /** Each term has one place name. These differ from the puzzle's, because the paper numbers its terms differently. */
  const FIRST_PLACE = 4;

  const panel = $derived(PANELS[shown] ?? PANELS[0]);
  const servers = $derived(
    panel.logs.map((text, id): ServerView => {
      const log = Array.from(text.replace(/\D/, ''), Number).map((term) => ({ term, place: FIRST_PLACE + term - 1 }));
      const role = text.startsWith('*') ? 'leader' : undefined;
      const route = role && panel.name === 'e' ? log : [];
      return { name: `S${id + 1}`, log, role, route, outage: text.startsWith('x') ? 'down' : undefined };
    }),
  );
</script>

<Stage heading={m.raft_figure_heading()} line={panel.words()}>
  <RaftBoard view={{ servers }} />
  <div class="equal-columns" role="group" aria-label={m.raft_figure_heading()}>
    {#each PANELS as { name }, index (name)}
      <button
        class={['button', { plain: index !== shown }]}
        aria-pressed={index === shown}
        onclick={() => (shown = index)}
      >
        ({name})
      </button>
    {/each}
  </div>
  {#snippet actions()}
    <button class="button primary" onclick={() => (shown < PANELS.length - 1 ? (shown += 1) : onend())}>
      {m.puzzle_continue()}
    </button>
  {/snippet}
</Stage>

<style>
  div {
    gap: var(--s-1);
    padding: var(--s-1) var(--s-3);
  }
</style>
