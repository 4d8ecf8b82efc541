<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { placeIn, searchWith } from '../../replay/viewer/address.ts';
  import { Analysis } from '../../replay/viewer/analysis.svelte.ts';
  import LinePicker from '../../replay/viewer/LinePicker.svelte';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import { runShortcut, shortcutOf } from '../../replay/viewer/keys.ts';
  import { stampsOf } from '../../replay/viewer/open-session.ts';
  import Player from '../../replay/viewer/Player.svelte';
  import { Playhead } from '../../replay/viewer/playhead.svelte.ts';
  import { Position } from '../../replay/viewer/position.svelte.ts';
  import PositionBoard from '../../replay/viewer/PositionBoard.svelte';
  import ResultLine from '../../replay/viewer/ResultLine.svelte';
  import MomentDiagram from '../../ui/diagram/MomentDiagram.svelte';
  import ScrollingDiagram from '../../ui/diagram/ScrollingDiagram.svelte';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';

  interface Props {
    /** The line that is shown at first, and all of its game's side lines. */
    first: ReplayedGame;
    lines: readonly ReplayedGame[];
    /** Says at which moment to start. */
    search: string;
    /** Is given the query of the moment on screen. */
    exit: Snippet<[string]>;
  }
  let { first, lines, search, exit }: Props = $props();

  function start() {
    const played = first.side?.played ?? first;
    const analysis = new Analysis(played, new Playhead(stampsOf(played.session)));
    const { seq, as } = placeIn(search, first.session);
    analysis.restore(lines, first);
    analysis.head.go(new URLSearchParams(search).has('at') ? seq : first.opening(as));
    analysis.hidesFuture = new URLSearchParams(search).has('hide');
    return { analysis, as };
  }
  const { analysis, as } = start();
  const { game, head, isEmptyBoard, hidesFuture } = $derived(analysis);
  const { session } = $derived(game);
  const line = $derived(lines.indexOf(game) + 1);

  provideCast(() => game.setting);
  const cast = castHere();
  const position = new Position(() => ({ game, head, as, cast }));
  const wide = new MediaQuery('(min-width: 720px) and (min-height: 501px)');

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, true);
    if (shortcut === null) return;
    event.preventDefault();
    runShortcut(shortcut, position);
  }
</script>

<svelte:window onkeydown={press} />

<div class="result row-2">
  <ResultLine {position} withheld={hidesFuture && position.move < position.moves} {isEmptyBoard} />
  <p class="row-2">
    <LinePicker {analysis} />{@render exit(searchWith(search, { seq: head.seq, as, line, hidesFuture }))}
  </p>
</div>
<div class="game">
  <Player {game} {head} {as} led={hidesFuture}>
    {#snippet picture()}
      <div class="pictures">
        <div class="board"><PositionBoard {position} /></div>
        {#if wide.current && as === 'all' && session.kind === 'record'}
          <div class="diagram" class:moment={hidesFuture}>
            {#if hidesFuture}<MomentDiagram
                index={session.index}
                seq={head.seq}
                moment={head.moment}
              />{:else}{#key session}<ScrollingDiagram
                  index={session.index}
                  seq={head.seq}
                  moment={head.moment}
                  onpick={(seq: number) => head.go(seq)}
                />{/key}{/if}
          </div>
        {/if}
      </div>
    {/snippet}
  </Player>
</div>

<style>
  .result > :global(div) {
    flex-basis: 20rem;
  }
  p {
    max-width: 100%;
    font-size: var(--text-1);
    white-space: nowrap;
  }
  .result {
    flex-wrap: wrap;
    padding: var(--s-1) var(--s-3);
    border-bottom: 1px solid var(--edge);
  }
  .game {
    flex: 1;
    min-height: 0;
  }
  .pictures {
    display: flex;
    height: 100%;
  }
  .board {
    position: relative;
    flex: 1;
    min-width: 0;
  }
  .moment {
    display: flex;
  }
  .diagram {
    flex: 1;
    min-width: 0;
  }
</style>
