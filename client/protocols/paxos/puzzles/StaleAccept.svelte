<script lang="ts">
  import { tick } from 'svelte';
  import { acceptorOf, proposerOf } from '../../../../shared/engine/game/seats.ts';
  import { staleAcceptIn } from '../../../../shared/protocols/paxos/puzzles/advice.ts';
  import { moveId, play, positionsOf, withGeneral } from '../../../../shared/protocols/paxos/puzzles/moves.ts';
  import { opening, type Move, type Position } from '../../../../shared/protocols/paxos/puzzles/position.ts';
  import { PUZZLES } from '../../../../shared/protocols/paxos/puzzles/puzzles.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { RepairProps } from '../../../learning/puzzles/kit.ts';
  import Note from '../../../learning/puzzles/Note.svelte';
  import type { Scene, Stop } from '../../../learning/puzzles/scene.ts';
  import Screen from '../../../learning/puzzles/Screen.svelte';
  import ChosenTimes from './ChosenTimes.svelte';
  import { sceneOf } from './scene.ts';
  import { proposalLabel } from './words.ts';

  /**
   * The student's attack stops at the accept that made a reply untrue, and they take that general's place. They find the
   * promise here, so nothing on this screen names it.
   */
  let { attack, onanswer }: RepairProps = $props();

  const PUZZLE = PUZZLES['no-promise'];
  /** What to do with this letter, and then the general rule. An answer without an objection is right. */
  const MOVES = [
    { id: 'accept', label: m.stale_accept, objection: m.stale_accept_fails },
    { id: 'warn', label: m.stale_warn, objection: m.stale_warn_fails },
    { id: 'refuse', label: m.stale_refuse, objection: null },
  ];
  const RULES = [
    { id: 'all', label: m.stale_all, objection: m.stale_all_fails },
    { id: 'lower', label: m.stale_lower, objection: null },
    { id: 'others', label: m.stale_others, objection: m.stale_others_fails },
  ];
  type Answer = (typeof MOVES | typeof RULES)[number];

  const uid = $props.id();
  const game = $derived(positionsOf(PUZZLE, attack as readonly Move[]));
  const stale = $derived(staleAcceptIn(game));

  let screen = $state<ReturnType<typeof Screen>>();
  let hasRefused = $state(false);
  let wrong = $state.raw<Answer | null>(null);
  /** The student has accepted the letter, and sees how the attack then ends. */
  const hasAccepted = $derived(wrong !== null && !hasRefused);

  const positions = $derived.by((): readonly Position[] => {
    if (stale === null || hasAccepted) return game;
    const before = game.slice(0, stale.at);
    const wary = withGeneral(before.at(-1) ?? opening(PUZZLE), stale.general, { promised: stale.n });
    return hasRefused ? [...before, play(PUZZLE, wary, stale.move)] : before;
  });

  function sceneFor(general: number, officer: number): Scene {
    const scene = { ...sceneOf(PUZZLE, positions), active: acceptorOf(general), used: [] };
    if (wrong?.id !== 'warn') return scene;
    const letter = { id: 'warning', title: m.stale_warning(), label: m.stale_warning(), look: 'lost' } as const;
    const warning: Stop = { from: acceptorOf(general), to: proposerOf(officer), row: 1, letter };
    return { ...scene, stops: [warning] };
  }

  function answer(given: Answer): void {
    wrong = given.objection === null ? null : given;
    if (wrong !== null || hasRefused) onanswer(wrong === null);
    else hasRefused = true;
  }

  $effect(() => {
    void [hasRefused, hasAccepted];
    void tick().then(screen?.focus);
  });
</script>

{#if stale !== null}
  {@const about = { ...stale, proposal: proposalLabel(PUZZLE.plan, stale.proposal) }}
  <Screen
    bind:this={screen}
    heading={m.stale_heading(about)}
    isFitted
    board={{ scene: sceneFor(stale.general, stale.officer), hinted: moveId(stale.move) }}
  >
    {#snippet status()}<ChosenTimes challenge={PUZZLE} position={positions.at(-1) ?? opening(PUZZLE)} />{/snippet}
    <div class="question stack-1" id={uid} role="status">
      {#if !hasAccepted}<p>{(hasRefused ? m.stale_rule : m.stale_move)(about)}</p>{/if}
      {#if wrong?.objection}<Note>{wrong.objection(about)}</Note>{/if}
    </div>
    {#snippet actions()}
      {#if hasAccepted}
        <button class="button primary" onclick={({ detail }) => detail < 2 && (wrong = null)}>
          {m.stale_rewind()}
        </button>
      {:else}
        <div class="answers" role="group" aria-labelledby={uid}>
          {#each hasRefused ? RULES : MOVES as one (one.id)}
            <!-- The second half of a double tap would answer the next question. -->
            <button class="button primary" data-move={one.id} onclick={({ detail }) => detail < 2 && answer(one)}>
              {one.label(about)}
            </button>
          {/each}
        </div>
      {/if}
    {/snippet}
  </Screen>
{/if}

<style>
  .question {
    font-size: 1rem;
  }
  .answers {
    display: grid;
    flex: 1;
    grid-auto-columns: minmax(0, 1fr);
    grid-auto-flow: column;
    gap: var(--s-2);
  }
  .answers button {
    padding: var(--s-1);
    line-height: 1.15;
  }
</style>
