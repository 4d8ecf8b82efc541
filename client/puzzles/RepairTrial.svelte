<script lang="ts">
  import { untrack } from 'svelte';
  import type { Puzzle } from '../../shared/puzzles/part.ts';
  import { m } from '../i18n/generated/messages.js';
  import { changedLines } from '../parts/plan-sections.ts';
  import AttackScreen from './AttackScreen.svelte';
  import { Attempt } from './attempt.svelte.ts';
  import FilmScreen from './FilmScreen.svelte';
  import type { Kit } from './kit.ts';
  import Note from './Note.svelte';
  import { Search } from './search.svelte.ts';

  /** Tests a repair: first against the student's own attack, and then, if it is wrong, against a new one. */
  interface Props {
    kit: Kit;
    puzzle: Puzzle;
    attack: readonly object[];
    repair: string;
    ondone: () => void;
  }
  let { kit, puzzle, attack, repair, ondone }: Props = $props();

  const challenge = $derived(kit.model.repaired(puzzle, repair));
  const isRight = $derived(repair === puzzle.flaw?.right);
  const added = $derived(changedLines(kit.planOf(puzzle), kit.planOf(challenge)));
  const { text, verdict: reason } = $derived(kit.repairWords(repair));
  const { positions, isBroken, attackEnds } = $derived(kit.model.rematch(puzzle, attack, challenge));
  /** A wrong repair might fail if other letters arrived, so the film must not pick some and then call it safe. */
  const shown = $derived(isRight || kit.isAboutProgress?.(puzzle) ? positions : positions.slice(0, attackEnds + 1));
  const attempt = untrack(() => new Attempt(kit, challenge));
  let stage = $state<'rematch' | 'attack' | 'watch'>('rematch');

  const search = new Search(attempt.kit);
  $effect(() => search.start(challenge));
</script>

{#snippet failure()}<Note tone="bad"><b>{m.puzzle_repair_fails()}</b> {reason}</Note>{/snippet}
{#snippet another()}<button class="button primary" onclick={ondone}>{m.puzzle_repair_another()}</button>{/snippet}

{#if stage === 'rematch'}
  <FilmScreen
    {kit}
    heading={m.puzzle_rematch()}
    setup={challenge}
    positions={shown}
    {added}
    {attackEnds}
    dawn={isBroken || isRight}
    intro={m.puzzle_rematch_intro({ repair: m.puzzle_your_repair({ repair: text }) })}
  >
    {#snippet verdict()}
      {#if isBroken}{@render failure()}
      {:else if isRight}<Note tone="good"><b>{m.puzzle_attack_fails()}</b> {reason}</Note>
      {:else}<Note><b>{m.puzzle_attack_fails()}</b> {m.puzzle_repair_weak()} {kit.powerWords(challenge)}</Note>{/if}
    {/snippet}
    {#snippet onward()}
      {#if isBroken}{@render another()}
      {:else if isRight}<button class="button primary" onclick={ondone}>{m.puzzle_repair_keep()}</button>
      {:else}
        {#if search.win !== null}<button class="button" onclick={() => (stage = 'watch')}>
            {m.puzzle_repair_watch()}
          </button>{/if}
        <button class="button primary" onclick={() => (stage = 'attack')}>{m.puzzle_repair_attack()}</button>
      {/if}
    {/snippet}
  </FilmScreen>
{:else if stage === 'watch'}
  <FilmScreen
    {kit}
    heading={m.puzzle_new_attack()}
    setup={challenge}
    positions={kit.model.positionsOf(challenge, search.win ?? [])}
    {added}
    intro={m.puzzle_your_repair({ repair: text })}
    verdict={failure}
    onward={another}
  />
{:else}
  <AttackScreen
    {attempt}
    intro="{m.puzzle_your_repair({ repair: text })} {kit.powerWords(challenge)}"
    won={{ heading: m.puzzle_repair_broken(), faulty: added[0], words: reason }}
    onward={another}
    onleave={ondone}
  />
{/if}
