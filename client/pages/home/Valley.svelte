<script lang="ts">
  import { m } from '#messages';
  import Camp from '../../ui/board/Camp.svelte';
  import Hill from '../../ui/board/Hill.svelte';
  import RedCamp from '../../ui/board/RedCamp.svelte';
  import Walk from './Walk.svelte';

  let { still = false }: { still?: boolean } = $props();
</script>

<svg class="map" viewBox="0 -40 1280 600" preserveAspectRatio="xMaxYMid slice" role="img" aria-label={m.map_label()}>
  <rect class="valley" y="-40" width="1280" height="600" />
  <path
    class="river-bank"
    d="M716 -50Q694 70 712 100Q730 130 715 175Q700 220 695 275Q690 330 716 360Q742 390 731 460L714 570"
  />
  <path
    class="river"
    d="M716 -50Q694 70 712 100Q730 130 715 175Q700 220 695 275Q690 330 716 360Q742 390 731 460L714 570"
  />
  <path
    class="trees"
    d="M640 28q3 -9 6 0zM652 40q3 -9 6 0zM668 24q3 -9 6 0zM676 44q3 -9 6 0zM660 60q3 -9 6 0zM636 76q3 -9 6 0zM900 236q3 -9 6 0zM916 228q3 -9 6 0zM934 240q3 -9 6 0zM948 230q3 -9 6 0zM922 250q3 -9 6 0zM966 244q3 -9 6 0zM892 300q3 -9 6 0zM906 310q3 -9 6 0zM1200 262q3 -9 6 0zM1216 250q3 -9 6 0zM1210 274q3 -9 6 0zM1236 266q3 -9 6 0zM1252 280q3 -9 6 0zM1186 290q3 -9 6 0zM1048 340q3 -9 6 0zM1062 352q3 -9 6 0zM1040 358q3 -9 6 0zM826 140q3 -9 6 0zM640 440q3 -9 6 0zM624 462q3 -9 6 0zM606 492q3 -9 6 0z"
  />
  <path class="track" d="M590 250Q640 250 665 275Q690 300 725 315Q760 330 795 360Q830 390 851 409L872 428" />
  <path class="track" d="M600 168Q700 120 750 130Q800 140 850 130Q900 120 934 126L968 132" />
  <path class="track" d="M1010 196Q1020 260 1010 290Q1000 320 984 356L968 392" />
  <Hill
    seed={7}
    corners={[
      { x: -120, y: -120 },
      { x: 430, y: -120 },
      { x: 575, y: -20 },
      { x: 624, y: 62 },
      { x: 640, y: 140 },
      { x: 622, y: 215 },
      { x: 586, y: 295 },
      { x: 556, y: 365 },
      { x: 532, y: 440 },
      { x: 500, y: 540 },
      { x: 440, y: 660 },
      { x: -120, y: 640 },
    ]}
  />
  <Hill
    seed={21}
    corners={[
      { x: 900, y: -140 },
      { x: 1300, y: -140 },
      { x: 1420, y: 20 },
      { x: 1370, y: 125 },
      { x: 1270, y: 178 },
      { x: 1190, y: 214 },
      { x: 1110, y: 228 },
      { x: 1030, y: 210 },
      { x: 960, y: 168 },
      { x: 895, y: 118 },
      { x: 872, y: 50 },
      { x: 872, y: -40 },
    ]}
  />
  <Hill
    seed={35}
    corners={[
      { x: 590, y: 590 },
      { x: 700, y: 506 },
      { x: 780, y: 446 },
      { x: 840, y: 402 },
      { x: 920, y: 383 },
      { x: 1010, y: 380 },
      { x: 1100, y: 394 },
      { x: 1180, y: 426 },
      { x: 1232, y: 480 },
      { x: 1262, y: 560 },
      { x: 1220, y: 660 },
      { x: 640, y: 680 },
    ]}
  />
  <RedCamp x={836} y={258} label={m.map_red_army()} />
  <Camp army={1} x={572} y={196} />
  <Camp army={2} x={1066} y={128} />
  <Camp army={3} x={944} y={492} />
  <Walk
    {still}
    army={1}
    from={{ x: 612, y: 160 }}
    via={{ x: 680, y: 132 }}
    to={{ x: 757.5, y: 151.6 }}
    plate={m.map_plate_prepare()}
    above
  />
  <Walk
    {still}
    army={3}
    from={{ x: 878, y: 424 }}
    via={{ x: 820, y: 372 }}
    to={{ x: 754, y: 343.5 }}
    plate={m.map_plate_promise()}
  />
  <Walk
    {still}
    army={2}
    from={{ x: 1012, y: 190 }}
    via={{ x: 1004, y: 250 }}
    to={{ x: 975, y: 290 }}
    plate={m.map_captured()}
    captured
  />
  <text class="valley-name" x="1150" y="326">{m.map_valley()}</text>
  <g class="scale">
    <path d="M1076 352h148M1076 346v12M1224 346v12M1150 348v8" />
    <rect x="1076" y="349" width="74" height="6" />
    <text x="1150" y="377">{m.map_scale()}</text>
  </g>
</svg>

<style>
  .map {
    display: block;
  }
  .valley {
    fill: var(--valley);
  }
  .river-bank,
  .river,
  .track {
    fill: none;
    stroke-linecap: round;
  }
  .river-bank {
    stroke: var(--valley-line);
    stroke-width: 5;
    opacity: 0.75;
  }
  .river {
    stroke: var(--valley-deep);
    stroke-width: 3;
  }
  .trees {
    fill: var(--valley-line);
    opacity: 0.9;
  }
  .track {
    stroke: var(--on-valley-2);
    stroke-width: 1.3;
    stroke-dasharray: 1 5;
    opacity: 0.7;
  }
  .valley-name {
    fill: var(--on-valley-2);
    font-size: var(--text-5);
    letter-spacing: 7px;
    text-anchor: middle;
  }
  .scale path {
    fill: none;
    stroke: var(--on-valley-2);
    stroke-width: 1.2;
  }
  .scale rect,
  .scale text {
    fill: var(--on-valley-2);
  }
  .scale text {
    font-size: var(--text-1);
    text-anchor: middle;
  }
  /* On a small map, the words would be too small to read. */
  @media not all and (min-width: 62rem) {
    .scale,
    .map :global(:is(text, .plate)) {
      display: none;
    }
  }
</style>
