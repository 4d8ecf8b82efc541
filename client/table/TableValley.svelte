<script lang="ts">
  import type { PlayerView } from '../../shared/game/view.ts';
  import type { Letter } from '../../shared/game/message-log.ts';
  import { type Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import { wayIntoTheDark } from '../map/camps.ts';
  import { lastArrival, lettersOut } from '../map/own-letters.ts';
  import CampNames from '../map/CampNames.svelte';
  import Ground from '../map/Ground.svelte';
  import LetterOut from './LetterOut.svelte';
  import { outlookOf } from '../map/outlook.ts';
  import SlopeLetter from './SlopeLetter.svelte';
  import { listed } from '../words/text.ts';
  import { castHere } from '../parts/cast.ts';

  /**
   * Draws the valley as one player knows it. Sent letters fade into the dark, and received letters come out of it. The
   * player cannot see what happens in between.
   */
  interface Props {
    view: PlayerView;
    /** The player's hill is on the left. */
    wide: boolean;
    /** The names of the other players. */
    names: ReadonlyMap<Seat, string>;
    /** Unopened letters to draw on the slope, oldest first. */
    sealed: readonly Letter[];
    onopen: (id: string) => void;
  }
  let { view, wide, names, sealed, onopen }: Props = $props();

  const cast = castHere();

  /** A phone's width, in the units of the drawing. */
  const PHONE = 390;
  /** The most letters shown on the slope. The rest are in the list. */
  const SHOWN = 4;
  /** The hills need this height in pixels. In less, the picture is drawn smaller. */
  const LEAST_HEIGHT = 150;
  /** In less than this, the valley steps aside and leaves only the letters. */
  const SMALLEST = 95;

  let width = $state(0);
  let height = $state(0);

  const aside = $derived(height < SMALLEST && width > 0);
  const byWidth = $derived(wide || width === 0 ? 1 : Math.min(1.4, Math.max(0.85, width / PHONE)));
  const drawn = $derived(Math.max(height || 300, SMALLEST));
  const unit = $derived(byWidth * Math.min(1, drawn / LEAST_HEIGHT));
  const frame = $derived({ width: (width || PHONE) / unit, height: drawn / unit });
  // Separate derived values, so that a new letter does not redraw the hills.
  const armies = $derived(view.header.armies);
  const army = $derived(cast.army(view.seat));
  const outlook = $derived(outlookOf(armies, army, frame, wide, cast.army('P1') === 0));
  const { own, others, gate } = $derived(outlook);
  const out = $derived(lettersOut(view, cast.army));
  const arrival = $derived(lastArrival(view, cast.army));

  /** Ids of the letters that existed when the component was created. They are not animated. */
  const seen = openedWith();

  function openedWith(): ReadonlySet<string> {
    return new Set([...view.sent.map(({ id }) => id), ...view.received.keys()]);
  }

  const campOf = (seat: Seat) => others.find((camp) => camp.army === cast.army(seat)) ?? own;

  function fromTheDark(letter: Letter, place: number) {
    const [camp, slope] = [campOf(letter.from), outlook.slope(place)];
    return { x: (camp.x - slope.x) * unit * 0.5, y: (camp.y - slope.y) * unit * 0.5 };
  }

  function placeOf(place: number) {
    if (aside) return { x: width - 40 - place * 56, y: height - 26 };
    const { x, y } = outlook.slope(place);
    return { x: x * unit, y: y * unit };
  }

  const label = $derived(
    [
      m.valley_label({ seat: cast.label(view.seat) }),
      ...[...names].map(([seat, name]) => m.valley_player({ name, seat: cast.label(seat) })),
      out.length === 0 ? m.valley_none_out() : m.valley_out({ seats: listed(out.map(({ to }) => cast.label(to))) }),
      arrival === null ? m.valley_none_in() : m.valley_in({ seat: cast.label(arrival.from) }),
    ].join(m.valley_stop()),
  );
</script>

<div class="valley" class:aside class:holds={sealed.length > 0} bind:clientWidth={width} bind:clientHeight={height}>
  <svg viewBox="0 0 {frame.width} {frame.height}" role="img" aria-label={label}>
    <Ground {outlook} {frame} {wide}>
      {#each out as letter (letter.id)}
        {@const camp = campOf(letter.to)}
        <LetterOut
          {army}
          {gate}
          way={wayIntoTheDark(gate, camp, 0.6, wide ? camp.y < gate.y : camp.x < gate.x)}
          moves={!seen.has(letter.id)}
        />
      {/each}
    </Ground>
    {#each [own, ...others] as camp (camp.army)}<CampNames
        {camp}
        {names}
        bottom={frame.height}
        room={wide ? frame.width : frame.width / others.length}
      />{/each}
  </svg>
  {#each sealed.slice(0, SHOWN) as letter, i (letter.id)}
    <SlopeLetter
      {letter}
      place={placeOf(i)}
      from={fromTheDark(letter, i)}
      moves={!seen.has(letter.id)}
      onopen={() => onopen(letter.id)}
    />
  {/each}
</div>

<style>
  .valley {
    position: relative;
    overflow: hidden;
  }
  .holds {
    min-height: 3.5rem;
  }
  .aside > svg {
    display: none;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
  }
</style>
