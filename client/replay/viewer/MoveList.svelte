<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { BlockedMove } from '../../../shared/class/marks/blocked-moves.ts';
  import { pressedKey } from '../../platform/browser/keyboard.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { ruleWords } from '../../ui/words/by-id.ts';
  import type { GameAnalysis } from './analysis.svelte.ts';
  import { lineIndexAt, moverIn, seqOfLine, type MoveLine } from './moves.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import type { TourStop } from './replay-part.ts';

  /** The moves of the game on screen, which follow the playhead. Every other line is listed where it branches off. */
  interface Props {
    position: ReplayPosition;
    analysis: GameAnalysis;
    blocked: readonly BlockedMove[];
    /** The list ends at the playhead. */
    led: boolean;
  }
  let { position, analysis, blocked, led }: Props = $props();

  /** A list of more than `WHOLE` lines shows only those near the playhead, and grows on request. */
  const [WHOLE, NEAR] = [160, 20];

  const cast = useCast();
  const { game, head, as, lines } = $derived(position);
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
  const branches = $derived(led || as !== 'all' ? [] : analysis.branches);
  const attempts = $derived(blocked.filter(({ seq, seat }) => seq <= shared && (as === 'all' || as === seat)));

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
    const [top, room] = [row.offsetTop - box.scrollTop, box.clientHeight - row.offsetHeight];
    if (top < 0 || top > room * 0.85) box.scrollTop += top - room * 0.4;
  }

  function press(event: KeyboardEvent): void {
    const by = { ArrowUp: -1, ArrowDown: 1 }[pressedKey(event)];
    const line = by === undefined ? undefined : lines[current + by];
    if (line === undefined) return;
    event.preventDefault();
    head.go(seqOfLine(line));
  }

  /** Icons for what a move decided, or that it broke a rule. The caption explains them. */
  const signsOf = ({ stops }: MoveLine): readonly TourStop[] =>
    stops.filter(({ icon, seq }) => icon !== undefined && (!led || seq <= head.seq));
</script>

<div class="box" bind:this={box} bind:clientHeight={height}>
  {#if from > 0}
    <button class="button plain" onclick={() => (from = Math.max(0, from - WHOLE))}>{m.move_earlier()}</button>
  {/if}
  <ol aria-label={m.move_list()}>
    {#each lines.slice(from, Math.min(to, end)) as line, i (line)}
      {@const {
        first,
        events: [event],
        stops,
        replaces,
        dropped = [],
      } = line}
      {@const seat = moverIn(line)}
      {@const isCurrent = from + i === current}
      <li class:side={first > shared}>
        <button
          class={['bare-button', { wrong: line.fault, red: event?.type === 'captured' }]}
          aria-current={isCurrent ? 'step' : undefined}
          tabindex={isCurrent ? 0 : -1}
          onclick={() => head.go(seqOfLine(line))}
          onkeydown={press}
        >
          <span class="seq" aria-hidden="true">{from + i || ''}</span>
          <span class="who">
            {#if seat !== null}<Badge {seat} />{/if}
          </span>
          <span class="move breaks">
            {#if first === 0}{m.move_start()}
            {:else if event !== undefined}{game.words(line, as, cast)}
            {:else}{cast.sentence(stops[0]?.words(cast) ?? '')}{/if}
            {#if replaces}<i>{m.move_changed()}</i>{/if}
          </span>
          <span class="signs">
            {#each signsOf(line) as { icon = 'warn', words }, n (n)}
              <span class={icon}>
                {#if icon === 'diamond'}<svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
                {:else}<Icon name={icon} />{/if}
                {#if event !== undefined}<span class="hidden">{cast.sentence(words(cast))}</span>{/if}
              </span>
            {/each}
          </span>
        </button>
        {#each dropped as one (one)}
          <p class="breaks"><s>{analysis.played.words(one, as, cast)}</s> <i>{m.move_dropped()}</i></p>
        {/each}
        {#each attempts.filter(({ seq }) => lineIndexAt(lines, seq) === from + i) as { seat: by, rule }, n (n)}
          <p class="warn breaks">
            {m.move_blocked({ who: cast.label(by), name: ruleWords(rule) })}
          </p>
        {/each}
        {#each branches.filter(({ after }) => lineIndexAt(lines, after) === from + i) as branch (branch.game)}
          <button class="bare-button branch" onclick={() => analysis.show(branch.game, seqOfLine(branch.move))}>
            <span class="who"><Icon name="fork" /></span>
            <span class="breaks"><b>{analysis.nameOf(branch.game, cast)}</b> {branch.game.result(cast)}</span>
          </button>
        {/each}
      </li>
    {/each}
  </ol>
  {#if to < end}<button class="button plain" onclick={() => (to += WHOLE)}>{m.move_later()}</button>{/if}
</div>

<style>
  .box {
    position: relative;
    height: 100%;
    overflow-y: auto;
  }
  button {
    width: 100%;
  }
  li button {
    display: grid;
    grid-template-columns: minmax(1.5rem, auto) 1.25rem minmax(0, 1fr) auto;
    gap: 0.4rem;
    align-content: center;
    padding: var(--s-1) var(--s-2) var(--s-1) 0;
    border-left: 4px solid transparent;
    outline-offset: -2px;
    color: var(--ink);
    font: var(--text-2) / 1.25rem var(--font-body);
    text-align: left;
  }
  li button:hover {
    background: var(--paper);
  }
  .side {
    margin-left: var(--s-3);
    border-left: 2px dashed var(--line);
  }
  li p {
    margin: 2px var(--s-2) 2px 3.75rem;
    font: var(--text-1) / 1.25rem var(--font-body);
  }
  li .branch {
    grid-template-columns: 1.25rem minmax(0, 1fr);
    width: calc(100% - 2.25rem);
    margin: 2px 0 2px 1.75rem;
    padding-left: 0.35rem;
    border: 1px dashed var(--line);
    border-radius: var(--r-control);
  }
  li button[aria-current] {
    border-left-color: var(--action);
    background: var(--sunk);
    font-weight: 600;
  }
  .seq {
    color: var(--ink-3);
    font-variant-numeric: tabular-nums;
    text-align: right;
  }
  .signs {
    display: flex;
  }
  li :global(:is(.badge, .icon)) {
    display: block;
    width: 1.25rem;
    height: 1.25rem;
  }
  .red .move {
    color: var(--captured);
  }
  .wrong {
    background: var(--violation-soft);
  }
  .warn {
    color: var(--violation);
  }
  .eye {
    color: var(--known);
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
    li button {
      min-height: var(--touch);
    }
  }
</style>
