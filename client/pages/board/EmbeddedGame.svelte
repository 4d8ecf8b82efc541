<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { placeIn, searchWith } from '../../replay/viewer/address.ts';
  import type { ReplayedGame } from '../../replay/viewer/game.svelte.ts';
  import { runShortcut, shortcutOf } from '../../replay/viewer/keys.ts';
  import { stampsOf } from '../../replay/viewer/open-session.ts';
  import Player from '../../replay/viewer/Player.svelte';
  import { Playhead } from '../../replay/viewer/playhead.svelte.ts';
  import { Position } from '../../replay/viewer/position.svelte.ts';
  import PositionBoard from '../../replay/viewer/PositionBoard.svelte';
  import ResultLine from '../../replay/viewer/ResultLine.svelte';
  import MomentDiagram from '../../ui/diagram/MomentDiagram.svelte';
  import { castHere, provideCast } from '../../ui/parts/cast.ts';

  /** `search` says where to start. `exit` is given the query of the moment on screen. */
  let { game, search, exit }: { game: ReplayedGame; search: string; exit: Snippet<[string]> } = $props();

  const { session } = $derived(game);
  const isEmptyBoard = $derived(stampsOf((game.side?.played ?? game).session).length === 0);

  function start() {
    const [query, head] = [new URLSearchParams(search), new Playhead(stampsOf(session))];
    const { seq, as } = placeIn(search, session);
    head.go(query.has('at') ? seq : game.opening(as));
    return { head, as, line: Number(query.get('line')) };
  }
  const { head, as, line } = start();

  provideCast(() => game.setting);
  const cast = castHere();
  const position = new Position(() => ({ game, head, as, cast }));
  const wide = new MediaQuery('(min-width: 900px) and (min-height: 501px)');

  function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event);
    if (shortcut === null) return;
    event.preventDefault();
    runShortcut(shortcut, position);
  }
</script>

<svelte:window onkeydown={press} />

<div class="result row-2">
  <ResultLine {position} withheld={false} {isEmptyBoard} />
  {@render exit(searchWith(search, { seq: head.seq, as, line }))}
</div>
<div class="game">
  <Player {game} {head} {as}>
    {#snippet picture()}
      <div class="pictures">
        <div class="board"><PositionBoard {position} /></div>
        {#if wide.current && as === 'all' && session.kind === 'record'}
          <div class="diagram"><MomentDiagram index={session.index} seq={head.seq} moment={head.moment} /></div>
        {/if}
      </div>
    {/snippet}
  </Player>
</div>

<style>
  .result {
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
    flex: 2;
    min-width: 0;
  }
  .diagram {
    display: flex;
    flex: 3;
    min-width: 0;
  }
</style>
