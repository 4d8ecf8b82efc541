<script lang="ts">
  import type { Snippet } from 'svelte';
  import { countUpTo, valueAt } from '../../shared/replay/value-timeline.ts';
  import { m } from '../i18n/generated/messages.js';
  import { castHere } from '../parts/cast.ts';
  import { formatGameTime } from '../words/events.ts';
  import Controls from './Controls.svelte';
  import type { ReplayedGame } from './game.svelte.ts';
  import WithProtocol from '../parts/WithProtocol.svelte';
  import GameBoard from './GameBoard.svelte';
  import { lettersOnRoads } from './letters-on-roads.ts';
  import type { Playhead } from './playhead.svelte.ts';
  import SeatTable from './SeatTable.svelte';
  import type { Viewpoint } from './track.ts';

  /** Shows one moment of a finished game on the board, with a caption and controls. It fills its container. */
  interface Props {
    game: ReplayedGame;
    head: Playhead;
    as?: Viewpoint;
    /** Somebody else leads, so nothing hints at what is to come. */
    led?: boolean;
    /** False on a screen that is only watched. */
    controls?: boolean;
    /** Above the board. */
    bar?: Snippet | undefined;
    /** Shown in place of the board. */
    picture?: Snippet | undefined;
  }
  let { game, head, as = 'all', led = false, controls = true, bar, picture }: Props = $props();

  const cast = castHere();

  const track = $derived(game.track(as));
  const stops = $derived(game.stops(as));
  const halts = $derived([...new Set(stops.map(({ seq }) => seq))]);
  const index = $derived(game.session.kind === 'record' ? game.session.index : null);
  const standings = $derived(index && game.part.standings(index));

  /** The track's last event so far. A player doesn't know of the others. */
  const seq = $derived(track.seqs[countUpTo(track.seqs, head.seq) - 1] ?? 0);
  const last = $derived(track.seqs.at(-1) ?? 0);
  /** The caption stays on the last turning point while the game runs on to the next, and when the whole game is over. */
  const lingers = $derived((head.playing && !head.byEvent) || (seq === last && track.log === null));
  const told = $derived(lingers ? (halts[countUpTo(halts, seq) - 1] ?? seq) : seq);
  const here = $derived(stops.filter((stop) => stop.seq === told));
  const caption = $derived.by(() => {
    if (here.length > 0) return here.map((stop) => cast.sentence(stop.words(cast))).join(' ');
    return told === 0 ? m.replay_before() : cast.sentence(track.words(told, cast));
  });
  const reason = $derived(here.length === 1 ? (here[0]?.reason?.(cast) ?? null) : null);

  const battle = $derived(seq === last ? (game.story(cast)?.battle ?? null) : null);
  const since = $derived(halts[countUpTo(halts, seq - 1) - 1] ?? 0);
  const down = $derived(index === null ? [] : valueAt(index.down, seq));

  $effect(() => () => head.pause());
</script>

<div class="player" role="group" aria-label={m.replay_stage()}>
  {#if bar}<div class="bar screen-only">{@render bar()}</div>{/if}
  <div class="picture">
    {#if picture}{@render picture()}
    {:else if track.log !== null}
      {#key track.log}<WithProtocol of={game.setting}><SeatTable log={track.log} {seq} /></WithProtocol>{/key}
    {:else if index !== null}
      <GameBoard
        setting={game.setting}
        standing={(seat) => standings?.(seat, seq) ?? null}
        letters={battle === null ? lettersOnRoads(index, seq, head.moment, since) : []}
        {down}
        {battle}
      />
    {/if}
  </div>
  <div class="helm">
    <div class="caption">
      <p class="where">
        <span>
          {#if here.length > 0 && !led}{m.tour_of({ at: halts.indexOf(told) + 1, count: halts.length })}{/if}
        </span>
        <span>{m.replay_at({ at: seq, of: last })}</span>
        <span>{formatGameTime(head.moment)}</span>
      </p>
      <div aria-live={head.playing || head.dragged || led ? 'off' : 'polite'}>
        <p class="words breaks">{caption}</p>
        {#if reason !== null}<p class="reason breaks">{reason}</p>{/if}
      </div>
    </div>
    {#if controls}<Controls {head} {track} {halts} {caption} marks={led ? [] : stops} />{/if}
  </div>
</div>

<style>
  .player {
    display: grid;
    grid-template: 'bar' auto 'picture' minmax(0, 1fr) 'helm' auto / minmax(0, 1fr);
    height: 100%;
    background: var(--raised);
  }
  .bar {
    display: flex;
    grid-area: bar;
    align-items: center;
    gap: var(--s-2);
    padding: 2px var(--s-2);
    border-bottom: 1px solid var(--edge);
  }
  .picture {
    position: relative;
    grid-area: picture;
    overflow: auto;
  }
  /* It stays in view below a picture that is taller than the screen. */
  .helm {
    position: sticky;
    bottom: var(--foot, 0);
    display: grid;
    grid-area: helm;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    border-top: 1px solid var(--edge);
    background: var(--raised);
  }
  /* Most captions fit this height, so the board seldom changes its size. */
  .caption {
    min-height: 8.2em;
    padding: 0.3em 0.8em 0;
    font-size: var(--caption, var(--text-2));
  }
  .where {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.8em;
    color: var(--ink-2);
    white-space: nowrap;
  }
  .where > :first-child {
    flex: 1;
  }
  .words {
    font-size: 1em;
    font-weight: 700;
    line-height: 1.25;
  }
  .where,
  .reason {
    font-size: 0.87em;
    line-height: 1.3;
  }
  /* On a phone held sideways, the caption goes beside the board. */
  @media (max-height: 500px) and (min-width: 38rem) {
    .player {
      grid-template: 'picture bar' auto 'picture helm' minmax(0, 1fr) / minmax(0, 1fr) 19rem;
    }
    .helm {
      border-top: 0;
    }
  }
  @media print {
    .player {
      grid-template-rows: auto 24rem auto;
    }
    .helm {
      position: static;
    }
  }
</style>
