<script lang="ts">
  import type { PlanFlaw } from '#shared/learning/puzzles/part.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { isFromExam } from '../lessons/from-exam.ts';
  import NextInCourse from '../lessons/NextInCourse.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import { puzzleTitle } from '../../ui/words/by-id.ts';
  import FilmScreen from './FilmScreen.svelte';
  import type { PuzzleRun } from './puzzle-run.svelte.ts';
  import ReplayLink from './ReplayLink.svelte';

  /** What a puzzle teaches: the attack, stopped where the repair defeats it, and the takeaway. */
  let { run, flaw }: { run: PuzzleRun; flaw: PlanFlaw } = $props();

  const uid = $props.id();
  const { kit, id, attempt } = $derived(run);
  const words = $derived(kit.puzzleWords(id));
  const film = $derived(run.trial(flaw.right));
  const guess = $derived(run.guess(flaw.right));
</script>

{#snippet verdict()}{words.takeaway}{/snippet}

{#snippet onward()}
  {#if !run.isPreview}
    <button class="button square" popovertarget="{uid}-more" aria-label={m.puzzle_more()}><Icon name="menu" /></button>
    <div class="more floating stack-2" id="{uid}-more" popover>
      <button class="button" onclick={() => run.begin()}>{m.puzzle_again()}</button>
      <button class="button" onclick={() => (run.stage = 'choose')}>{m.puzzle_other_repairs()}</button>
      {#if attempt.isWon}<ReplayLink {attempt} id="puzzle-{id}" title={puzzleTitle(id)} />{/if}
    </div>
  {/if}
  {#if run.isPreview && !isFromExam()}
    <a class="button primary" href={withBase(`/puzzles/${id}`)}>{m.puzzle_play()}</a>
  {:else if run.Interlude !== undefined && !isFromExam()}
    <button class="button primary" onclick={() => (run.stage = 'interlude')}>{m.puzzle_continue()}</button>
  {:else}
    <NextInCourse after={id} />
  {/if}
{/snippet}

<FilmScreen
  {kit}
  rule={run.rule}
  conclusion={words.earned}
  setup={film.challenge}
  positions={film.positions}
  added={film.added}
  attackEnds={film.attackEnds}
  stopAt={film.stopAt}
  opensAtStop={!run.isJustRepaired}
  {guess}
  dawn
  intro={m.puzzle_rematch()}
  {verdict}
  {onward}
/>

<style>
  .more {
    position: fixed;
    inset: auto auto 4rem 50%;
    translate: -50%;
    width: 16rem;
    margin: 0;
    padding: var(--s-3);
  }
</style>
