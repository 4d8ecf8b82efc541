<script lang="ts">
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import type { Point } from '../../ui/board/hill.ts';
  import { useCast } from '../../ui/parts/cast.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import Envelope from './Envelope.svelte';
  import { messengerWords, type MessengerInFlight } from './messenger.ts';
  import { placeMessengers, redCampOf, roadThrough, strideOf, type Road } from './roads.ts';
  import Trail from './Trail.svelte';

  /**
   * The letters in the valley. Each runs out from its sender, walks slowly across a button that stands still, and then
   * runs on to its addressee or is dragged off to the red camp.
   */
  interface Props {
    far: readonly Seat[];
    near: readonly Seat[];
    down: readonly Seat[];
    messengers: readonly MessengerInFlight[];
    /** The letters' faces can be read. */
    isOpen: boolean;
    /** What became of a messenger that has gone. */
    wasCaptured: (key: string) => boolean;
    /** The selected messenger. Null if a tap acts at once, so that none is ever selected. */
    picked: string | null | undefined;
    onpick: (messenger: MessengerInFlight, event: MouseEvent) => void;
  }
  let { far, near, down, messengers, isOpen, wasCaptured, picked, onpick }: Props = $props();

  interface Figure {
    readonly messenger: MessengerInFlight;
    readonly spot: Point;
    readonly road: Road;
    /** Where it came from: its sender's gate, or the letter that it is a copy of. */
    readonly origin: Point;
    /** Set once it has gone, with the time until which that is shown, on the clock of `performance.now()`. */
    readonly end?: { readonly isCaptured: boolean; readonly until: number };
  }

  /** A letter's size, and how much larger its spot is, in pixels. It walks that far. */
  const LETTERS = {
    sealed: { width: 60, height: 42 },
    named: { width: 72, height: 52 },
    large: { width: 84, height: 56 },
    open: { width: 100, height: 54 },
  };
  const SLACK = { tight: { width: 6, height: 20 }, roomy: { width: 44, height: 40 } };
  /** The smallest valley that has room for names on sealed letters, and the smallest for large ones with longer walks. */
  const NAMED = { width: 350, height: 280 };
  const ROOMY = { width: 800, height: 400 };
  /** For how long a delivery and a capture are shown, in milliseconds. */
  const END_MS = { delivery: 700, capture: 2400 };

  const cast = useCast();

  let width = $state(0);
  let height = $state(0);
  let before = { shape: '', figures: [] as readonly Figure[] };

  const layout = $derived({ far, near, cleared: true, width: width || 390, height: height || 240 });
  const isRoomy = $derived(width >= ROOMY.width && height >= ROOMY.height);
  const isNamed = $derived(width >= NAMED.width && height >= NAMED.height);
  const slack = $derived(isRoomy ? SLACK.roomy : SLACK.tight);
  const letter = $derived(LETTERS[isOpen ? 'open' : isRoomy ? 'large' : isNamed ? 'named' : 'sealed']);
  const room = $derived({ width: letter.width + slack.width, height: letter.height + slack.height });

  const { scale, figures } = $derived.by(() => {
    const shape = `${width} ${height}`;
    const earlier = shape === before.shape ? before.figures.filter(isShown) : [];
    const kept = new Map(earlier.map(({ messenger, spot }) => [messenger.key, spot]));
    const { scale, spots } = placeMessengers(layout, room, messengers, kept);
    const walking = messengers.flatMap((messenger): Figure[] => {
      const spot = spots.get(messenger.key);
      if (spot === undefined) return [];
      const road = roadThrough(layout, messenger, spot);
      const own = earlier.find((one) => one.messenger.key === messenger.key);
      const original = earlier.find((one) => one.messenger.letter === messenger.letter);
      return [{ messenger, spot, road, origin: own?.origin ?? original?.spot ?? road.from }];
    });
    // Figures keep their order, because moving an element would start its animations again.
    const byKey = new Map([...earlier, ...walking].map((figure) => [figure.messenger.key, figure]));
    before = { shape, figures: [...byKey].map(([key, figure]) => (spots.has(key) ? figure : withEnd(figure))) };
    return { scale, figures: before.figures };
  });

  function isShown({ end }: Figure): boolean {
    return end === undefined || performance.now() < end.until;
  }

  function withEnd(figure: Figure): Figure {
    if (figure.end !== undefined) return figure;
    const isCaptured = wasCaptured(figure.messenger.key);
    return { ...figure, end: { isCaptured, until: performance.now() + END_MS[isCaptured ? 'capture' : 'delivery'] } };
  }

  const colourOf = ({ from }: MessengerInFlight): string =>
    `var(--army-${cast.army(from)}-on-valley, var(--on-valley-2))`;

  /** A figure's place and colour, and the offsets from there between which its animations run. */
  function styleOf({ messenger, spot, road, origin, end }: Figure): string {
    // A letter for a raided camp is captured at that camp.
    const goal = end?.isCaptured && !down.includes(messenger.to) ? redCampOf(layout) : road.to;
    const offset = ({ x, y }: Point): string => `${(x - spot.x) / scale}px, ${(y - spot.y) / scale}px`;
    const stride = strideOf(road, slack, messenger.progress);
    return `left: ${spot.x}px; top: ${spot.y}px; --sender: ${colourOf(messenger)};
      --start: ${offset(origin)}; --goal: ${offset(goal)}; --stride: ${Math.round(stride.x)}px, ${Math.round(stride.y)}px`;
  }

  function label(messenger: MessengerInFlight): string {
    const state = messenger.held ? m.red_held() : messenger.slowed && m.red_slowed();
    return [messengerWords(messenger, cast), state].filter(Boolean).join(m.list_comma());
  }
</script>

<div
  class="messengers no-outline"
  role="group"
  aria-label={m.red_letters()}
  tabindex="-1"
  style:--scale={scale}
  style:--room-width="{room.width}px"
  style:--room-height="{room.height}px"
  style:--slack="{slack.height / 2}px {slack.width / 2}px"
  style:--delivery="{END_MS.delivery}ms"
  style:--capture="{END_MS.capture}ms"
  bind:clientWidth={width}
  bind:clientHeight={height}
>
  <svg {width} {height} aria-hidden="true">
    {#each figures as { messenger, road, end } (messenger.key)}
      <g class={end && (end.isCaptured ? 'captured' : 'delivered')} style:--colour={colourOf(messenger)}>
        <Trail {road} progress={end?.isCaptured === false ? 1 : messenger.progress} isStopped={messenger.held} />
      </g>
    {/each}
  </svg>
  {#each figures.filter(({ end }) => end) as figure (figure.messenger.key)}
    <div class={['spot', figure.end?.isCaptured ? 'captured' : 'delivered']} style={styleOf(figure)} aria-hidden="true">
      {#if figure.end?.isCaptured}<Icon name="close" />{/if}
      <span class="letter"><Envelope messenger={figure.messenger} {isNamed} /></span>
    </div>
  {/each}
  <div aria-live={picked === null ? 'polite' : 'off'}>
    {#each figures.filter(({ end }) => !end) as figure (figure.messenger.key)}
      {const { messenger } = $derived(figure)}
      <button
        class="spot messenger bare-button"
        aria-pressed={picked === null ? undefined : messenger.key === picked}
        style={styleOf(figure)}
        onclick={(event) => onpick(messenger, event)}
      >
        <span class="hidden">{label(messenger)}</span>
        <span class="letter"><Envelope {messenger} {isNamed} /></span>
      </button>
    {/each}
  </div>
</div>

<style>
  .messengers,
  svg {
    position: absolute;
    inset: 0;
  }
  g {
    --sender: var(--colour);
  }
  /* In a crowded valley a letter may lie on a hill, where it must take the tap instead of the camp. */
  .spot {
    position: absolute;
    z-index: 2;
    width: var(--room-width);
    height: var(--room-height);
    padding: 0;
    transform: translate(-50%, -50%) scale(var(--scale));
  }
  button {
    touch-action: manipulation;
  }
  .letter {
    position: absolute;
    inset: var(--slack);
    border-radius: 4px;
    pointer-events: none;
  }
  button:focus-visible {
    outline: none;
  }
  button:focus-visible .letter {
    outline: 3px solid var(--on-valley);
    outline-offset: 2px;
  }
  [aria-pressed='true'] .letter {
    box-shadow: 0 0 0 4px var(--red-on-valley);
  }
  @media (hover: hover) {
    button:hover .letter {
      box-shadow: 0 0 0 3px var(--red-on-valley);
    }
  }
  .delivered {
    animation: fade var(--delivery) ease-in forwards;
  }
  /* A capture leaves a cross where the letter was, at the end of a road that has turned red. */
  .captured {
    color: var(--red-on-valley);
    animation: fade var(--capture) ease-in forwards;
  }
  g.captured {
    --sender: var(--red-on-valley);
  }
  g.captured :global(.rest) {
    display: none;
  }
  .captured > :global(.icon) {
    position: absolute;
    z-index: 1;
    inset: 0;
    width: 44px;
    height: 44px;
    margin: auto;
    filter: drop-shadow(0 0 1px var(--valley-deep)) drop-shadow(0 0 1px var(--valley-deep));
    animation: stamp var(--t-move) var(--ease);
  }
  .captured :global(.envelope) {
    border-color: var(--red-on-valley);
    background: #8a1d2b;
    box-shadow: 0 0 16px var(--red-on-valley);
    color: var(--on-valley);
  }
  @media (prefers-reduced-motion: no-preference) {
    .letter {
      transform: translate(var(--stride));
      /* The game's clock is read this often. */
      transition: transform 250ms linear;
    }
    button :global(.envelope) {
      animation: set-out var(--t-seal) ease-out;
    }
    .delivered .letter {
      animation: run-on var(--t-seal) ease-in forwards;
    }
    .captured .letter {
      animation: run-on 1s 0.4s ease-in-out forwards;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .delivered .letter {
      display: none;
    }
  }
  @keyframes set-out {
    from {
      transform: translate(var(--start)) scale(0.3);
    }
  }
  @keyframes run-on {
    to {
      transform: translate(var(--goal)) scale(0.4);
    }
  }
  @keyframes fade {
    60% {
      opacity: 1;
    }
    to {
      opacity: 0;
      visibility: hidden;
    }
  }
</style>
