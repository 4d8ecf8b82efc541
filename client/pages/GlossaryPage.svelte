<script lang="ts">
  import { onMount } from 'svelte';
  import { COMMIT_DEFINITIONS, DEFINITIONS, type Definition } from '#shared/learning/lessons/lesson.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { showFragment } from '../platform/browser/navigation.ts';
  import { m } from '#messages';
  import Page from '../ui/parts/Page.svelte';
  import PrintButton from '../ui/parts/PrintButton.svelte';
  import { definitionName, definitionWords } from '../ui/words/definitions.ts';
  import GlossaryTable from '../protocols/paxos/lessons/GlossaryTable.svelte';
  import RuleLines from '../learning/lessons/RuleLines.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { selectableProtocols } from '#shared/engine/game/outline.ts';

  type Entries = readonly (readonly [name: () => string, means: () => string])[];

  /** The textbook's terms that the table doesn't have. */
  const CONCEPTS: Entries = [
    [m.term_basic, m.term_basic_means],
    [m.term_round, m.term_round_means],
    [m.term_phases, m.term_phases_means],
    [m.term_safety, m.term_safety_means],
    [m.term_liveness, m.term_liveness_means],
    [m.term_deadlock, m.term_deadlock_means],
    [m.term_livelock, m.term_livelock_means],
    [m.term_induction, m.term_induction_means],
    [m.term_crash, m.term_crash_means],
    [m.term_timeout, m.term_timeout_means],
    [m.term_client, m.term_client_means],
    [m.term_replica, m.term_replica_means],
    [m.term_log, m.term_log_means],
    [m.term_slot, m.term_slot_means],
    [m.term_leader, m.term_leader_means],
  ];
  const SYSTEMS: Entries = [
    [m.term_multi, m.term_multi_means],
    [m.term_flexible, m.term_flexible_means],
    [m.term_raft, m.term_raft_means],
    [m.term_etcd, m.term_etcd_means],
    [m.term_cockroach, m.term_cockroach_means],
    [m.term_zab, m.term_zab_means],
    [m.term_chubby, m.term_chubby_means],
    [m.term_spanner, m.term_spanner_means],
    [m.term_cassandra, m.term_cassandra_means],
  ];
  const RAFT: Entries = [
    [m.term_raft_term, m.term_raft_term_means],
    [m.term_raft_committed, m.term_raft_committed_means],
    [m.term_raft_heartbeat, m.term_raft_heartbeat_means],
    [m.term_raft_split, m.term_raft_split_means],
    [m.term_raft_noop, m.term_raft_noop_means],
  ];
  const TRANSACTIONS: Entries = [
    [m.term_commit, m.term_commit_means],
    [m.term_prepared, m.term_prepared_means],
  ];

  onMount(showFragment);

  const protocols = selectableProtocols(playableProtocols());
</script>

{#snippet entry(name: string, means: string, id?: string)}
  <li {id} tabindex="-1">
    <p class="heading-3">{name}</p>
    <p>{means}</p>
  </li>
{/snippet}

{#snippet chapter(heading: string, entries: Entries, definitions: readonly Definition[] = [], opening?: string)}
  <!-- The printed handout includes only the referee's definitions. -->
  <section class={['card stack-4 pad-4-5', { 'screen-only': entries.length > 0 }]} aria-label={heading}>
    <h2 class="heading-5">{heading}</h2>
    {#if opening}<p>{opening}</p>{/if}
    <ul class="stack-3">
      {#each entries as [name, means] (name)}{@render entry(name(), means())}{/each}
      {#each definitions as id (id)}{@render entry(definitionName(id), definitionWords(id), id)}{/each}
    </ul>
  </section>
{/snippet}

<Page title={m.glossary_title()}>
  {#snippet bar()}<a class="button plain" href={withBase('/lessons')}>{m.course_title()}</a>{/snippet}
  <div class="glossary page-body medium stack-4">
    <h1 class="heading-6">{m.glossary_title()}</h1>
    <p class="wrap-2 screen-only">
      <PrintButton />
      <a class="button" href="https://lamport.azurewebsites.net/pubs/paxos-simple.pdf" target="_blank" rel="noreferrer">
        {m.glossary_paper()}
      </a>
    </p>
    <section class="card stack-4 pad-4-5" aria-labelledby="terms-heading">
      <h2 class="heading-5" id="terms-heading">{m.glossary_terms()}</h2>
      <p class="columns muted small screen-only" aria-hidden="true">
        <span>{m.glossary_army()}</span><span>{m.glossary_paxos()}</span><span>{m.glossary_symbol()}</span>
      </p>
      <GlossaryTable />
    </section>
    {@render chapter(m.glossary_concepts(), CONCEPTS)}
    {@render chapter(m.glossary_systems(), SYSTEMS)}
    {@render chapter(m.glossary_definitions(), [], DEFINITIONS)}
    {@render chapter(m.term_raft(), RAFT)}
    {@render chapter(m.course_chapter_commit(), TRANSACTIONS, COMMIT_DEFINITIONS, m.glossary_not_paxos())}
    <section class="card stack-4 pad-4-5" aria-labelledby="rules-heading">
      <h2 class="heading-5" id="rules-heading">{m.glossary_rules()}</h2>
      <!-- The printed glossary is a one-page handout on the first protocol. -->
      {#each protocols as { outline: { id: protocol, rules }, cast }, i (protocol)}
        <div class={['stack-4', { 'screen-only': i > 0 }]}>
          <h3 class="heading-4 screen-only">{cast.title()}</h3>
          <RuleLines rules={rules.map(({ id }) => id)} />
        </div>
      {/each}
    </section>
  </div>
</Page>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1.1fr) minmax(0, 0.9fr);
    gap: 0 var(--s-3);
  }
  li {
    scroll-margin-top: var(--s-4);
  }
  li:target,
  li:focus {
    background: var(--army-3-soft);
  }
  /* Fits the terms, definitions and rules on one sheet, as a handout. */
  @media print {
    .glossary.medium {
      display: block;
      max-width: none;
      padding: 0;
      columns: 3;
      column-gap: 4mm;
      font-size: 0.645em;
    }
    h1 {
      column-span: all;
      font-size: 1.8em;
    }
    h2 {
      margin-top: 2mm;
      font-size: 1.25em;
    }
    section {
      display: block;
      padding: 0;
      border: 0;
    }
    ul {
      gap: 0.8mm;
    }
    p {
      line-height: 1.25;
    }
    .heading-3 {
      font-size: 1.1em;
      line-height: 1.2;
    }
  }
</style>
