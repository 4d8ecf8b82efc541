<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import AttackScreen from './AttackScreen.svelte';
  import { PuzzleAttack } from './attempt.svelte.ts';
  import FilmScreen from './FilmScreen.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import { PuzzleSearch } from './search.svelte.ts';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** Demonstrates that a repair is wrong, with the student's own attack or, if the repair stops that, with a new one. */
  let { run, repair }: { run: PuzzleRun; repair: string } = $props();

  const { kit, rule } = $derived(run);
  const { challenge, added, positions, isBroken, attackEnds, stopAt } = $derived(run.trial(repair));
  const reason = $derived(kit.failureWords(repair));
  const attempt = untrack(() => new PuzzleAttack(kit, challenge));
  let stage = $state<'rematch' | 'attack' | 'watch'>('rematch');

  const search = new PuzzleSearch(attempt.kit);
  $effect(() => search.start(challenge));

  const leave = (): void => void (run.stage = 'choose');
</script>

{#snippet failure()}<b class="fault-text">{m.puzzle_repair_fails()}</b>{sentenceGap()}{reason}{/snippet}
{#snippet another()}<button class="button primary" onclick={leave}>{m.puzzle_repair_another()}</button>{/snippet}

{#if stage === 'rematch'}
  <FilmScreen
    {kit}
    {rule}
    setup={challenge}
    {positions}
    {added}
    {attackEnds}
    {stopAt}
    guess={run.guess(repair)}
    dawn={isBroken}
    intro={m.puzzle_rematch()}
  >
    {#snippet verdict()}
      {#if isBroken}
        {@render failure()}
      {:else}
        {m.puzzle_attack_fails()}
      {/if}
    {/snippet}
    {#snippet onward()}
      {#if isBroken}
        {@render another()}
      {:else}
        <button class="button" onclick={() => (stage = 'attack')}>{m.puzzle_repair_attack()}</button>
        {#if !search.failed}
          <button class="button primary" onclick={() => (stage = 'watch')}>{m.puzzle_repair_watch()}</button>
        {/if}
      {/if}
    {/snippet}
  </FilmScreen>
{:else if stage === 'watch' && search.win !== null}
  <FilmScreen
    {kit}
    {rule}
    setup={challenge}
    positions={new PuzzleAttack(kit, challenge, search.win).positions}
    from={kit.model.prologue?.(challenge).length ?? 0}
    {added}
    intro={m.puzzle_new_attack()}
    verdict={failure}
    onward={another}
  />
{:else}
  <AttackScreen
    {attempt}
    intro={kit.powerWords(challenge)}
    won={{ heading: m.puzzle_repair_broken(), faulty: rule, words: reason }}
    onward={another}
    onleave={leave}
  />
{/if}
