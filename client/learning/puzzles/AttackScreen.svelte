<script lang="ts" generics="T extends Types">
  import { untrack, type Snippet } from 'svelte';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import { m } from '#messages';
  import type { EarnedStars } from '../progress/stored-progress.ts';
  import { playableProtocols } from '../../protocol.ts';
  import InstructorHint from '../../ui/parts/InstructorHint.svelte';
  import { useSentHint } from '../../ui/parts/sent-hint.ts';
  import type { PuzzleAttack } from './attempt.svelte.ts';
  import { puzzleEndingOf } from './ending.ts';
  import FilmScreen from './FilmScreen.svelte';
  import type { Hint } from './kit.ts';
  import Note from './Note.svelte';
  import Screen from './Screen.svelte';
  import { PuzzleSearch } from './search.svelte.ts';
  import { sentences } from '../../ui/words/text.ts';

  interface Props {
    attempt: PuzzleAttack<T>;
    /** Defaults to the challenge's goal. */
    task?: string;
    /** The line of the plan that is under attack, if it isn't the faulty one. */
    rule?: string | undefined;
    intro: string;
    /** Comes before the hints that the search finds. */
    firstHint?: string;
    /** For a plan that may be unbreakable. These controls replace the hints, and the student is told which rules are in the way. */
    unaided?: Snippet | undefined;
    /** The heading, the stars, the faulty line, the text and the controls after a win. */
    won: {
      readonly heading: string;
      readonly stars?: EarnedStars | undefined;
      readonly faulty?: string | undefined;
      readonly words: string;
    };
    onward: Snippet;
    onleave?: () => void;
    /** Begins with a film of the moves that were made before the student's first. */
    looksBack?: boolean;
  }
  let { attempt, task, rule, intro, firstHint, unaided, won, onward, onleave, looksBack = false }: Props = $props();

  /** After this many moves a hint is suggested anyway, because some lost games never run out of moves. */
  const LONG = 24;
  /** A lost attack may go on for this many moves before the page says so, so that the student sees it fail. */
  const LEEWAY = 3;

  const protocols = playableProtocols();
  const sentHint = useSentHint();
  const { kit, challenge, position, positions, moves, isWon, isAtStart } = $derived(attempt);
  const plan = $derived(kit.planOf(challenge, positions));
  const ending = $derived(isWon ? puzzleEndingOf(protocols, kit, challenge, positions) : undefined);

  /** The student is watching the moves that were made before their first. */
  let isLookingBack = $state(untrack(() => looksBack && attempt.isAtStart));

  const search = new PuzzleSearch(untrack(() => kit));
  $effect(() => (unaided === undefined && !isWon ? search.start(challenge, moves) : undefined));

  $effect(() => {
    if (search.result !== null) attempt.isLost = search.result.found.kind === 'none';
  });

  /** How many hints the student has asked for. The latest is shown until the next move. */
  let asked = $state(0);
  let askedAfter = $state.raw<readonly T['move'][] | null>(null);
  const hints = $derived.by((): readonly Hint<T>[] => {
    if (search.win === null || isWon) return [];
    const found = kit.hints(challenge, position, search.win);
    return firstHint === undefined ? found : [{ text: firstHint }, ...found];
  });
  const hint = $derived(askedAfter === moves ? hints[Math.min(asked, hints.length) - 1] : undefined);

  /** True if the board itself shows that the attack has failed. */
  const hasRunOut = $derived(
    kit.model.legalMoves(challenge, position).length === 0 || kit.model.isHopeless?.(challenge, position) === true,
  );
  /** True once the student has been told that this attack has failed, until they undo enough moves. */
  let isTold = $state(false);
  $effect(() => {
    if (search.result === null) return;
    const lostFor = search.result.undo ?? 0;
    isTold = lostFor > 0 && (untrack(() => isTold) || askedAfter === moves || hasRunOut || lostFor >= LEEWAY);
  });
  const undo = $derived((isTold && search.result?.undo) || null);

  /** Every move that the student has tried, whether or not it was undone. */
  let tries = $state(0);
  const suggestsHint = $derived(tries >= LONG && asked === 0);

  const attacked = $derived(rule ?? won.faulty);
  const remark = $derived(kit.remark?.(challenge, position, unaided !== undefined) ?? null);

  /** The hint that the student asked for or the instructor sent. It replaces the usual line of text. */
  const help = $derived.by(() => {
    if (undo !== null) {
      const untilLost = positions.slice(0, positions.length - undo + 1);
      return sentences([kit.lossWords(challenge, untilLost, position), m.puzzle_lost()]);
    }
    return hint?.text ?? (search.failed && askedAfter === moves ? m.puzzle_search_failed() : '');
  });
  const line = $derived.by(() => {
    if (isWon) return won.words;
    if (isAtStart) return intro;
    const isOver = hasRunOut && unaided !== undefined;
    return remark ?? sentences([kit.turnWords(challenge, positions), isOver ? m.puzzle_run_out() : '']);
  });

  function play(id: string): void {
    const move = kit.model.legalMove(challenge, position, id);
    if (move !== undefined) attempt.play(move);
    tries += 1;
  }

  function askHint(): void {
    if (search.failed) search.start(challenge, moves);
    if (!search.result?.undo) asked += 1;
    askedAfter = moves;
  }

  $effect(() => {
    if (sentHint.id !== null) untrack(() => (sentHint.noteOnly ? (askedAfter = moves) : askHint()));
  });
  $effect(() => {
    if (!isWon && sentHint.id !== null) sentHint.markShown();
  });
  $effect(() => {
    if (askedAfter !== moves) untrack(sentHint.heed);
  });

  // A hint that the student asks for costs its star, even if it only points back. One that the instructor sends doesn't.
  $effect(() => {
    if (askedAfter === moves && sentHint.id === null && (hint !== undefined || undo !== null)) attempt.isAided = true;
  });
</script>

{#if isLookingBack}
  <FilmScreen {kit} rule={attacked} setup={challenge} {positions} intro={m.puzzle_so_far()} isNarrated>
    {#snippet verdict()}{intro}{/snippet}
    {#snippet onward()}
      <button class="button primary" onclick={() => (isLookingBack = false)}>
        {m.puzzle_begin()}
      </button>
    {/snippet}
  </FilmScreen>
{:else}
  <Screen
    moment={[isWon, undo, moves]}
    reveals={isWon}
    isFitted={isWon}
    heading={isWon ? won.heading : m.puzzle_task({ task: task ?? kit.goalWords(challenge, position) })}
    headingAs={isWon ? 'title' : help === '' ? 'lead' : 'hidden'}
    board={{
      picture: kit.boardPositionOf(challenge, positions),
      onmove: isWon ? undefined : play,
      hinted: hint?.move && kit.model.moveId(hint.move),
      ending,
      stars: won.stars,
    }}
    code={{
      plan,
      active: attacked === undefined ? [] : [attacked],
      faulty: isWon && won.faulty ? [won.faulty] : [],
    }}
  >
    <div class="line breaks" role="status">
      {#if !isWon && sentHint.id !== null}
        {const note = $derived(sentHint.note === '' ? '' : m.help_sent_note({ note: sentHint.note }))}
        <InstructorHint words={sentences([note, help])} />
      {:else if !isWon && help !== ''}
        <Note>{help}</Note>
      {:else}
        {line}
      {/if}
    </div>
    {#snippet actions()}
      {#if isWon}
        {@render onward()}
      {:else}
        <button class="button" aria-disabled={isAtStart} onclick={() => attempt.undo()}>
          {m.puzzle_undo()}
        </button>
        {#if onleave && isAtStart}
          <button class="button" onclick={onleave}>{m.sandbox_back()}</button>
        {:else if isAtStart && positions.length > 1}
          <!-- The second half of a double tap on Restart would land here. -->
          <button class="button" onclick={({ detail }) => (isLookingBack = detail < 2)}>{m.puzzle_so_far()}</button>
        {:else}
          <button class="button" aria-disabled={isAtStart} onclick={() => attempt.undo(moves.length)}>
            {m.puzzle_restart()}
          </button>
        {/if}
        {#if unaided}
          {@render unaided()}
        {:else if undo !== null}
          <button class="button primary" onclick={() => attempt.undo(undo)}>
            {m.puzzle_undo_lost({ count: undo })}
          </button>
        {:else}
          <button class={['button', { primary: suggestsHint }]} onclick={askHint}>
            {hint === undefined
              ? m.puzzle_hint()
              : asked + 1 < hints.length
                ? m.puzzle_hint_more()
                : m.puzzle_hint_show()}
          </button>
        {/if}
      {/if}
    {/snippet}
  </Screen>
{/if}

<style>
  /* This text continues on the same line as the goal. */
  .line {
    display: inline;
  }
</style>
