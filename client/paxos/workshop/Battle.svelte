<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { freshRounds, startOf, type Challenge } from '../../../shared/paxos/puzzles/challenge.ts';
  import { outageOf, type Design } from '../../../shared/paxos/puzzles/design.ts';
  import type { Types } from '../../../shared/paxos/puzzles/model.ts';
  import { positionsOf } from '../../../shared/paxos/puzzles/moves.ts';
  import type { Move, Position } from '../../../shared/paxos/puzzles/position.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { Attempt } from '../../puzzles/attempt.svelte.ts';
  import FilmScreen from '../../puzzles/FilmScreen.svelte';
  import Note from '../../puzzles/Note.svelte';
  import Screen from '../../puzzles/Screen.svelte';
  import { Search } from '../../puzzles/search.svelte.ts';
  import SearchStatus from '../../puzzles/SearchStatus.svelte';
  import kit from '../puzzles/kit.ts';
  import { faultOf, faultWords, type Fault } from './faults.ts';

  /** A design faces the red army. The search first tries to get two times chosen, and then to stop any being chosen. */
  interface Props {
    design: Design;
    attack: Challenge;
    /** Moves that the student has made. The search goes on from them, and the second test is left out. */
    played?: readonly Move[];
    down: 0 | 1;
    /** The controls after a defeat. `split` is the attack, if it got two times chosen. */
    lost: Snippet<[fault: Fault, split: Attempt<Types> | null]>;
    won: Snippet;
    /** Called as soon as the design has passed both tests. */
    onwon?: () => void;
    onleave: () => void;
  }
  let { design, attack, played = [], down, lost, won, onwon, onleave }: Props = $props();

  const outage = $derived(outageOf(attack, down));
  const safety = new Search(kit);
  const liveness = new Search(kit);
  let test = $state<'safety' | 'liveness'>('safety');

  const search = $derived(test === 'safety' ? safety : liveness);
  const isSafe = $derived(safety.result?.found.kind === 'none' && played.length === 0);
  const isLive = $derived(liveness.result?.found.kind === 'none');

  $effect(() => safety.start(attack, played));
  $effect(() => (isSafe ? liveness.start(outage) : undefined));
  $effect(() => {
    if (test === 'liveness' && isLive) untrack(() => onwon?.());
  });

  /** The red army's moves, and then a fresh round: the one that fails, if any does. */
  function outageFilm(moves: readonly Move[]): readonly Position[] {
    const before = positionsOf(outage, moves);
    const rounds = freshRounds(outage, before.at(-1) ?? startOf(outage), down);
    return [...before, ...(rounds.find((round) => round.at(-1)?.chosen.length === 0) ?? rounds[0] ?? [])];
  }

  const heading = $derived(
    test === 'safety' ? m.workshop_test_safety() : down === 1 ? m.workshop_test_down() : m.workshop_test_progress(),
  );
</script>

{#if test === 'safety' && safety.win !== null}
  {@const split = new Attempt(kit, attack, [...played, ...safety.win])}
  {@const fault = faultOf(design, attack, split.moves)}
  <FilmScreen
    {kit}
    {heading}
    setup={attack}
    positions={split.positions}
    from={played.length}
    intro={m.workshop_attack_found({ count: safety.win.length })}
    isNarrated
  >
    {#snippet verdict()}<Note tone="bad"><b>{m.workshop_split()}</b> {faultWords(design, fault)}</Note>{/snippet}
    {#snippet onward()}{@render lost(fault, split)}{/snippet}
  </FilmScreen>
{:else if test === 'liveness' && (isLive || liveness.win !== null)}
  {@const fault = faultOf(design, outage, liveness.win ?? [])}
  <FilmScreen
    {kit}
    {heading}
    setup={outage}
    positions={outageFilm(liveness.win ?? [])}
    dawn
    intro={m.workshop_outage_intro()}
  >
    {#snippet verdict()}
      {#if isLive}<Note tone="good">{down === 1 ? m.workshop_survives() : m.workshop_decides()}</Note>
      {:else}<Note tone="bad"><b>{m.workshop_stuck()}</b> {faultWords(design, fault)}</Note>{/if}
    {/snippet}
    {#snippet onward()}{#if isLive}{@render won()}{:else}{@render lost(fault, null)}{/if}{/snippet}
  </FilmScreen>
{:else}
  {@const { generals, officers, powers = {} } = attack.cast}
  <Screen {heading}>
    <SearchStatus {search} />
    {#if test === 'safety' && isSafe}
      <p class="small muted">
        {m.workshop_searched({ generals, ballots: officers + (powers.timeout ?? 0) + (powers.restart ?? 0) })}
      </p>
      <p>{m.workshop_safe()}</p>
    {:else if search.result?.undo}<p>{m.sandbox_undo({ count: search.result.undo })}</p>{/if}
    {#snippet actions()}
      <button class="button" onclick={onleave}>{m.sandbox_back()}</button>
      {#if test === 'safety' && isSafe}
        <button class="button primary" onclick={() => (test = 'liveness')}>
          {down === 1 ? m.workshop_lose_general() : m.workshop_run_round()}
        </button>
      {/if}
    {/snippet}
  </Screen>
{/if}
