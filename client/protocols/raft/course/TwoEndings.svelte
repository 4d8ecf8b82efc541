<script lang="ts">
  import { prefersReducedMotion } from 'svelte/motion';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { sentences } from '#client/ui/words/text.ts';
  import RaftBoard from '../board/RaftBoard.svelte';
  import { boardViewOf } from '../puzzles/view.ts';
  import Stage from './Stage.svelte';
  import { highlight } from '../puzzles/words.ts';
  import {
    figure8EndingOf,
    ENDINGS,
    playFromFork,
    IDLE_LEADER_OPTIONS,
    isCommitted,
    isFordErased,
    isOffered,
    movesToEnding,
    type Figure8Ending,
    type IdleLeaderOption,
  } from './two-endings.ts';
  import { withOfferedMoves, withNoOps } from './views.ts';

  /** The student plays Figure 8 to both its endings, in either order, and then commits Mill without a new order. */
  const TASKS = {
    lost: { heading: m.raft_endings_lose_heading, task: m.raft_endings_lose },
    kept: { heading: m.raft_endings_keep_heading, task: m.raft_endings_keep },
    test: { heading: m.raft_endings_test_heading, task: m.raft_endings_test },
    idle: { heading: m.raft_endings_idle_heading, task: m.raft_endings_idle },
  };
  const IDEA_WORDS = {
    copy: { label: m.raft_endings_copy_button, news: m.raft_endings_everywhere },
    empty: { label: m.raft_endings_empty_button, news: m.raft_endings_empty },
    wait: { label: m.raft_endings_wait_button, news: m.raft_endings_wait },
  };
  const REWIND_MS = 500;

  let found = $state.raw<readonly Figure8Ending[]>([]);
  let moves = $state.raw<readonly string[]>([]);
  let idea = $state<IdleLeaderOption | null>(null);
  let isHinted = $state(false);
  keepPageState('two-endings', {
    read: () => ({ found, moves, idea }),
    restore: (saved) => ({ found, moves, idea } = saved),
    isAtEnd: () => idea === 'empty',
  });

  /** The moves that a rewind has yet to take off the board. Each question starts from the fork, and the way back is shown. */
  let undoing = $state.raw<readonly string[]>([]);
  const isRewinding = $derived(undoing.length > 0);
  $effect(() => {
    if (undoing.length === 0) return undefined;
    const timer = setTimeout(() => (undoing = undoing.slice(0, -1)), REWIND_MS);
    return () => clearTimeout(timer);
  });

  const played = $derived(idea === null ? moves : IDLE_LEADER_OPTIONS[idea]);
  const sought = $derived(ENDINGS.filter((one) => !found.includes(one)));
  const { challenge, positions, position } = $derived(playFromFork(played));
  const view = $derived(boardViewOf(challenge, positions));
  const ending = $derived(figure8EndingOf(position));
  const reached = $derived(sought.find((one) => one === ending));
  /** A student who commits Mill while trying to erase it goes on to that ending instead. */
  const goal = $derived(sought.at(isCommitted(position) ? -1 : 0));
  const way = $derived(goal === undefined ? null : movesToEnding(goal, position));
  const isStuck = $derived(sought.length > 0 && way === null);
  const { heading, task } = $derived(TASKS[goal === 'kept' && isCommitted(position) ? 'test' : (goal ?? 'idle')]);

  const news = $derived.by(() => {
    if (idea !== null) return IDEA_WORDS[idea].news();
    if (moves.length === 0) return '';
    if (reached === 'lost') return m.raft_endings_lost();
    if (reached === 'kept') return position.refusal === null ? m.raft_endings_inherited() : m.raft_endings_kept();
    if (isStuck && goal === 'kept') return m.raft_endings_too_late();
    if (isStuck) return isFordErased(position) ? m.raft_endings_no_rival() : m.raft_endings_too_safe();
    if (isFordErased(position) && position.orders.length === 2) return m.raft_endings_everywhere();
    // The commit sets a new task, which must be read before the next move.
    return sentences([highlight(challenge, positions) ?? '', isCommitted(position) ? task() : '']);
  });

  function show(next: readonly string[]): void {
    moves = next;
    isHinted = false;
  }

  function rewind(): void {
    undoing = prefersReducedMotion.current ? [] : played;
    if (reached) found = [...found, reached];
    idea = null;
    show([]);
  }

  function attempt(chosen: IdleLeaderOption): void {
    idea = chosen;
    if (idea === 'empty') progress.finish('two-endings');
  }
</script>

<Stage heading={isRewinding ? m.raft_endings_rewinding() : heading()} line={isRewinding ? '' : news || task()}>
  {#if isRewinding}
    <RaftBoard view={boardViewOf(challenge, playFromFork(undoing).positions)} />
  {:else if sought.length === 0}
    <RaftBoard view={withNoOps(view, 3)} />
  {:else}
    <RaftBoard
      view={withOfferedMoves(view, isOffered)}
      hinted={isHinted ? way?.[0] : undefined}
      onmove={reached || isStuck ? undefined : (move) => show([...moves, move])}
    />
  {/if}
  {#snippet actions()}
    {#if idea === 'empty'}
      <NextInCourse after="two-endings" />
    {:else if idea !== null || reached || isRewinding}
      <button class="button primary" aria-disabled={isRewinding} onclick={() => isRewinding || rewind()}>
        <Icon name="first" />{m.raft_endings_rewind()}
      </button>
    {:else if sought.length === 0}
      {#each Object.keys(IDLE_LEADER_OPTIONS) as IdleLeaderOption[] as one (one)}
        <button class="button" data-move={one} onclick={() => attempt(one)}>
          {IDEA_WORDS[one].label()}
        </button>
      {/each}
    {:else}
      <button
        class={['button', { primary: isStuck }]}
        aria-disabled={moves.length === 0}
        onclick={() => show(moves.slice(0, -1))}
      >
        {m.puzzle_undo()}
      </button>
      {#if !isStuck}<button class="button" onclick={() => (isHinted = true)}>{m.puzzle_hint()}</button>{/if}
    {/if}
  {/snippet}
</Stage>
