<script lang="ts">
  import type { DiscussionView } from '#shared/class/meetings/discussion/discussion-views.ts';
  import { m } from '#messages';
  import OptionStamps from './OptionStamps.svelte';

  interface Props {
    discussion: DiscussionView;
    picked?: string | null;
    onpick?: ((option: string) => void) | undefined;
  }
  let { discussion, picked = null, onpick }: Props = $props();

  const { question, outcome } = $derived(discussion);
  const rounds = $derived(
    outcome === null
      ? []
      : [
          { name: m.discuss_first(), tally: outcome.first },
          { name: m.discuss_second(), tally: outcome.second },
        ]
          .map((round) => ({ ...round, total: Object.values(round.tally).reduce((sum, count) => sum + count, 0) }))
          // The answer may be revealed without a second vote.
          .filter(({ total }, i) => i === 0 || total > 0),
  );
</script>

<OptionStamps {question} {picked} {onpick} key={outcome?.question.key} lettered>
  {#snippet below(id)}
    <div class="tallies small">
      {#each rounds as { name, tally, total } (name)}
        {const count = $derived(tally[id] ?? 0)}
        <span class="muted">{name}</span>
        <b>{count}</b>
        <span class="bar" style:width="{(100 * count) / Math.max(1, total)}%"></span>
      {/each}
    </div>
  {/snippet}
</OptionStamps>

<style>
  .tallies {
    display: grid;
    grid-template-columns: auto minmax(1.25em, auto) 1fr;
    align-items: center;
    column-gap: var(--s-2);
    padding-inline: var(--s-1);
    line-height: 1.3;
    white-space: nowrap;
  }
  .bar {
    height: 0.7em;
    background: var(--ink-2);
    forced-color-adjust: none;
  }
</style>
