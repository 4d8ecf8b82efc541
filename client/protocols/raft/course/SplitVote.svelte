<script lang="ts">
  import { prefersReducedMotion, Tween } from 'svelte/motion';
  import { NAMES, type Each, type Id } from '#shared/protocols/raft/position.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { m } from '#messages';
  import RaftBoard from '../board/RaftBoard.svelte';
  import { boardViewOf } from '../puzzles/view.ts';
  import Stage from './Stage.svelte';
  import { playMoves, UNLIMITED } from './played.ts';
  import {
    electionMoves,
    FLIGHT,
    isSplitVote,
    isTied,
    leadersIn,
    playTimedMoves,
    randomTimeouts,
    doubleVoteGame,
    tiedTermMoves,
  } from './split-vote.ts';
  import Timers from './Timers.svelte';
  import { lettersAfterElection } from './views.ts';

  /** The student splits a vote, ends the tie by setting the timers, and then finds one rule that does so for everybody. */
  const TASKS = {
    tie: { heading: m.raft_split_tie_heading, task: m.raft_split_tie },
    tune: { heading: m.raft_split_tune_heading, task: m.raft_split_tune },
    rule: { heading: m.raft_split_rule_heading, task: m.raft_split_rule },
  };
  const RULES = {
    double: m.raft_split_double_button,
    dice: m.raft_split_dice_button,
    revote: m.raft_split_revote_button,
  };
  type Rule = keyof typeof RULES;
  const EQUAL: Each<number> = [200, 200, 200];
  const DOUBLED: Each<number> = [400, 400, 400];
  const TIES_IN_100 = Array.from({ length: 100 }, (_, roll) => randomTimeouts(roll)).filter(isSplitVote).length;
  /** The animation's length. Half of it shows the wait, and the other half the election in slow motion. */
  const FILM_MS = 2600;

  let act = $state<keyof typeof TASKS>('tie');
  let moves = $state.raw<readonly string[]>([]);
  let waits = $state.raw(EQUAL);
  /** How many terms ended without a winner before the one that the timers show. */
  let wasted = $state(1);
  let hasRun = $state(false);
  let rule = $state<Rule | null>(null);
  let rolls = $state(0);
  const isOver = $derived(rule === 'dice' && !isSplitVote(waits));
  keepPageState('split-vote', {
    read: () => ({ act, moves, waits, wasted, hasRun, rule, rolls }),
    restore: (saved) => ({ act, moves, waits, wasted, hasRun, rule, rolls } = saved),
    isAtEnd: () => isOver,
  });

  const film = new Tween(2);
  const isRunning = $derived(hasRun && film.current < 2);
  const events = $derived(electionMoves(wasted + 1, waits));
  const clock = $derived.by(() => {
    if (!hasRun) return 0;
    const first = events[0]?.at ?? 0;
    const last = events.at(-1)?.at ?? 0;
    return first * Math.min(1, film.current) + (last - first) * Math.max(0, film.current - 1);
  });
  const due = $derived(events.filter(({ at }) => at <= clock).length);
  const past = $derived(events.slice(0, due).map(({ move }) => move));

  const { challenge, positions, position } = $derived.by(() => {
    if (act === 'tie') return playMoves(moves, { ...UNLIMITED, terms: 1 });
    return rule === 'revote' ? doubleVoteGame() : playTimedMoves([...tiedTermMoves(wasted), ...past]);
  });
  const [winner] = $derived(leadersIn(position));
  const view = $derived.by(() => {
    // Every log is empty, and the student has yet to meet the rule that compares them.
    const unread = { ...challenge, plan: { ...challenge.plan, whom: 'anyone' } } as const;
    const whole = { ...boardViewOf(unread, positions), hidesLogs: true, hidesCopies: true };
    const waiting = (whole.letters ?? []).map((letter) => ({ ...letter, state: undefined }));
    if (act === 'tie' && !isTied(position)) return { ...whole, letters: waiting };
    return {
      ...whole,
      hasMap: act === 'tie',
      last: undefined,
      letters: isRunning ? waiting.filter(({ term }) => term > wasted) : lettersAfterElection(position),
    };
  });
  const isSolved = $derived(act === 'tie' ? isTied(position) : winner !== undefined && rule !== 'revote');

  const news = $derived.by(() => {
    const who = NAMES[winner ?? 0];
    if (act === 'tie') return isSolved ? m.raft_split_tied() : winner === undefined ? '' : m.raft_split_won({ who });
    if (rule === 'revote') return m.raft_split_revote();
    if (!hasRun || isRunning) return '';
    if (rule === 'double') return m.raft_split_double();
    if (rule === 'dice') return isSolved ? m.raft_split_end({ count: TIES_IN_100 }) : m.raft_split_unlucky();
    if (isSolved) return m.raft_split_tuned({ who });
    return m.raft_split_again({ lead: Math.max(...waits) - Math.min(...waits), flight: FLIGHT });
  });

  function setTimers(next: Each<number>): void {
    if (hasRun && isSplitVote(waits)) wasted += 1;
    waits = next;
    hasRun = false;
  }

  function setTimer(id: Id, wait: number): void {
    const waitOf = (one: Id): number => (one === id ? wait : waits[one]);
    setTimers([waitOf(0), waitOf(1), waitOf(2)]);
  }

  function run(next: Each<number>): void {
    setTimers(next);
    hasRun = true;
    void film.set(0, { duration: 0 });
    void film.set(2, { duration: prefersReducedMotion.current ? 0 : FILM_MS });
  }

  function goOn(): void {
    act = act === 'tie' ? 'tune' : 'rule';
    setTimers(EQUAL);
    wasted = 1;
  }

  function attempt(chosen: Rule): void {
    rule = chosen;
    if (rule === 'revote') setTimers(EQUAL);
    else run(rule === 'dice' ? randomTimeouts((rolls += 1)) : DOUBLED);
    if (isOver) progress.finish('split-vote');
  }
</script>

<Stage heading={TASKS[act].heading()} line={news || TASKS[act].task()}>
  <div class="election">
    <RaftBoard
      {view}
      onmove={act === 'tie' && news === '' ? (move: string) => (moves = [...moves, move]) : undefined}
    />
  </div>
  {#if act !== 'tie'}<Timers {waits} {clock} onset={act === 'tune' ? setTimer : undefined} />{/if}
  {#snippet actions()}
    {#if rule === 'dice'}
      <button class="button" onclick={() => attempt('dice')}>{m.raft_split_roll()}</button>
      {#if isSolved}<NextInCourse after="split-vote" />{/if}
    {:else if act === 'rule'}
      {#each Object.keys(RULES) as Rule[] as one (one)}
        <button class="button" data-move={one} aria-pressed={one === rule} onclick={() => attempt(one)}>
          {RULES[one]()}
        </button>
      {/each}
    {:else if isSolved}
      <button class="button primary" onclick={goOn}>{m.puzzle_continue()}</button>
    {:else if act === 'tune'}
      <button
        class={['button', { primary: !isRunning }]}
        aria-disabled={isRunning}
        onclick={() => isRunning || run(waits)}
      >
        {m.raft_split_run()}
      </button>
    {:else if winner !== undefined}
      <button class="button primary" onclick={() => (moves = [])}>{m.puzzle_restart()}</button>
    {/if}
  {/snippet}
</Stage>

<style>
  .election {
    display: grid;
    min-height: 9.5rem;
  }
</style>
