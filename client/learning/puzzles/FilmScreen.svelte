<script lang="ts" generics="T extends Types">
  import { untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import type { Types } from '#shared/learning/puzzles/part.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import { puzzleEndingOf } from './ending.ts';
  import type { PuzzleKit } from './kit.ts';
  import { withFillerCaptions, frameDurations, MOVE_FRAME_MS } from './pace.ts';
  import type { PredictionResult } from './puzzle-run.svelte.ts';
  import Screen from './Screen.svelte';
  import { sentenceGap, sentences } from '../../ui/words/text.ts';

  /** Plays a game by itself. The student can pause it, step through it, or skip to the end. */
  interface Props {
    kit: PuzzleKit<T>;
    heading?: string;
    /** Replaces the heading once the verdict is shown, because it would give that away. */
    conclusion?: string;
    setup: T['challenge'];
    positions: readonly T['position'][];
    rule?: string | undefined;
    added?: readonly string[];
    from?: number;
    /** After this position, the red army no longer interferes. */
    attackEnds?: number;
    /** Whether the film ends with dawn. By default it does only if the attack wins. */
    dawn?: boolean;
    /** The film runs to this position without captions, and pauses with the verdict. The student may play on. */
    stopAt?: number | undefined;
    opensAtStop?: boolean;
    /** The introduction asks a question, so the film waits until the student starts it. */
    waits?: boolean;
    /** The student's prediction, which is marked along with the verdict. */
    guess?: PredictionResult | undefined;
    intro?: string;
    /** Adds occasional captions to ordinary moves, for an attack that the student has never seen. */
    isNarrated?: boolean;
    /** Keeps the board's size and its letters to the end, and skips dawn. */
    isSteady?: boolean;
    /** The text and the controls after the last move. */
    verdict: Snippet;
    onward: Snippet;
  }
  let {
    kit,
    heading,
    conclusion,
    setup,
    positions,
    rule,
    added = [],
    from = 0,
    attackEnds = Infinity,
    dawn,
    stopAt,
    opensAtStop = false,
    waits = false,
    guess,
    intro = '',
    isNarrated = false,
    isSteady = false,
    verdict,
    onward,
  }: Props = $props();

  const protocols = playableProtocols();

  /** A stop at the last position is the film's end, so that dawn follows. */
  const stop = $derived(stopAt === positions.length - 1 ? positions.length : stopAt);
  /** The first frame. After a prediction, the film starts from the position in which the question was asked. */
  const first = $derived(Math.max(from, (guess?.at ?? 0) - 1));
  /** The index of the position shown. One past the last shows the verdict. */
  let frame = $derived(stop !== undefined && (opensAtStop || prefersReducedMotion.current) ? stop : first);
  let isPlaying = $state(!prefersReducedMotion.current && !untrack(() => opensAtStop || waits));
  const isOver = $derived(frame >= positions.length);
  const isStopped = $derived(frame === stop);
  const title = $derived((isOver || isStopped ? conclusion : undefined) ?? heading);
  const shown = $derived(positions.slice(0, frame + 1));
  const position = $derived(shown.at(-1) ?? kit.model.opening(setup));
  const hasDawn = $derived(isOver && !isSteady && (dawn ?? kit.model.isWon(setup, position)));
  const ending = $derived(hasDawn ? puzzleEndingOf(protocols, kit, setup, positions) : undefined);

  /** The short captions of a film that is playing. Most moves have none. */
  const highlights = $derived(
    positions.map((_, index) => {
      if (index <= from || index < (stopAt ?? 0)) return index === from ? intro : null;
      // The verdict replaces the introduction here. An empty caption makes `frameDurations` allow time to read the introduction first.
      if (index === stop) return '';
      return index === attackEnds + 1 ? m.puzzle_film_open() : kit.highlight(setup, positions.slice(0, index + 1));
    }),
  );
  const captions = $derived(
    isNarrated
      ? withFillerCaptions(highlights, (index) => kit.turnWords(setup, positions.slice(0, index + 1)))
      : highlights,
  );
  /** The frame whose caption is shown. During playback a caption stays up until the next one, so that it can be read. */
  const told = $derived(isPlaying ? captions.slice(0, frame + 1).findLastIndex((caption) => caption !== null) : frame);
  const duration = $derived(frameDurations(captions)[frame]);

  $effect(() => {
    if (!isPlaying || isOver) return undefined;
    const next = frame + 1;
    const timer = setTimeout(() => (next === stop ? step(next) : (frame = next)), duration);
    return () => clearTimeout(timer);
  });

  function step(to: number): void {
    isPlaying = false;
    frame = Math.max(from, to);
  }

  function playOn(): void {
    frame += 1;
    isPlaying = true;
  }

  const caption = $derived.by(() => {
    if (frame === from) return intro;
    if (isPlaying) return captions[told];
    return sentences([frame > attackEnds ? m.puzzle_film_open() : '', kit.turnWords(setup, shown)]);
  });

  const mark = $derived((stop === undefined ? isOver : isStopped) ? guess : undefined);
  /** The sentences before the verdict. They leave out the last move if the student has just predicted it. */
  const upshot = $derived.by(() => {
    const isUntold = isStopped && guess?.at !== stopAt;
    const move = isUntold ? (kit.highlight(setup, shown) ?? kit.turnWords(setup, shown)) : '';
    return sentences([mark?.isRight === false ? mark.outcome : '', move]);
  });
</script>

<Screen
  moment={[isOver, isStopped]}
  reveals={isOver || isStopped}
  {isSteady}
  heading={title ?? intro}
  headingAs={title === undefined ? 'hidden' : 'title'}
  isFitted={!isSteady && stop !== undefined && frame >= stop}
  board={{
    picture: kit.boardPositionOf(setup, shown),
    ending,
    tripMs: isPlaying && duration === MOVE_FRAME_MS ? MOVE_FRAME_MS : undefined,
  }}
  code={{ plan: kit.planOf(setup, shown), added, active: rule === undefined ? [] : [rule] }}
>
  <div class="line" aria-live={isPlaying && !isOver ? 'off' : 'polite'}>
    {#if isOver || isStopped}
      {#if mark}
        <Icon name={mark.isRight ? 'check' : 'close'} />
        <b>{mark.isRight ? m.puzzle_predicted_right() : m.puzzle_predicted_wrong()}</b>{sentenceGap()}
      {/if}{upshot}{upshot && sentenceGap()}{@render verdict()}
    {:else}
      {caption}
    {/if}
  </div>
  {#snippet actions()}
    {#if isOver}
      <button class="button square" aria-label={m.puzzle_film_again()} onclick={() => step(0)}>
        <Icon name="first" />
      </button>
      {@render onward()}
    {:else if waits && frame === from && !isPlaying && !prefersReducedMotion.current}
      <button class="button primary" onclick={playOn}><Icon name="play" />{m.puzzle_film_start()}</button>
    {:else if isStopped}
      <button class="button square" aria-label={m.puzzle_film_back()} onclick={() => step(frame - 1)}>
        <Icon name="back" />
      </button>
      <button class="button square" aria-label={m.puzzle_film_go_on()} onclick={playOn}><Icon name="play" /></button>
      {@render onward()}
    {:else}
      <button class="button square" aria-label={m.puzzle_film_back()} onclick={() => step(frame - 1)}>
        <Icon name="back" />
      </button>
      <button
        class="button square"
        aria-label={isPlaying ? m.puzzle_film_pause() : m.puzzle_film_play()}
        onclick={() => (isPlaying = !isPlaying)}
      >
        <Icon name={isPlaying ? 'pause' : 'play'} />
      </button>
      <button class="button square" aria-label={m.puzzle_film_forward()} onclick={() => step(frame + 1)}>
        <Icon name="forward" />
      </button>
      <button
        class="button"
        aria-label={m.puzzle_film_skip()}
        onclick={() => step(stop !== undefined && frame < stop ? stop : positions.length)}
      >
        {m.puzzle_film_skip_short()}
      </button>
    {/if}
  {/snippet}
</Screen>

<style>
  .line > :global(.icon) {
    display: inline;
    width: 1.1em;
    height: 1.1em;
    vertical-align: -0.2em;
  }
</style>
