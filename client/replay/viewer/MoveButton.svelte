<script lang="ts">
  import { letterSentBy } from '#shared/engine/game/events.ts';
  import { m } from '#messages';
  import { labelInName } from '../../ui/words/label-in-name.ts';
  import Badge from '../../ui/parts/Badge.svelte';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { ListedMove } from './move-groups.ts';
  import { moverIn, seqOfLine } from './moves.ts';
  import type { ReplayPosition } from './position.svelte.ts';
  import type { RoundResult } from './replay-part.ts';

  /** One move of the list. A letter of a round has short words, unless it is a mistake. */
  interface Props {
    position: ReplayPosition;
    move: ListedMove;
    isCurrent: boolean;
    /** Nothing after the playhead is shown. */
    veiled: boolean;
    /** How the round ended, if this move opens one. */
    result: RoundResult | null;
    onkeydown: (event: KeyboardEvent) => void;
  }
  let { position, move, isCurrent, veiled, result, onkeydown }: Props = $props();

  const cast = useCast();
  const { game, head, as, track } = $derived(position);
  const { index, line, letter, round } = $derived(move);
  const [event] = $derived(line.events);

  const sentence = $derived.by(() => {
    if (line.first === 0) return m.move_start();
    return event === undefined ? cast.sentence(line.stops[0]?.words(cast) ?? '') : game.words(line, as, cast);
  });

  /** The letter that the move sends. To one seat, its arrival is all there is to see of that move. */
  const sent = $derived(event?.type === 'delivered' && track.log !== null ? letter : event && letterSentBy(event));
  const seat = $derived(sent?.from ?? moverIn(line));
  const brief = $derived.by(() => {
    const does = sent && round && !line.fault && game.part.rounds?.brief(sent);
    return does ? cast.sentence(m.move_by({ who: game.castAt(line, as, cast).label(sent.from), does })) : null;
  });
  /** Icons for what the move decided, or that it broke a rule. The caption explains them. */
  const signs = $derived(line.stops.filter(({ icon, seq }) => icon !== undefined && (!veiled || seq <= head.seq)));
  const blameWords = $derived(game.account?.failure?.kind === 'split' ? m.move_blamed : m.move_misled);
  const isBlamed = $derived(
    !veiled && track.log === null && game.causes.some(({ seq }) => seq >= line.first && seq <= line.last),
  );
</script>

<button
  class={['move bare-button', { wrong: line.fault, red: event?.type === 'captured' }]}
  aria-current={isCurrent ? 'step' : undefined}
  tabindex={isCurrent ? 0 : -1}
  onclick={() => head.go(seqOfLine(line))}
  {onkeydown}
>
  <span class="seq" aria-hidden="true">{index || ''}</span>
  {#if seat !== null}<Badge {seat} size="1.25rem" />{/if}
  <span class="words breaks">
    {#if brief === null}
      {sentence}{#if isBlamed}<b class="warn">{blameWords()}</b>{/if}
    {:else}
      <span aria-hidden="true">{brief}</span><span class="hidden">{labelInName([brief], sentence)}</span>
    {/if}
    {#if line.replaces}<i>{m.move_changed()}</i>{/if}
  </span>
  {#each signs as { icon = 'warn', words }, n (n)}
    <span class={['sign', icon]}>
      {#if icon === 'diamond'}
        <svg class="icon" aria-hidden="true"><use href="#lozenge" /></svg>
      {:else}
        <Icon name={icon} />
      {/if}
      {#if event !== undefined}<span class="hidden">{cast.sentence(words(cast))}</span>{/if}
    </span>
  {/each}
  {#if result !== null}<span class={['outcome', result.look]}>{result.words}</span>{/if}
</button>

<style>
  .move {
    display: flex;
    align-items: center;
    gap: var(--s-1);
    width: 100%;
    min-height: var(--move-height);
    padding: 2px 0.375rem;
    border-radius: var(--r-control);
    outline-offset: -2px;
    color: var(--ink);
    font: var(--move-size) / 1.2 var(--font-body);
    text-align: left;
  }
  /* The number stands in the list's margin, left of the round's. */
  .seq {
    position: absolute;
    right: calc(100% + var(--s-1));
    color: var(--ink-3);
    font-size: var(--text-1);
    font-variant-numeric: tabular-nums;
  }
  .words {
    flex: 1 1 auto;
  }
  .move:hover {
    background: var(--sunk);
  }
  .wrong {
    background: var(--violation-soft);
  }
  .move[aria-current] {
    box-shadow: inset 0 0 0 2px var(--action);
  }
  .move[aria-current]:not(.wrong) {
    background: var(--sunk);
  }
  .red .words {
    color: var(--captured);
  }
  b {
    display: block;
  }
  i {
    color: var(--ink-2);
  }
  .sign :global(.icon) {
    display: block;
    width: 1.125rem;
    height: 1.125rem;
  }
  .warn {
    color: var(--violation);
  }
  .eye {
    color: var(--known);
  }
  .outcome {
    flex: none;
    max-width: 55%;
    padding: 1px var(--s-1);
    border-radius: var(--r-paper);
    box-shadow: inset 0 0 0 1px var(--line);
    color: var(--ink-2);
    font-size: var(--text-1);
    overflow-wrap: anywhere;
  }
  /* The arrow says that the result came later than this move. */
  .outcome::before {
    content: '→ ';
  }
  @supports (content: '' / '') {
    .outcome::before {
      content: '→ ' / '';
    }
  }
  .chosen,
  .conflict {
    box-shadow: none;
    font-weight: 700;
  }
  .chosen {
    background: var(--chosen);
    color: #241d14;
  }
  .conflict {
    background: var(--violation);
    color: var(--raised);
  }
  @media (forced-colors: active) {
    .move[aria-current] {
      border: 2px solid;
    }
  }
</style>
