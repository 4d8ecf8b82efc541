<script lang="ts">
  import { untrack } from 'svelte';
  import { startPosition, type Challenge } from '#shared/protocols/paxos/puzzles/challenge.ts';
  import type { Types } from '#shared/protocols/paxos/puzzles/model.ts';
  import { movesNamed } from '#shared/protocols/paxos/puzzles/moves.ts';
  import type { PaxosPosition } from '#shared/protocols/paxos/puzzles/position.ts';
  import { SIEGE_CHALLENGE } from '#shared/protocols/paxos/puzzles/puzzles.ts';
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import AttackScreen from '#client/learning/puzzles/AttackScreen.svelte';
  import { PuzzleAttack } from '#client/learning/puzzles/attempt.svelte.ts';
  import type { PuzzleKit } from '#client/learning/puzzles/kit.ts';
  import Screen from '#client/learning/puzzles/Screen.svelte';
  import { m } from '#messages';

  /** Sums up the finished plan, and lets the student attack it: in vain as the red army, and then by breaking a rule. */
  let { kit: puzzleKit }: { kit: PuzzleKit<Types> } = $props();

  const CHEAT: Challenge = { ...SIEGE_CHALLENGE, plan: { ...SIEGE_CHALLENGE.plan, pick: 'own' } };

  /** General 3 never saw a prepare for #2, and refuses #1 all the same. */
  const showsRaise = ({ last }: PaxosPosition): boolean =>
    last?.move.general === 3 && last.reply?.kind === 'reject' && last.reply.promised === 2;
  const kit = untrack((): PuzzleKit<Types> => ({
    ...puzzleKit,
    remark(_, position) {
      if (position.last?.proposed?.value === '07:00') return m.puzzle_paxos_takeaway();
      return showsRaise(position) ? m.siege_raise() : null;
    },
  }));
  const fair = new PuzzleAttack(kit, SIEGE_CHALLENGE);
  const cheat = new PuzzleAttack(kit, CHEAT);

  let stage = $state<'reveal' | 'fair' | 'cheat'>('reveal');
  /** An officer has heard from a majority, and so had to adopt the chosen time. */
  const hasHeld = $derived(
    fair.moves.length > 0 && fair.positions.slice(-fair.moves.length).some(({ last }) => last?.proposed),
  );

  keepPageState('paxos', {
    read: () => ({ stage, fair: fair.moveIds, cheat: cheat.moveIds }),
    restore(saved) {
      stage = saved.stage;
      fair.moves = movesNamed(SIEGE_CHALLENGE, saved.fair, startPosition(SIEGE_CHALLENGE));
      cheat.moves = movesNamed(CHEAT, saved.cheat, startPosition(CHEAT));
    },
    isAtEnd: () => hasHeld,
  });
  $effect(() => {
    if (hasHeld) progress.finish('paxos');
  });
</script>

{#if stage === 'reveal'}
  <Screen
    heading={m.siege_heading()}
    isFitted
    board={{ picture: kit.boardPositionOf(SIEGE_CHALLENGE, fair.positions) }}
  >
    <ol class="large stack-1">
      {#each [m.siege_ask, m.siege_propose, m.siege_choose] as rule (rule)}<li>{rule()}</li>{/each}
    </ol>
    {#snippet actions()}
      <button class="button primary" onclick={() => (stage = 'fair')}>{m.puzzle_begin()}</button>
    {/snippet}
  </Screen>
{:else if stage === 'cheat'}
  <AttackScreen
    attempt={cheat}
    task={m.puzzle_paxos_task()}
    intro={m.siege_cheat()}
    won={{ heading: m.siege_broken(), faulty: 'pick', words: m.workshop_why_own() }}
    onleave={() => (stage = 'fair')}
  >
    {#snippet onward()}<NextInCourse after="paxos" />{/snippet}
  </AttackScreen>
{:else}
  <AttackScreen
    attempt={fair}
    task={m.puzzle_paxos_task()}
    intro={m.puzzle_paxos_brief()}
    won={{ heading: '', faulty: 'pick', words: '' }}
  >
    {#snippet unaided()}
      {#if hasHeld}
        <button class="button" onclick={() => (stage = 'cheat')}>{m.siege_cheat_button()}</button>
        <NextInCourse after="paxos" />
      {/if}
    {/snippet}
    <!-- This attack can't be won. -->
    {#snippet onward()}{/snippet}
  </AttackScreen>
{/if}

<style>
  ol {
    padding-inline-start: 1.4em;
    list-style: decimal;
  }
</style>
