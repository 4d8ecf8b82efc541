<script lang="ts">
  import { readDesign } from '#shared/learning/puzzles/workshop.ts';
  import { planOf } from '#shared/protocols/paxos/puzzles/design.ts';
  import {
    buyerKnownTo,
    isSettled,
    isStalled,
    SALE,
    saleUnder,
    SERVERS,
    STALL_HEAD_START,
    STALL_ROUNDS,
  } from '#shared/protocols/paxos/puzzles/sale.ts';
  import { workshop } from '#shared/protocols/paxos/puzzles/workshop.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { solutionTo } from '#client/learning/progress/solutions.ts';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import { m } from '#messages';
  import { provideCast } from '#client/ui/parts/cast.ts';
  import { customerName, customersIf, machineNames, saleMoveWords, saleBoardPosition, type Tap } from './one-seat.ts';

  /**
   * The course's opening again, under the rules that won the workshop, or else the textbook's. The student tries to sell the
   * seat twice, stalls the sale, and ends that duel by electing a leader.
   */
  const { design } = readDesign(workshop, solutionTo('workshop') ?? '');
  const setup = saleUnder(planOf(design));
  provideCast(() => ({}), machineNames);

  let stage = $state<'sell' | 'stall' | 'lead' | 'end'>('sell');
  let ids = $state.raw<readonly string[]>([]);
  /** The customer who got the seat in the first stage. */
  let buyer = $state(1);
  /** Set once the student has elected a leader, which goes on from the stalled position. */
  let leader = $state<number | null>(null);
  /** How many moves had been made when this stage began. */
  let start = $state(0);
  let tap = $state<Tap>('deliver');
  keepPageState('one-seat', {
    read: () => ({ stage, ids, buyer, leader, start }),
    restore: (saved) => ({ stage, ids, buyer, leader, start } = saved),
    isAtEnd: () => stage === 'end',
  });

  const moves = $derived(SALE.movesNamed(setup, stage === 'sell' ? ids : [...STALL_HEAD_START, ...ids]));
  const position = $derived(SALE.positionsOf(setup, moves).at(-1) ?? SALE.opening(setup));
  const sale = $derived({ setup, moves, position, leader });
  const isSold = $derived(position.chosen.length > 0);
  const isOver = $derived(
    stage === 'sell' ? isSettled(setup, position) : isSold || (stage === 'stall' && isStalled(position)),
  );

  $effect(() => {
    if (stage === 'end') progress.finish('one-seat');
  });

  const { heading, words } = $derived.by(() => {
    const line = (intro: string): string => (ids.length === start ? intro : saleMoveWords(sale));
    if (stage === 'stall' && isSold) return { heading: m.sale_unstalled_heading(), words: m.sale_stall_how() };
    if (stage === 'stall' && isOver) return { heading: m.sale_stalled_heading(), words: m.sale_stalled() };
    if (stage === 'stall') {
      const task = m.sale_stall_task({ count: STALL_ROUNDS, done: position.spoiled });
      return { heading: m.puzzle_task({ task }), words: line(m.sale_stall_how()) };
    }
    if (stage === 'lead')
      return { heading: m.puzzle_task({ task: m.sale_lead_task() }), words: line(m.sale_lead_how()) };
    if (!isOver) return { heading: m.puzzle_task({ task: m.sale_task() }), words: line(m.sale_brief()) };
    const names = customersIf(buyer);
    return { heading: m.sale_once_heading(names), words: m.sale_once(names) };
  });

  function play(id: string): void {
    if (SALE.legalMove(setup, position, id) !== undefined) ids = [...ids, id];
    if (stage === 'sell') buyer = buyerKnownTo(setup, position, 1) ?? buyer;
    if (stage === 'lead' && isSold) stage = 'end';
  }

  function elect(server: number): void {
    leader = server;
    start = ids.length;
    stage = 'lead';
    tap = 'deliver';
  }

  function begin(next: typeof stage): void {
    stage = next;
    ids = [];
    tap = 'deliver';
  }
</script>

<h1 class="hidden">{m.course_item_one_seat()}</h1>
{#if stage === 'end'}
  <Screen heading={m.sale_end_heading()} isFitted board={{ picture: saleBoardPosition(sale, tap) }}>
    <p>{m.sale_uses()}</p>
    {#snippet actions()}
      <NextInCourse after="one-seat" />
    {/snippet}
  </Screen>
{:else}
  <Screen
    {heading}
    headingAs={isOver ? 'title' : 'lead'}
    moment={[stage, ids]}
    reveals={isOver}
    isFitted={isOver}
    isSteady
    board={{ picture: saleBoardPosition(sale, tap), onmove: isOver ? undefined : play }}
  >
    <div class="line breaks" role="status">{words}</div>
    {#snippet actions()}
      {#if !isOver}
        <button
          class="button"
          aria-disabled={ids.length === start}
          onclick={() => (ids = ids.slice(0, Math.max(start, ids.length - 1)))}
        >
          {m.puzzle_undo()}
        </button>
        <div class="taps" role="group" aria-label={m.sale_tap()}>
          <button class="button" aria-pressed={tap === 'deliver'} onclick={() => (tap = 'deliver')}>
            {m.sale_deliver()}
          </button>
          <button class="button" aria-pressed={tap === 'lose'} onclick={() => (tap = 'lose')}>{m.sale_lose()}</button>
        </div>
      {:else if stage === 'stall' && isSold}
        <button class="button primary" onclick={() => begin('stall')}>{m.keep_again()}</button>
      {:else if stage === 'stall'}
        {#each SERVERS as server (server)}
          <button class="button" data-move="lead{server}" onclick={() => elect(server)}>
            {m.sale_elect({ name: customerName(server) })}
          </button>
        {/each}
      {:else}
        <button class="button" onclick={() => begin('sell')}>{m.keep_again()}</button>
        <button class="button primary" onclick={() => begin('stall')}>{m.sale_stall_button()}</button>
      {/if}
    {/snippet}
  </Screen>
{/if}

<style>
  /* This text continues on the same line as the goal. */
  .line {
    display: inline;
  }
  .taps.taps.taps {
    flex: 3;
    gap: 0;
  }
  .taps > :first-child {
    border-radius: var(--r-control) 0 0 var(--r-control);
  }
  .taps > :last-child {
    border-left: 0;
    border-radius: 0 var(--r-control) var(--r-control) 0;
  }
  .taps > [aria-pressed='true'] {
    background: var(--sunk);
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  .taps > [aria-pressed='false'] {
    color: var(--ink-2);
    font-weight: 400;
  }
</style>
