<script lang="ts">
  import type { Picture } from '#shared/engine/diagram/picture.ts';
  import type { Seat } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';

  interface Props {
    picture: Picture;
    /** Knowledge that begins after this position is drawn as not yet known. */
    until?: number | undefined;
  }
  let { picture, until = Infinity }: Props = $props();

  const turned = $derived(picture.turned);
  const length = $derived(turned ? picture.height : picture.width);

  /** A path along the time axis. `lane` is its position across the lanes. */
  function run(lane: number, from: number, to: number): string {
    return turned ? `M${lane} ${from}V${to}` : `M${from} ${lane}H${to}`;
  }

  /** A general's lane is dotted until the general first binds itself, as by a promise. */
  const solidFrom = (general: Seat) => picture.bound.find(({ seat }) => seat === general)?.since ?? length;
</script>

{#each picture.lanes as { seat, kind, army, at, silent } (seat)}
  {#if kind === 'general'}
    {#if turned}
      <rect class="band a{army}" x={at - 14} y={picture.edge} width="28" height={length - picture.edge} rx="2" />
    {:else}
      <rect class="band a{army}" x={picture.edge} y={at - 17} width={length - picture.edge} height="34" rx="2" />
    {/if}
  {/if}
  <path class={['lane', { unbound: kind === 'general' }]} d={run(at, picture.edge, solidFrom(seat))} />
  {#if silent && kind === 'officer' && !turned}
    <text class="idle" x={picture.edge + 10} y={at - 6}>{m.diagram_silent()}</text>
  {/if}
{/each}
{#each picture.bound as { seat, lane, since } (seat)}
  <path class="lane" d={run(lane, since, length)} />
{/each}
{#each picture.knows as { seat, lane, since } (seat)}
  <path
    class={['knowing', { later: since > until }]}
    d="{run(lane - 3, since, length)}{run(lane + 3, since, length)}"
  />
{/each}
{#each picture.periods as { kind, seq, lane, from, to } (seq)}
  {#if kind === 'down'}<path class="gap" d={run(lane, from, to)} />{/if}
  <path class={kind} d={run(lane, from, to)} />
{/each}
