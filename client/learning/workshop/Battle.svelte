<script lang="ts" generics="T extends Types, D extends Design">
  import { untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { Dice } from '#shared/engine/game/dice.ts';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import type { Design } from '#shared/learning/puzzles/workshop.ts';
  import { m } from '#messages';
  import { PuzzleAttack } from '../puzzles/attempt.svelte.ts';
  import FilmScreen from '../puzzles/FilmScreen.svelte';
  import Note from '../puzzles/Note.svelte';
  import Screen from '../puzzles/Screen.svelte';
  import { PuzzleSearch } from '../puzzles/search.svelte.ts';
  import SearchStatus from '../puzzles/SearchStatus.svelte';
  import { designFaultWords, type WorkshopKit } from './kit.ts';
  import type { DesignFault } from './stored-work.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** A design faces the red army, which first tries to make the armies disagree, and then to stop them. */
  interface Props {
    kit: WorkshopKit<T, D>;
    design: D;
    attack: T['challenge'];
    /** Moves that the student has made. The search continues from them, and the liveness test is skipped. */
    played?: readonly T['move'][];
    down: 0 | 1;
    /** The controls after a defeat. `split` is the attack, if it made the armies disagree. */
    lost: Snippet<[fault: DesignFault, split: PuzzleAttack<T> | null]>;
    won: Snippet;
    onwon?: () => void;
    onleave: () => void;
  }
  let { kit, design, attack, played = [], down, lost, won, onwon, onleave }: Props = $props();

  const { board, model, words } = untrack(() => kit);
  const stored = $derived(played.length === 0 ? kit.storedAttack?.(attack) : undefined);
  const outage = $derived(kit.outageOf(attack, down));
  const safety = new PuzzleSearch(board);
  const liveness = new PuzzleSearch(board);
  let test = $state<'safety' | 'liveness'>('safety');

  const search = $derived(test === 'safety' ? safety : liveness);
  const win = $derived(stored ?? safety.win);
  const isSafe = $derived(safety.result?.found.kind === 'none' && played.length === 0);
  /** The safety search reached its limit. Such a design can't win a task, but the liveness test may still show its flaw. */
  const isUndecided = $derived(safety.result?.found.kind === 'limit' && onwon !== undefined);
  const isLive = $derived(liveness.result?.found.kind === 'none');

  $effect(() => (stored ? undefined : safety.start(attack, played)));
  $effect(() => (isSafe || isUndecided ? liveness.start(outage) : undefined));
  $effect(() => {
    if (test === 'liveness' && isLive) untrack(() => onwon?.());
  });

  /** The positions of the liveness test's film: the red army's moves, and then a fresh round. */
  function outageFilm(moves: readonly T['move'][]): readonly T['position'][] {
    const before = model.positionsOf(outage, moves);
    return [...before, ...kit.freshRound(outage, before.at(-1) ?? model.opening(outage), down)];
  }

  // While the search runs, the board plays random attacks, as a sample of those that it covers.
  const PROBE_MS = 400;
  const PROBE_MOVES = 10;
  const dice = new Dice('probes');
  const start = $derived(model.positionsOf(attack, played));
  let probe = $derived(start);
  const isSearching = $derived(search.progress !== null);
  $effect(() => {
    const last = probe.at(-1) ?? model.opening(attack);
    const moves = probe.length < start.length + PROBE_MOVES ? model.legalMoves(attack, last) : [];
    if (prefersReducedMotion.current || (moves.length === 0 && !isSearching)) return undefined;
    // Prefers moves that the last move made legal. That gets further than starting one election or round after another.
    const before = probe.at(-2) ?? last;
    const fresh = moves.filter((move) => model.legalMove(attack, before, model.moveId(move)) === undefined);
    const pick = () => dice.pick(fresh.length > 0 ? fresh : moves);
    const next = () => (moves.length === 0 ? start : [...probe, model.play(attack, last, pick())]);
    const timer = setTimeout(() => (probe = next()), PROBE_MS);
    return () => clearTimeout(timer);
  });

  const heading = $derived(
    test === 'safety' ? m.workshop_test_safety() : down === 1 ? m.workshop_test_down() : m.workshop_test_progress(),
  );
</script>

{#if test === 'safety' && win !== null}
  {const split = $derived(new PuzzleAttack(board, attack, [...played, ...win]))}
  {const fault = $derived({ line: kit.lineAtFault(design, attack, split.moves), goal: 'split' as const })}
  <FilmScreen
    kit={board}
    {heading}
    setup={attack}
    positions={split.positions}
    from={played.length}
    intro={m.workshop_attack_found({ count: win.length })}
    stopAt={split.positions.length - 1}
    isNarrated
    isSteady
  >
    {#snippet verdict()}
      <Note tone="bad"><b>{words.split()}</b>{sentenceGap()}{designFaultWords(kit, design, fault)}</Note>
    {/snippet}
    {#snippet onward()}{@render lost(fault, split)}{/snippet}
  </FilmScreen>
{:else if test === 'liveness' && (isLive || liveness.win !== null)}
  {const fault = $derived({ line: kit.lineAtFault(design, outage, liveness.win ?? []), goal: 'outage' as const })}
  <FilmScreen
    kit={board}
    {heading}
    setup={outage}
    positions={outageFilm(liveness.win ?? [])}
    isSteady
    intro={words.outage()}
  >
    {#snippet verdict()}
      {#if isLive}
        <Note tone="good">{words.survives(down)}</Note>
      {:else}
        <Note tone="bad"><b>{words.stuck()}</b>{sentenceGap()}{designFaultWords(kit, design, fault)}</Note>
      {/if}
    {/snippet}
    {#snippet onward()}{#if isLive}{@render won()}{:else}{@render lost(fault, null)}{/if}{/snippet}
  </FilmScreen>
{:else}
  <Screen
    {heading}
    isFitted
    reveals={isSafe}
    board={{ picture: board.boardPositionOf(attack, probe), tripMs: PROBE_MS }}
  >
    <SearchStatus {search} unbroken={words.unbroken} undecided={words.undecided} />
    {#if test === 'safety' && (isSafe || isUndecided)}
      <p class="small muted">{words.searched(attack)}</p>
      {#if isSafe}<p>{words.safe()}</p>{/if}
    {:else if search.result?.undo}
      <p>{m.sandbox_undo({ count: search.result.undo })}</p>
    {/if}
    {#snippet actions()}
      <button class="button" onclick={onleave}>{m.sandbox_back()}</button>
      {#if test === 'safety' && (isSafe || liveness.win !== null)}
        <button class="button primary" onclick={() => (test = 'liveness')}>
          {down === 1 ? m.workshop_lose_general() : m.workshop_run_round()}
        </button>
      {/if}
    {/snippet}
  </Screen>
{/if}
