<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { currentKey } from './meeting-list.ts';

  /** The current meeting in numbers. Each leads to the tab that has its details. */
  let { view }: { view: DeskView } = $props();

  const came = $derived(new Set(view.students.map(({ record }) => record)).size);
  const section = $derived(view.sittings?.at(-1)?.section ?? undefined);
  const games = $derived(view.played.filter((one) => one.meeting === view.meeting && one.section === section).length);
</script>

{#snippet total(count: number, words: string, action: string, tab: string)}
  <li class="card pad-4 stack-1">
    <p><b class="heading-6">{count}</b> {words}</p>
    <a class="muted" href={withBase(`/desk/${view.code}?tab=${tab}`)}>{action}</a>
  </li>
{/snippet}

<ul>
  {@render total(came, m.totals_came({ count: came }), m.totals_students(), 'students')}
  {#if games > 0}
    {@render total(games, m.totals_games({ count: games }), m.totals_replay(), `meetings&meeting=${currentKey(view)}`)}
  {/if}
  {#if view.ticket.finished > 0}
    {@render total(view.ticket.finished, m.totals_ticket(), m.totals_marks(), 'marks')}
  {/if}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr));
    gap: var(--s-3);
  }
  a {
    justify-self: start;
    line-height: 1.5rem;
  }
</style>
