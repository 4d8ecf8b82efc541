<script lang="ts">
  import type { Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { replayTargetIn, searchWith } from './address.ts';
  import type { PictureMode } from '#shared/wire/debrief.ts';
  import { GameAnalysis } from './analysis.svelte.ts';
  import LinePicker from './LinePicker.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import { runShortcut, shortcutOf } from './keys.ts';
  import Player from './Player.svelte';
  import { ReplayPosition } from './position.svelte.ts';
  import Picture, { SIDE_BY_SIDE_QUERY } from './Picture.svelte';
  import PicturePicker from './PicturePicker.svelte';
  import ResultLine from './ResultLine.svelte';
  import { useCast, provideCast } from '../../ui/parts/cast.ts';

  interface Props {
    /** The line that is shown at first, and all of its game's side lines. */
    first: ReplayedGame;
    lines: readonly ReplayedGame[];
    search: string;
    /** The link that leaves the embed. It receives the query string of the moment on screen. */
    exit: Snippet<[string]>;
  }
  let { first, lines, search, exit }: Props = $props();

  function start() {
    const analysis = new GameAnalysis(first.side?.played ?? first);
    const { seq, as } = replayTargetIn(search, first.session);
    analysis.restore(lines, first);
    analysis.head.go(new URLSearchParams(search).has('at') ? seq : first.opening(as));
    analysis.hidesFuture = new URLSearchParams(search).has('hide');
    return { analysis, as };
  }
  const { analysis, as } = start();
  const { game, head, isEmptyBoard, hidesFuture } = $derived(analysis);
  const line = $derived(lines.indexOf(game) + 1);

  provideCast(() => game.setting);
  const cast = useCast();
  const position = new ReplayPosition(() => ({ game, as, cast }));
  const roomy = new MediaQuery(SIDE_BY_SIDE_QUERY);
  let shown = $state<PictureMode>('board');

  /** Takes a key press from the page or the dialog that shows the game. */
  export function press(event: KeyboardEvent): void {
    const shortcut = shortcutOf(event, true);
    if (shortcut === null) return;
    event.preventDefault();
    runShortcut(shortcut, position);
  }
</script>

<div class="result row-2">
  <ResultLine {position} withheld={hidesFuture && position.move < position.moves} {isEmptyBoard} />
  <p class="row-2">
    <LinePicker {analysis} />{@render exit(searchWith(search, { seq: head.seq, as, line, hidesFuture }))}
  </p>
</div>
<div class="game">
  <Player {game} {as} led={hidesFuture}>
    {#snippet picture()}<Picture {position} {shown} veiled={hidesFuture} />{/snippet}
    {#if as === 'all'}<PicturePicker bind:shown roomy={roomy.current} />{/if}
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
</style>
