<script lang="ts">
  import { untrack } from 'svelte';
  import { proposersOf } from '#shared/engine/game/seats.ts';
  import { FILM_TICK_MS } from '#client/game/dawn/timeline.ts';
  import FilmFrame from '#client/game/dawn/FilmFrame.svelte';
  import { m } from '#messages';
  import Badge from '#client/ui/parts/Badge.svelte';
  import { useCast } from '#client/ui/parts/cast.ts';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import Road from '../Road.svelte';
  import { withStars, type FortTile } from '../tiles.ts';
  import type { NightSummary } from './summary.ts';
  import { nightFrameAt } from './timeline.ts';
  import { sentences } from '#client/ui/words/text.ts';

  /** The army takes fort after fort, and stops at the gap. Then the turncoat is unmasked. */
  interface Props {
    summary: NightSummary;
    /** How many milliseconds ago the film began for everyone else. */
    since: number;
    onend: () => void;
  }
  let { summary, since, onend }: Props = $props();

  const cast = useCast();
  const began = performance.now() - untrack(() => since);
  const clock = new PolledValue(() => performance.now() - began, FILM_TICK_MS);

  const { treason } = $derived(summary);
  const { shot, run } = $derived(nightFrameAt(clock.now, summary.taken, treason !== null));
  $effect(() => {
    if (shot === 'over') untrack(onend);
  });

  const halted = $derived(shot !== 'fog' && shot !== 'march');
  const unmasking = $derived(shot === 'suspense' || shot === 'reveal');
  const tiles = $derived(
    summary.forts.map(({ tile }, i): FortTile =>
      halted || i < run ? tile : { name: tile.name, note: '', label: '', look: 'standing', army: 0 },
    ),
  );
  const [title, ...lines] = $derived.by(() => {
    if (shot === 'fog') return [m.march_dawn_opening()];
    if (shot === 'march') return [summary.forts[run - 1]?.fall];
    if (shot === 'suspense') return [m.march_dawn_suspense()];
    if (shot === 'reveal' && treason) return [treason.title, ...treason.acts.slice(0, 2).map(({ words }) => words)];
    return [summary.halt, ...summary.gist];
  });
</script>

<FilmFrame
  steps={tiles.length}
  step={shot === 'fog' ? -1 : halted ? run : run - 1}
  tone={shot === 'reveal' ? 'captured' : undefined}
  hurried={shot === 'march'}
  {onend}
>
  <div class={['picture', { long: tiles.length > 4 }]} aria-hidden="true">
    <div class={['sky stack-3 one-column', { unmasking }]}>
      {#if treason && unmasking}
        <div class={['suspects', shot]}>
          {#each proposersOf(summary.armies) as seat, i (seat)}
            <p class={{ guilty: shot === 'reveal' && seat === treason.seat }} style:--turn={i}>
              <Badge {seat} size="3.5rem" /><span class="one-line" data-cuts>{cast.sentence(cast.label(seat))}</span>
            </p>
          {/each}
        </div>
        {#if shot === 'reveal'}<p class="result heading-4">{treason.result}</p>{/if}
      {:else}
        <i class="sun" style:--risen={run / tiles.length}></i>
        <p class="score heading-5">
          {#key run}<b>{run}</b>{/key}/{tiles.length}
        </p>
      {/if}
    </div>
    {#if !unmasking}
      <Road label={m.fort_all()} tiles={withStars(tiles, summary.goals, run)} {run} large />
    {/if}
  </div>
  {#snippet caption()}
    <span class="breaks">{title}</span>
    {#if lines.length > 0}<span class="lines breaks">{sentences(lines)}</span>{/if}
  {/snippet}
</FilmFrame>

<style>
  .picture {
    display: grid;
    grid-template: minmax(min-content, 1fr) minmax(0, var(--road, 1fr)) / minmax(0, 1fr);
    height: 100%;
  }
  .long {
    --road: 2.2fr;
  }
  .sky {
    position: relative;
    align-content: space-evenly;
    padding: var(--s-3) 0;
    overflow: hidden;
    background: linear-gradient(var(--valley-deep), var(--valley) 35%, #6b5262);
    color: var(--on-valley);
    text-align: center;
  }
  .unmasking {
    grid-row: 1 / -1;
  }
  .sun {
    position: absolute;
    top: 100%;
    right: 7%;
    width: 20vmin;
    height: 20vmin;
    border-radius: 50%;
    background: #f3c9a5;
    box-shadow: 0 0 12vmin 3vmin rgb(243 201 165 / 0.4);
    transform: translateY(calc(-15% - 75% * var(--risen)));
    transition: transform var(--t-mark) ease-in-out;
  }
  .score {
    position: relative;
  }
  .score b {
    display: inline-block;
    font-size: 11vh;
    line-height: 1;
    animation: stamp 0.3s var(--ease);
  }
  .suspects {
    display: flex;
    justify-content: center;
    padding: 0 var(--s-4);
  }
  .suspects p {
    display: grid;
    flex: 0 1 7rem;
    grid-template-columns: minmax(0, 1fr);
    justify-items: center;
    min-width: 0;
    padding: var(--s-2) 2px;
    border-radius: var(--r-control);
    font-weight: 700;
    transition: all 0.3s var(--ease);
  }
  .suspects.suspense p {
    animation: fidget 0.35s calc(var(--turn) * -0.23s) infinite alternate;
  }
  .suspects.reveal p:not(.guilty) {
    transform: scale(0.7);
  }
  .guilty {
    background: var(--captured);
    color: var(--on-army);
    transform: scale(1.25) rotate(-4deg);
  }
  .result {
    padding: 0 var(--s-4);
    animation: stamp 0.4s 1.2s var(--ease) backwards;
  }
  .lines {
    font: var(--text-2) / 1.35 var(--font-body);
  }
  @keyframes fidget {
    to {
      transform: translateY(-0.75rem);
    }
  }
</style>
