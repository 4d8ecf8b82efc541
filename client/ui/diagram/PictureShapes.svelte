<script lang="ts">
  import { polylinePath, crossPath, discPath, linePath, type Point } from '#shared/engine/diagram/geometry.ts';
  import { LINE_HEIGHT, contains, widthOf, type Box } from '#shared/engine/diagram/labels.ts';
  import type { Picture, PictureLetter } from '#shared/engine/diagram/picture.ts';
  import { labelScale } from '#shared/engine/diagram/picture-labels.ts';
  import { m } from '#messages';
  import { formatGameTime } from '../words/events.ts';
  import './diagram.css';
  import type { DiagramWithWords } from './diagram-part.ts';
  import LaneHeads from './LaneHeads.svelte';
  import Lanes from './Lanes.svelte';
  import MarkShape from './MarkShape.svelte';
  import { letterTitle, markTitle } from './picture-words.ts';

  interface Cursor {
    readonly seq: number;
    readonly offset: number;
  }
  interface Props {
    part: DiagramWithWords;
    picture: Picture;
    /** Everything after the cursor is pale. Moving it changes only classes and one overlay, and redraws nothing. */
    cursor?: Cursor | null;
    /** False if the lanes' names are drawn separately. */
    heads?: boolean;
    /** The part that is scrolled into view. A label that its edge would cut is hidden. */
    sight?: Box;
  }
  let { part, picture, cursor = null, heads = true, sight }: Props = $props();

  const turned = $derived(picture.turned);
  const clip = $derived({
    x: turned ? 0 : picture.edge,
    y: turned ? picture.edge : 0,
    width: turned ? picture.width : picture.width - picture.edge,
    height: turned ? picture.height - picture.edge : picture.height,
  });
  /** Covers everything after the cursor. A mask would repaint the whole picture on each move. */
  const veil = $derived.by(() => {
    if (cursor === null) return null;
    const { x, y, width, height } = clip;
    const gone = Math.max(0, cursor.offset - (turned ? y : x));
    return turned
      ? { x, y: y + gone, width, height: Math.max(0, height - gone) }
      : { x: x + gone, y, width: Math.max(0, width - gone), height };
  });
  const walking = $derived(
    cursor === null || picture.detail === 'least'
      ? []
      : picture.letters.flatMap((letter) => {
          const point = reached(letter, cursor);
          return point === null ? [] : [{ letter, point }];
        }),
  );

  const lineHeight = $derived(LINE_HEIGHT * labelScale(picture));
  const visibility = (box: Box) => (sight === undefined || contains(sight, box) ? undefined : 'hidden');
  const later = (seq: number): boolean => cursor !== null && seq > cursor.seq;

  /** Where a letter crosses the cursor's line. */
  function reached({ sent, ended, start, end, pale }: PictureLetter, { seq, offset }: Cursor): Point | null {
    if (pale || sent > seq || (ended !== null && ended <= seq)) return null;
    const [from, to] = turned ? [start.y, end.y] : [start.x, end.x];
    if (ended === null && offset >= to) return null;
    const part = Math.min(1, Math.max(0, (offset - from) / (to - from || 1)));
    return { x: start.x + (end.x - start.x) * part, y: start.y + (end.y - start.y) * part };
  }

  function across(offset: number, [from, to]: readonly [number, number]): string {
    return turned ? `M${from} ${offset}H${to}` : `M${offset} ${from}V${to}`;
  }
</script>

{#snippet veiled()}
  {#if cursor !== null}
    <rect class="veil" {...veil} />
    <path class="cursor" d={across(cursor.offset, [0, turned ? picture.width : picture.height])} />
  {/if}
{/snippet}

{#snippet slip({ x, y }: Point)}
  <rect class="slip" x={x - 9} y={y - 6.5} width="18" height="13" rx="1" />
  <circle class="wax" cx={x} cy={y + 1} r="4" />
{/snippet}

<g class={['space-time', picture.detail, { turned }]}>
  {#if heads}<LaneHeads cast={part.words.cast} {picture} />{/if}
  <!-- Clips earlier content at the edge where the time axis starts. -->
  <svg {...clip} viewBox="{clip.x} {clip.y} {clip.width} {clip.height}">
    {#if picture.prelude !== undefined && picture.prelude > picture.edge}
      {const [width, height] = $derived(turned ? [picture.width, picture.prelude] : [picture.prelude, picture.height])}
      <rect class="vanguard" {width} {height} />
      <text class="skipped" x={width - 4} y={turned ? picture.edge + 14 : height - 8} text-anchor="end">
        {m.march_vanguard()}
      </text>
    {/if}
    <Lanes {picture} until={cursor?.offset} />
    {#each picture.folds as { offset, skipped, room } (offset)}
      {const words = $derived(m.diagram_skipped({ time: formatGameTime(skipped) }))}
      <path class="fold" d={across(offset, picture.across)} />
      {#if !turned && room > widthOf(words)}
        <text class="skipped" x={offset + 4} y={picture.height - 8}>{words}</text>
      {/if}
    {/each}
    {#each picture.threads as { seq, points, rule, pale } (seq)}
      <g class={{ pale, later: later(seq) }}>
        <path class="rule" d={across(rule, [picture.across[0] - 48, turned ? picture.width : picture.across[1]])} />
        {#if points.length > 0}<path class="thread" d={polylinePath(points)} />{/if}
      </g>
    {/each}
    {#if picture.detail === 'least'}
      {#each picture.small as { pale, shapes } (pale)}
        <g class={['in-small', { pale }]}>
          {#each shapes as { kind, army, d } (`${kind} ${army}`)}<path class="{kind} a{army}" {d} />{/each}
        </g>
      {/each}
      {@render veiled()}
    {:else}
      {#each picture.waits as { key, army, d, pale } (key)}<path class={['waiting', `a${army}`, { pale }]} {d} />{/each}
      {#each picture.letters as letter (letter.key)}
        <g
          class={['letter', letter.style, `a${letter.army}`, { pale: letter.pale }]}
          role="img"
          data-key="letter {letter.key}"
          data-seq={letter.sent}
        >
          <title>{letterTitle(part, letter)}</title>
          <path class="shaft" d={letter.shaft} />
          {#if letter.fate === 'arrived'}
            <path class="head" d={letter.head} />
          {:else if letter.fate === 'captured'}
            <path class="cross" d={crossPath(letter.end, picture.detail === 'full' ? 7 : 5)} />
          {:else}
            {@render slip(letter.end)}
          {/if}
        </g>
      {/each}
      {@render veiled()}
      {#each walking as { letter, point } (letter.key)}
        <g class="a{letter.army}">
          {#if turned}<path class="wax" d={discPath(point, 4)} />{:else}{@render slip(point)}{/if}
        </g>
      {/each}
    {/if}
    {#each picture.labels as { key, seq, box, leader } (key)}
      {#if leader}
        <path
          class={['leader', { later: later(seq) }]}
          visibility={visibility(box)}
          d={linePath(leader) + discPath(leader.end, 2)}
        />
      {/if}
    {/each}
    {#each picture.detail === 'least' ? [] : picture.marks as placed (placed.key)}
      {const { seq } = $derived(placed.mark)}
      <g class={['mark', { pale: placed.pale, later: later(seq) }]} role="img" data-key={placed.key} data-seq={seq}>
        <title>{markTitle(part, placed.mark)}</title>
        <MarkShape
          {part}
          {placed}
          less={picture.detail === 'less'}
          golden={placed.mark.shape === 'stamp' && typeof placed.mark.golden === 'number' && !later(placed.mark.golden)}
        />
      </g>
    {/each}
    {#each picture.labels as { key, lines, at, anchor, box, kind, army, seq } (key)}
      <text class={['label', kind, anchor, { later: later(seq) }]} data-seq={seq} visibility={visibility(box)}>
        {#each lines as line, i (i)}
          <tspan class={army === null ? '' : `army a${army}`} x={at.x} y={at.y + i * lineHeight}>
            {line}
          </tspan>
        {/each}
      </text>
    {/each}
  </svg>
</g>
