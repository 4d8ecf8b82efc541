<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { BlockedMove } from '#shared/class/marks/games/blocked-moves.ts';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { ruleWords } from '../../ui/words/by-id.ts';
  import { listed } from '../../ui/words/text.ts';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import { groupMoves, isSameRound, listMoves, type ListedMove, type Routine } from './move-groups.ts';
  import MoveButton from './MoveButton.svelte';
  import { lineIndexAt, seqOfLine } from './moves.ts';
  import type { ReplayPosition } from './position.svelte.ts';

  /** The moves of the game on screen, by round. The list follows the playhead. Every other line is listed where it branches off. */
  interface Props {
    position: ReplayPosition;
    analysis: GameAnalysis;
    blocked: readonly BlockedMove[];
    /** The list ends at the playhead. */
    led: boolean;
  }
  let { position, analysis, blocked, led }: Props = $props();

  /** A list of more than `WHOLE` lines shows only those near the playhead, and grows on request. */
  const WHOLE = 160;
  const NEAR = 20;

  const FOLDED: Readonly<Record<Routine, (inputs: { count: number }) => string>> = {
    copy: m.fold_copy,
    repeat: m.fold_repeat,
    news: m.fold_news,
  };

  const cast = useCast();
  const { game, head, as, track, lines } = $derived(position);
  const isLong = $derived(lines.length > WHOLE);

  // A drag can cross hundreds of lines in a second, so a long list updates only when the drag ends.
  let rested = 0;
  const current = $derived.by(() => {
    if (!isLong || !head.dragged) rested = position.move;
    return rested;
  });
  const page = $derived(Math.floor(current / NEAR));
  let from = $derived(isLong ? Math.max(0, (page - 1) * NEAR) : 0);
  let to = $derived(isLong ? (page + 2) * NEAR : lines.length);
  const end = $derived(led ? current + 1 : lines.length);

  const shared = $derived(analysis.isEmptyBoard ? Infinity : (game.firstChange?.first ?? Infinity) - 1);
  /** The number of a side line's first move of its own. */
  const firstOwn = $derived(lineIndexAt(lines, shared) + 1);
  const branches = $derived(led || as !== 'all' ? [] : analysis.branches);
  const attempts = $derived(blocked.filter(({ seq, seat }) => seq <= shared && (as === 'all' || as === seat)));

  const rounds = $derived(game.isPlain(cast) ? undefined : game.part.rounds);
  const moves = $derived(listMoves(lines, track, rounds));
  const groups = $derived(groupMoves(moves.slice(from, Math.min(to, end)), matters, firstOwn));
  const resultOf = $derived.by(() => {
    const { session, verdict, isOpen } = game;
    const whole = session.kind === 'record' && verdict && track.log === null ? { index: session.index, verdict } : null;
    const isWithheld = led && end < lines.length;
    return rounds?.results({ track, whole, until: isWithheld ? head.seq : Infinity, isOver: !isWithheld && !isOpen });
  });

  const branchesAt = (index: number) => branches.filter(({ after }) => lineIndexAt(lines, after) === index);
  const attemptsAt = (index: number) => attempts.filter(({ seq }) => lineIndexAt(lines, seq) === index);

  /** Whether a routine move stays in sight. In one seat's view, each of its moves is a stop, so only those with an icon count. */
  function matters({ index, line: { fault, stops, dropped } }: ListedMove): boolean {
    const isStop = stops.some(({ icon, reason }) => icon !== undefined || reason !== undefined);
    return isStop || Boolean(fault ?? dropped) || branchesAt(index).length + attemptsAt(index).length > 0;
  }

  function foldedWords(folded: readonly ListedMove[]): string {
    const kinds = folded.flatMap(({ routine }) => routine ?? []);
    return listed(
      [...new Set(kinds)].map((kind) => FOLDED[kind]({ count: kinds.filter((one) => one === kind).length })),
    );
  }

  let box = $state<HTMLElement>();
  let height = $state(0);

  $effect.pre(() => {
    void [current, lines, height];
    const hasFocus = untrack(() => box?.contains(document.activeElement)) === true;
    void tick().then(() => reveal(hasFocus));
  });

  /** Only the list scrolls, so the page stays where it is. */
  function reveal(hasFocus: boolean): void {
    const row = box?.querySelector<HTMLElement>('[aria-current]');
    if (!box || !row) return;
    if (hasFocus) row.focus({ preventScroll: true });
    const top = row.getBoundingClientRect().top - box.getBoundingClientRect().top;
    const room = box.clientHeight - row.offsetHeight;
    if (top < 0 || top > room * 0.85) box.scrollTop += top - room * 0.4;
  }

  function press(event: KeyboardEvent): void {
    const by = { ArrowUp: -1, ArrowDown: 1 }[pressedKey(event)];
    const line = by === undefined ? undefined : lines[current + by];
    if (line === undefined) return;
    event.preventDefault();
    head.go(seqOfLine(line));
  }
</script>

{#snippet shown(move: ListedMove)}
  {const { index, line, round, opensRound } = $derived(move)}
  {const result = $derived(round && opensRound ? (resultOf?.(round) ?? null) : null)}
  <MoveButton {position} {move} isCurrent={index === current} veiled={led} {result} onkeydown={press} />
  {#each line.dropped ?? [] as one (one)}
    <p class="note breaks"><s>{analysis.played.words(one, as, cast)}</s> <i>{m.move_dropped()}</i></p>
  {/each}
  {#each attemptsAt(index) as { seat, rule }, n (n)}
    <p class="note warn breaks">{m.move_blocked({ who: cast.label(seat), name: ruleWords(rule) })}</p>
  {/each}
  {#each branchesAt(index) as branch (branch.game)}
    <button class="bare-button branch" onclick={() => analysis.show(branch.game, seqOfLine(branch.move))}>
      <Icon name="fork" />
      <span class="breaks"><b>{analysis.nameOf(branch.game, cast)}</b> {branch.game.result(cast)}</span>
    </button>
  {/each}
{/snippet}

<div class="box" bind:this={box} bind:clientHeight={height}>
  {#if from > 0}
    <button class="button plain" onclick={() => (from = Math.max(0, from - WHOLE))}>{m.move_earlier()}</button>
  {/if}
  <ol aria-label={m.move_list()} style:--digits={String(lines.length).length}>
    {#each groups as { round, runs } (runs[0]?.moves[0]?.line)}
      <li
        class={{ side: (runs[0]?.index ?? 0) >= firstOwn, round }}
        style:--officer={round && `var(--army-${cast.army(round.officer)}, var(--ink-2))`}
      >
        {#if round !== null}
          <p class={['number', { now: isSameRound(round, moves[current]?.round ?? null) }]}>
            <span aria-hidden="true">#{round.n}</span><span class="hidden">{m.move_round({ n: round.n })}</span>
          </p>
        {/if}
        <div class="rows">
          {#each runs as run (run.index)}
            {#if run.folds && (current < run.index || current >= run.index + run.moves.length)}
              <button class="bare-button fold" tabindex="-1" onclick={() => head.go(position.seqOf(run.index))}>
                {foldedWords(run.moves)}<Icon name="down" />
              </button>
            {:else}
              {#each run.moves as move (move.line)}{@render shown(move)}{/each}
            {/if}
          {/each}
        </div>
      </li>
    {/each}
  </ol>
  {#if to < end}<button class="button plain" onclick={() => (to += WHOLE)}>{m.move_later()}</button>{/if}
</div>

<style>
  .box {
    --move-height: 1.625rem;
    --move-size: var(--text-2);
    position: relative;
    height: 100%;
    overflow-y: auto;
  }
  .box > button {
    width: 100%;
  }
  ol {
    padding: var(--s-1) var(--s-1) var(--s-1) calc(max(2, var(--digits)) * 0.5rem + var(--s-2));
  }
  li {
    position: relative;
    display: flex;
  }
  li + li {
    margin-top: var(--s-1);
  }
  /* Each stretch of a round is a card of its own, in its officer's colour, so that no move seems to fall under another round. */
  .round {
    border-radius: var(--r-control);
    box-shadow: inset 0 0 0 1px var(--officer);
  }
  .side {
    background: var(--paper);
    box-shadow: none;
    outline: 1px dashed var(--officer, var(--line));
    outline-offset: -1px;
  }
  /* The round of the current move has its number filled. */
  .number {
    flex: none;
    min-width: 2.125rem;
    padding-inline: 2px;
    border-radius: var(--r-control) 0 0 var(--r-control);
    color: var(--officer);
    font: 700 var(--text-1) / var(--move-height) var(--font-body);
    text-align: center;
  }
  .number > :first-child {
    display: block;
  }
  @media screen {
    .number > :first-child {
      position: sticky;
      top: 0;
    }
  }
  .now {
    background: var(--officer);
    color: var(--on-army);
  }
  .rows {
    flex: 1;
    min-width: 0;
  }
  .fold,
  .branch {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    width: 100%;
    min-height: var(--move-height);
    padding: 2px 0.375rem;
    border-radius: var(--r-control);
    outline-offset: -2px;
    text-align: left;
  }
  .fold {
    color: var(--ink-2);
    font: var(--text-1) / 1.2 var(--font-body);
  }
  .fold :global(.icon) {
    width: 0.9em;
    height: 0.9em;
  }
  .branch {
    margin-block: 2px;
    border: 1px dashed var(--line);
    color: var(--ink);
    font: var(--move-size) / 1.2 var(--font-body);
  }
  :is(.fold, .branch):hover {
    background: var(--sunk);
  }
  .note {
    margin: 2px var(--s-1);
    font: var(--text-1) / 1.2 var(--font-body);
  }
  .warn {
    color: var(--violation);
  }
  i {
    color: var(--ink-2);
  }
  /* Isolate the list from the rest of the replay, which is repainted in every frame of a drag. */
  @media screen {
    .box {
      contain: strict;
      will-change: transform;
    }
  }
  @media (pointer: coarse) {
    .box {
      --move-height: 1.875rem;
    }
  }
</style>
