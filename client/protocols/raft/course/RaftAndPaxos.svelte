<script lang="ts">
  import { RAFT } from '#shared/protocols/raft/design.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import PlanCard from '#client/ui/parts/PlanCard.svelte';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import { planOf } from '../puzzles/plan.ts';
  import Figure8 from './Figure8.svelte';

  /** An introduction to the Raft paper: its Figure 8, where our game is simpler, and a comparison with Paxos for newcomers. */
  const ROWS = [
    [m.raft_beside_stale, m.raft_beside_stale_raft, m.raft_beside_stale_paxos],
    [m.raft_beside_leader, m.raft_beside_leader_raft, m.raft_beside_leader_paxos],
    [m.raft_beside_old, m.raft_beside_old_raft, m.raft_beside_old_paxos],
    [m.raft_beside_gaps, m.raft_beside_gaps_raft, m.raft_beside_gaps_paxos],
  ] as const;

  let panel = $state(0);
  let isComparing = $state(false);
  keepPageState('raft-paper', {
    read: () => ({ panel, isComparing }),
    restore: (saved) => ({ panel, isComparing } = saved),
    isAtEnd: () => isComparing,
  });

  function compare(): void {
    isComparing = true;
    progress.finish('raft-paper');
  }
</script>

{#if isComparing}
  <Screen heading={m.raft_paper_heading()} headingAs="page">
    <p>{m.raft_paper_names()}</p>
    <p>{m.raft_paper_simpler()}</p>
    <p>{m.raft_paper_reads()}</p>
    <Fold heading={m.raft_paper_rules()}>
      <PlanCard plan={planOf({ plan: RAFT, start: [], terms: Infinity, raids: true })} />
    </Fold>
    <h2 class="heading-4">{m.raft_beside_heading()}</h2>
    <p>{m.raft_beside_intro()}</p>
    <table>
      <thead>
        <tr>
          <th scope="col">{m.term_raft()}</th>
          <th scope="col">{m.protocol_paxos()}</th>
        </tr>
      </thead>
      {#each ROWS as [question, raft, paxos] (question)}
        <tbody>
          <tr>
            <th scope="rowgroup" colspan="2">{question()}</th>
          </tr>
          <tr>
            <td>{raft()}</td>
            <td>{paxos()}</td>
          </tr>
        </tbody>
      {/each}
    </table>
    <p class="wrap-2">
      <a class="button" href={withBase('/practice?track=raft')}>{m.practice_link()}</a>
      <a class="button" href={withBase('/lessons#forgotten-vote')}>{m.raft_beside_extras()}</a>
      <a class="button" href={withBase('/lab/raft')}>{m.raft_beside_lab()}</a>
    </p>
    {#snippet actions()}<NextInCourse after="raft-paper" />{/snippet}
  </Screen>
{:else}
  <Figure8 bind:shown={panel} onend={compare} />
{/if}

<style>
  h2 {
    margin-top: var(--s-4);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--s-1) var(--s-2);
    line-height: 1.35;
    text-align: start;
    vertical-align: top;
  }
  thead th {
    font: 700 var(--text-4) var(--font-display);
  }
  tbody th {
    border-top: 1px solid var(--line);
    background: var(--raised);
  }
</style>
