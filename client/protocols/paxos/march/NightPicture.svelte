<script lang="ts">
  import Hill from '#client/ui/board/Hill.svelte';
  import Messenger from '#client/ui/board/Messenger.svelte';
  import { m } from '#messages';
  import type { NightId } from '#shared/protocols/paxos/march/outline.ts';
  import { fortName } from '../words/forts.ts';
  import Fort from './Fort.svelte';
  import { SOLDIER_PATH, type FortTile } from './tiles.ts';
  import { MAX_FORTS } from '#shared/protocols/paxos/forts.ts';

  /** A night's one idea, drawn with the board's own pieces. It is an example, and shows nothing of the game to come. */
  let { night }: { night: string } = $props();

  const uid = $props.id();
  const time = '06:00';

  /** Hills are drawn at this scale, which keeps their hachures clear of the labels. */
  const HILL_SCALE = 0.22;
  const cornersOf = (points: string) =>
    points.split(' ').map((point) => {
      const [x = 0, y = 0] = point.split(',').map((n) => Number(n) / HILL_SCALE);
      return { x, y };
    });
  const WEST = cornersOf('-40,-30 44,-30 62,14 78,56 72,100 50,140 40,190 -40,190');
  const EAST = cornersOf('400,-30 400,190 268,190 264,136 276,96 274,54 288,14 292,-30');
  const SOUTH = cornersOf('-40,84 20,82 80,76 150,83 220,77 290,83 350,77 400,84 400,210 -40,210');

  const PICTURES = {
    first: { draw: first, words: m.march_picture_first, hills: [WEST, EAST] },
    road: { draw: road, words: m.march_picture_road, hills: [SOUTH] },
    storm: { draw: storm, words: m.march_picture_storm, hills: [WEST, EAST] },
    raids: { draw: raids, words: m.march_picture_raids, hills: [SOUTH] },
    turncoat: { draw: turncoat, words: m.march_picture_turncoat, hills: [SOUTH] },
  };
  const { draw, words, hills } = $derived(PICTURES[night as NightId]);
</script>

{#snippet crest(shape: 'seal' | 'shield', army: number, x: number, y: number)}
  <g class="a{army}" transform="translate({x - 15} {y - 15})">
    {#if shape === 'seal'}<circle class="rim" cx="15" cy="15" r="16" />{/if}
    <use href="#{shape}" width="30" height="30" />
    <use class="emblem" href="#emblem-{army}" x="5" y="4" width="20" height="20" />
  </g>
{/snippet}

{#snippet fort(x: number, tile: Partial<FortTile>, y = 134)}
  <svg class="fort" x={x - 39} y={y - 38} width="78" height="38">
    <Fort tile={{ name: '', label: '', note: '', look: 'standing', army: 0, ...tile }} />
  </svg>
{/snippet}

{#snippet letter(army: number, x: number, y: number)}
  <g transform="translate({x} {y}) scale(.72)"><Messenger {army} x={0} y={0} /></g>
{/snippet}

{#snippet arrow(d: string)}<path class="way" {d} marker-end="url(#{uid})" />{/snippet}

{#snippet army(x: number)}
  {#each [1, 2, 3] as one (one)}
    <path
      class="a{one}"
      d={SOLDIER_PATH}
      fill="currentcolor"
      transform="translate({x + 13 * (one - 2)} 135) scale(1.8)"
    />
  {/each}
{/snippet}

{#snippet camps()}
  {@render crest('seal', 1, 31, 66)}
  <text class="ink" x="30" y="97">{m.lobby_officer()}</text>
  <g opacity=".45">{@render crest('shield', 1, 326, 24)}</g>
  <rect class="ring" x="304" y="48" width="44" height="80" rx="20" />
  {@render crest('shield', 2, 326, 70)}
  {@render crest('shield', 3, 326, 106)}
  <text class="ink" x="322" y="145">{m.march_picture_majority()}</text>
{/snippet}

{#snippet first()}
  {@render camps()}
  <text x="176" y="19">{m.march_picture_ask()}</text>
  {@render arrow('M78 32Q180 16 270 38')}
  {@render letter(1, 112, 27)}
  {@render arrow('M268 56H86')}
  <rect class="slip" x="116" y="45" width="124" height="22" rx="2" />
  <text class="ink" x="178" y="60">{m.march_picture_report({ time })}</text>
  <text x="184" y="89">{m.march_picture_propose({ time })}</text>
  {@render arrow('M80 92Q180 104 266 94')}
  {@render letter(1, 104, 95)}
  <text x="134" y="133">{m.march_picture_attack()}</text>
  {@render arrow('M68 124Q100 148 184 141')}
  {@render fort(214, { army: 1 }, 151)}
{/snippet}

{#snippet road()}
  {@render fort(26, { look: 'fallen', army: 1 })}
  {@render army(98)}
  {@render fort(210, { look: 'fallen', army: 3 })}
  {#each
    [
      [2, 152],
      [1, 268],
      [3, 326],
    ] as const as [officer, x] (x)
  }
    {@render arrow(`M${x} 36V74`)}
    {@render crest('seal', officer, x, 21)}
    {@render letter(officer, x, 53)}
    {@render fort(x, { army: officer })}
  {/each}
  <rect class="ring" x="127" y="97" width="50" height="41" rx="6" />
  <text x="210" y="42">{m.march_picture_at_once()}</text>
  <text class="ink" x="66" y="152">{m.march_picture_waits()}</text>
  <text class="ink" x="164" y="152">{m.march_picture_gap()}</text>
  <path class="moon" d="M52 18a15 15 0 1 0 14 23a14 14 0 0 1 -14 -23z" />
{/snippet}

{#snippet storm()}
  {@render camps()}
  <path class="way" opacity=".5" d="M82 60Q180 56 280 28" />
  <path class="water" d="M164 52q4 -13 34 -12t48 -3q20 4 8 15t-48 11t-42 -11z" />
  <path
    class="rain"
    d="M180 53q5 -5 10 0t10 0t10 0M216 48q5 -5 10 0t10 0t10 0M190 28l-3 8M203 28l-3 8M216 28l-3 8M229 27l-3 8"
  />
  <path class="cloud" d="M186 25a7 7 0 0 1 2 -14a13 10 0 0 1 23 -2a10 8 0 0 1 17 3a6.5 6.5 0 0 1 6 13z" />
  <text x="134" y="40">{m.march_picture_flooded()}</text>
  {@render arrow('M82 76Q180 106 266 78')}
  {@render arrow('M78 94Q160 152 260 116')}
  {@render letter(1, 190, 91)}
  {@render letter(1, 160, 128)}
{/snippet}

{#snippet raids()}
  {#each
    [
      [1, 92, m.march_picture_only()],
      [2, 268, m.march_picture_raided()],
    ] as const as [officer, x, label] (x)
  }
    <rect class="slip" x={x - 74} y="26" width="148" height="28" />
    {#each [-78, 72] as end (end)}<rect class="slip" x={x + end} y="23" width="6" height="34" rx="3" />{/each}
    {@render crest('seal', officer, x - 66, 19)}
    <text class="ink" x={x + 3} y="45">{m.march_picture_once({ n: officer + 3 })}</text>
    {#each [x - 52, x, x + 52] as at, i (at)}
      {@render arrow(`M${at} 57V73`)}
      <text class="ink" x={at} y="98">{fortName({ night: 'raids', forts: MAX_FORTS }, officer + 3 * i)}</text>
      {@render fort(at, { army: officer, ...(at < 100 && { look: 'fallen' }) })}
    {/each}
    <text class="ink" {x} y="152">{label}</text>
  {/each}
  <path class="flame" d="M342 58c-15 -4 -12 -18 -7 -26l3 6c4 -8 -1 -14 6 -24c0 12 12 18 11 31c0 7 -5 13 -13 13z" />
  <path class="moon" d="M343 56q-8 -6 2 -18q9 13 -2 18z" />
{/snippet}

{#snippet turncoat()}
  {#each [m.march_picture_outbids(), m.march_picture_stalls(), m.march_picture_few()] as label, i (i)}
    {const x = $derived(62 + 118 * i)}
    {@render crest('seal', i + 1, x, 28)}
    <text class="doubt" x={x + 26} y="28">?</text>
    <text {x} y="62">{label}</text>
  {/each}
  {@render fort(34, { look: 'fallen', army: 1 })}
  {@render fort(88, { look: 'fallen', army: 2 })}
  {@render army(158)}
  {@render fort(208, { army: 3 })}
  {@render fort(256, { army: 1 })}
  {@render fort(304, { army: 2, star: 'goal' })}
  <text class="ink" x="130" y="152">{m.march_picture_luck()}</text>
  <text class="ink" x="316" y="152">{m.march_picture_star()}</text>
{/snippet}

<svg class="picture" viewBox="0 0 360 160" role="img" aria-label={words()}>
  <marker id={uid} viewBox="-6 -4 8 8" markerWidth="5" markerHeight="5" orient="auto">
    <path d="M-6 -4L2 0L-6 4z" />
  </marker>
  {#key night}
    <g transform="scale({HILL_SCALE})">
      {#each hills as corners, i (i)}<Hill {corners} seed={7 + i} low />{/each}
    </g>
    {#if hills.includes(SOUTH)}<path class="road" d="M0 135H360" />{/if}
    {@render draw()}
  {/key}
</svg>

<style>
  .picture {
    display: block;
    width: 100%;
    background: var(--valley);
    font-size: var(--text-1);
    forced-color-adjust: none;
  }
  .fort {
    overflow: visible;
  }
  text {
    fill: var(--on-valley);
    font: 600 0.96em var(--font-display);
    text-anchor: middle;
  }
  .ink {
    fill: var(--ink);
  }
  .doubt {
    fill: var(--red-on-valley);
    font-size: 1.85em;
  }
  .rim {
    fill: var(--paper);
  }
  .emblem {
    --emblem-ink: var(--army);
    color: var(--on-army);
  }
  .way,
  .rain {
    fill: none;
    stroke: var(--on-valley-2);
    stroke-width: 1.5;
    stroke-linecap: round;
  }
  .way {
    stroke-dasharray: 0.1 4;
  }
  marker,
  .cloud {
    fill: var(--on-valley-2);
  }
  .water {
    fill: var(--valley-line);
  }
  .road {
    stroke: var(--edge);
    stroke-width: 4;
  }
  .ring {
    fill: none;
    stroke: var(--ink);
    stroke-dasharray: 4 3;
  }
  .slip {
    fill: var(--slip);
    stroke: var(--line);
  }
  .flame {
    fill: var(--red-on-valley);
  }
  .moon {
    fill: var(--on-valley);
  }
</style>
