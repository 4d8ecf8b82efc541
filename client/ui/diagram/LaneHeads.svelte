<script lang="ts" module>
  import { widthOf } from '#shared/engine/diagram/labels.ts';
  import { usualEdge, type Picture } from '#shared/engine/diagram/picture.ts';
  import { isAcceptor, type Seat } from '#shared/engine/game/seats.ts';
  import type { NamedCast, Names } from '../words/named-cast.ts';

  /** The usual room for a label in pixels, and its size relative to the font that `widthOf` measures. */
  const ROOM = { role: [52, 0.75], near: [67, 0.92] } as const;
  /** Where a name begins along the time axis: beside its badge, or when time runs down, below its role. */
  const NAME_AT = { across: 33, down: 48 };
  const NAME_MARGIN = 6;

  /** The edge that leaves room for the longest name. When time runs down, the names then run down too. */
  export function edgeForNames(names: Names, turned: boolean): number {
    const longest = Math.max(0, ...[...names.values()].map(widthOf));
    const end = turned ? NAME_AT.down + longest * ROOM.role[1] : NAME_AT.across + longest * ROOM.near[1];
    return Math.ceil(end) + NAME_MARGIN;
  }
</script>

<script lang="ts">
  /** The badge and name of each lane: on its left, or above it when time runs down. */
  let { cast, picture }: { cast: NamedCast; picture: Pick<Picture, 'lanes' | 'turned' | 'edge'> } = $props();

  /** A label can be narrowed by this much and still be read. */
  const SQUEEZE = 1.25;

  /** The textbook's longer words are narrowed, and a long name is cut short. */
  function fitted(label: string, [pixels, size]: readonly [number, number], isName: boolean) {
    const signs = [...label];
    while (isName && signs.length > 2 && widthOf(signs.join('')) * size > pixels * SQUEEZE) signs.splice(-2, 2, '…');
    const text = signs.join('');
    return { text, fit: widthOf(text) * size > pixels ? { textLength: pixels, lengthAdjust: 'spacingAndGlyphs' } : {} };
  }

  const gapTo = (lane: number): number =>
    Math.min(...picture.lanes.map(({ at }) => (at === lane ? Infinity : Math.abs(at - lane))));

  /** Whether a lane shows its role. Where lanes are too close for a label each, only the first does. */
  const hasRole = (lane: number): boolean => !picture.lanes.some(({ at }) => at < lane && lane - at < ROOM.role[0] + 3);
</script>

{#snippet badge(seat: Seat, army: number, x: number, y: number)}
  <use href="#{isAcceptor(seat) ? 'shield' : 'seal'}" x={x - 12} y={y - 12} width="24" height="24" />
  {#if army > 0}<text class="badge-number" {x} y={y + 4.5}>{army}</text>{/if}
{/snippet}

{#each picture.lanes as { seat, army, at } (seat)}
  {const name = $derived(cast.player(seat))}
  <g class="a{army}">
    {#if name !== null}<title>{cast.titled(seat, name)}</title>{/if}
    {#if picture.turned}
      {const role = $derived(fitted(cast.role(seat), ROOM.role, false))}
      {@render badge(seat, army, at, 17)}
      {#if hasRole(at)}<text class="role" x={at} y="42" {...role.fit}>{role.text}</text>{/if}
      {#if name !== null && picture.edge > usualEdge(true)}
        {const { text, fit } = $derived(fitted(name, [picture.edge - NAME_AT.down - NAME_MARGIN, ROOM.role[1]], true))}
        <text class="role down" transform="translate({at - 4} {NAME_AT.down}) rotate(90)" {...fit}>{text}</text>
      {:else if name !== null}
        {const { text, fit } = $derived(fitted(name, [Math.min(ROOM.near[0], gapTo(at) - 4), ROOM.role[1]], true))}
        <text class="role" x={at} y="58" {...fit}>{text}</text>
      {/if}
    {:else}
      {const room = $derived(picture.edge - NAME_AT.across - NAME_MARGIN)}
      {const { text, fit } = $derived(fitted(cast.label(seat), [room, ROOM.near[1]], name !== null))}
      {@render badge(seat, army, 16, at)}
      <text class="seat" x={NAME_AT.across} y={at + 5} {...fit}>{text}</text>
    {/if}
  </g>
{/each}
