<script lang="ts">
  import Explorable from '#client/learning/course/Explorable.svelte';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { kindWords } from '../words/letters.ts';
  import {
    acceptSlot,
    commitSlot,
    EMPTY_LOG,
    firstOpen,
    prepare,
    LOG_REPLICAS,
    reportedIn,
    type LogProposer,
  } from './log.ts';
  import LeadTheLog from './LeadTheLog.svelte';
  import LogTable from './LogTable.svelte';

  /** From one chosen time to Multi-Paxos: the student fills a log, ends a duel, cuts off the leader and takes over. */
  const CAPTIONS = {
    first: { heading: m.log_first_heading, words: m.log_first },
    second: { heading: m.log_second_heading, words: m.log_second },
    rival: { heading: m.log_rival_heading, words: m.log_rival },
    duel: { heading: m.log_duel_heading, words: m.log_duel },
    elect: { heading: m.log_elect_heading, words: m.log_elect },
    higher: { heading: m.log_higher_heading, words: m.log_higher },
    pause: { heading: m.log_pause_heading, words: m.log_pause },
    chance: { heading: m.log_chance_heading, words: m.log_chance },
    always: { heading: m.log_always_heading, words: m.log_always },
    never: { heading: m.log_never_heading, words: m.log_never },
    ahead: { heading: m.log_ahead_heading, words: m.log_ahead },
    early: { heading: m.log_ahead_heading, words: m.log_early },
    lead: { heading: m.log_lead_heading, words: m.log_lead },
    raid: { heading: m.log_raid_heading, words: m.log_raid },
    succeed: { heading: m.log_succeed_heading, words: m.log_succeed },
    recover: { heading: m.log_recover_heading, words: m.log_recover },
    taken: { heading: m.log_taken_heading, words: m.log_taken },
    free: { heading: m.log_recover_heading, words: m.log_free },
    skipped: { heading: m.log_skipped_heading, words: m.log_skipped },
    return: { heading: m.log_return_heading, words: m.log_return },
    safe: { heading: m.log_safe_heading, words: m.log_safe },
    systems: { heading: m.log_systems_heading, words: m.log_systems },
  };
  const SYSTEMS = [
    ['Multi-Paxos', m.log_systems_paxos],
    ['Paxos', m.log_systems_cassandra],
    ['Zab', m.log_systems_zab],
  ] as const;
  const QUESTIONS = [
    { question: m.log_officer_question, answer: m.log_officer_answer },
    { question: m.log_read_question, answer: m.log_read_answer },
  ];

  /** The log holds the keys of the orders, so that it follows a change of language. */
  const ORDERS: Readonly<Record<string, () => string>> = {
    march: m.log_order_march,
    scout: m.log_order_scout,
    camp: m.log_order_camp,
    attack: m.log_order_attack,
    rest: m.log_order_rest,
    flee: m.log_order_flee,
  };
  const nameOf = (order: string): string => ORDERS[order]?.() ?? order;

  /** As in the puzzles, officer 1's numbers are 1, 4, 7 and officer 2's are 2, 5, 8. */
  const bid = (n: number): LogProposer => ({ n, reach: LOG_REPLICAS });
  /** Attempts to end the duel that fail, and only add a round to it. Each can be tried once. */
  const FALSE_REMEDIES = [
    ['higher', m.log_higher_button],
    ['pause', m.log_pause_button],
  ] as const;

  let step = $state<keyof typeof CAPTIONS>('first');
  let log = $state.raw(EMPTY_LOG);
  /** The order that the duel holds up. */
  let delayed = $state('');
  let tried = $state.raw<readonly string[]>([]);
  let asked = $state.raw<(typeof QUESTIONS)[number]>();
  /** True while the student is away leading a log. They return to the end of this page. */
  let isAway = false;
  keepPageState('replicated-log', {
    read: () => ({ step, log, delayed, tried }),
    restore: (saved) => ({ step, log, delayed, tried } = saved),
    isAtEnd: () => step === 'systems' && !isAway,
  });

  /** Officer 1's next bid in the duel, with which it goes on to lead. */
  const leader = $derived(bid(7 + 3 * tried.length));
  const successor = $derived({ n: leader.n + 1, reach: [2, 3] });
  const open = $derived(firstOpen(log));
  const mustAdopt = $derived(step === 'taken' || step === 'skipped');
  const isRecovering = $derived(step === 'recover' || step === 'free' || mustAdopt);

  function send(order: string): void {
    if (step === 'lead') {
      log = commitSlot(log, leader, open, order);
      step = 'raid';
      return;
    }
    log = prepare(log, bid(1), open, open);
    if (step === 'first') {
      log = commitSlot(log, bid(1), open, order);
      step = 'second';
    } else {
      delayed = order;
      outbid(2, 1, 'rival');
    }
  }

  /** The prepare for `n` arrives just before the accept for `beaten`, which is therefore refused. */
  function outbid(n: number, beaten: number, next: typeof step): void {
    log = acceptSlot(prepare(log, bid(n), open, open), bid(beaten), open, delayed);
    step = next;
  }

  function prolong(remedy: 'higher' | 'pause'): void {
    const { n } = leader;
    outbid(n, n - 2, remedy);
    outbid(n + 1, n, remedy);
    tried = [...tried, remedy];
  }

  /** The student's random wait always turns out to be the shorter one. */
  function waitAtRandom(): void {
    log = commitSlot(prepare(log, leader, open, open), leader, open, delayed);
    step = 'chance';
  }

  function prepareAhead(): void {
    log = prepare(log, leader, open);
    step = 'lead';
  }

  function raid(): void {
    log = acceptSlot(log, { ...leader, reach: [1, 2] }, open, 'attack');
    step = 'succeed';
  }

  function succeed(): void {
    log = prepare(log, successor, open);
    step = 'recover';
  }

  function offerAt(slot: number): string | null {
    if (mustAdopt) return slot === open ? m.log_pick_reported({ page: slot + 1 }) : null;
    return isRecovering && slot >= open ? m.log_pick({ page: slot + 1 }) : null;
  }

  /** The successor finishes the interrupted slot, and puts its own order in the free one, in either order. */
  function place(picked: number): void {
    const reported = reportedIn(log, successor, picked);
    if (step === 'recover' && reported !== null) {
      step = 'taken';
      return;
    }
    log = commitSlot(log, successor, picked, reported ?? 'rest');
    if (step === 'recover') step = 'skipped';
    else step = step === 'taken' ? 'free' : 'return';
  }

  function overwrite(): void {
    log = acceptSlot(log, leader, log.length - 1, 'flee');
    step = 'safe';
  }

  function leave(): void {
    step = 'systems';
    progress.finish('replicated-log');
  }
</script>

{#snippet choice(label: string, onclick: () => void)}<button class="button" {onclick}>{label}</button>{/snippet}
{#snippet button(label: string, onclick: () => void)}
  <button class="button primary main-button" {onclick}>{label}</button>
{/snippet}

<Explorable heading={CAPTIONS[step].heading()} words={CAPTIONS[step].words()}>
  {#if step === 'systems'}
    <div class="systems card">
      <dl>
        {#each SYSTEMS as [protocol, users] (protocol)}
          <div>
            <dt class="bold">{protocol}</dt>
            <dd>{users()}</dd>
          </div>
        {/each}
        <div>
          <dt class="bold">{m.term_raft()}</dt>
          <dd><a href={withBase('/lessons?track=raft')}>{m.log_systems_raft()}</a></dd>
        </div>
      </dl>
      <div class="questions">
        {#each QUESTIONS as one (one)}
          <button class="button plain" aria-haspopup="dialog" onclick={() => (asked = one)}>
            <Icon name="ask" />{one.question()}
          </button>
        {/each}
      </div>
    </div>
  {:else}
    <LogTable {log} {nameOf} unseen={isRecovering ? 1 : undefined} {offerAt} onpick={place} />
  {/if}
  {#snippet action()}
    {#if step === 'first' || step === 'second' || step === 'lead'}
      <div class="choices equal-columns" role="group" aria-label={m.log_orders()}>
        {#each ['march', 'scout', 'camp'] as order (order)}{@render choice(nameOf(order), () => send(order))}{/each}
      </div>
    {:else if step === 'rival'}
      {@render button(m.log_outbid_button({ n: 4 }), () => outbid(4, 2, 'duel'))}
    {:else if step === 'duel'}
      {@render button(m.log_resend_button({ order: nameOf(delayed) }), () => outbid(5, 4, 'elect'))}
    {:else if step === 'elect' || step === 'higher' || step === 'pause'}
      <div class="choices equal-columns" role="group" aria-label={m.log_remedies()}>
        {#each FALSE_REMEDIES.filter(([remedy]) => !tried.includes(remedy)) as [remedy, label] (remedy)}
          {@render choice(label(), () => prolong(remedy))}
        {/each}
        {@render choice(m.log_chance_button(), waitAtRandom)}
      </div>
    {:else if step === 'chance' || step === 'always' || step === 'never'}
      <div class="choices equal-columns" role="group" aria-label={m.log_takeovers()}>
        {@render choice(m.log_always_button(), () => (step = 'always'))}
        {@render choice(m.log_silence_button(), () => (step = 'ahead'))}
        {@render choice(m.log_never_button(), () => (step = 'never'))}
      </div>
    {:else if step === 'ahead' || step === 'early'}
      <div class="choices equal-columns">
        {@render choice(kindWords('accept'), () => (step = 'early'))}
        {@render choice(kindWords('prepare'), prepareAhead)}
      </div>
    {:else if step === 'raid'}
      {@render button(m.log_raid_button(), raid)}
    {:else if step === 'succeed'}
      {@render button(m.log_succeed_button(successor), succeed)}
    {:else if step === 'return'}
      {@render button(m.log_return_button(), overwrite)}
    {:else if step === 'safe'}
      {@render button(m.log_safe_button(), leave)}
    {:else if step === 'systems'}
      <div class="stack-3"><NextInCourse after="replicated-log" /><LeadTheLog onleave={() => (isAway = true)} /></div>
    {/if}
  {/snippet}
</Explorable>
{#if asked}
  <Dialog title={asked.question()} low onclose={() => (asked = undefined)}>
    <p>{asked.answer()}</p>
  </Dialog>
{/if}

<style>
  .choices {
    gap: var(--s-2);
  }
  .choices .button {
    min-width: 0;
    padding-inline: var(--s-1);
    line-height: 1.15;
  }
  .systems {
    display: grid;
    grid-template-rows: 1fr auto;
    font-size: calc(1.15 * var(--board-size));
  }
  .questions {
    display: flex;
    padding-block: var(--s-1);
  }
  .questions .button {
    flex: 1 1 0;
    padding-inline: var(--s-2);
    line-height: 1.15;
    text-align: start;
  }
  dl {
    display: grid;
    padding-inline: var(--s-3);
  }
  dl div {
    display: grid;
    grid-template-columns: 7em 1fr;
    align-items: center;
    gap: var(--s-2);
    padding-block: var(--s-1);
  }
  .questions,
  dl div + div {
    border-top: 1px solid var(--edge);
  }
  a {
    color: inherit;
  }
  dt,
  dd {
    line-height: 1.3;
  }
</style>
