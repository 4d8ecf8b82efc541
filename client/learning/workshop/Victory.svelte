<script lang="ts">
  import type { Snippet } from 'svelte';
  import { acceptorsOf } from '#shared/engine/game/seats.ts';
  import { focusScreenHeading } from '../../platform/browser/keep-focus.ts';
  import { m } from '#messages';
  import Charge from '../../ui/board/Charge.svelte';
  import { chargeGroundOf } from '../../ui/board/layout.ts';
  import Board from '../../ui/board/Board.svelte';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import { DawnAnimation } from '../puzzles/dawn.svelte.ts';
  import type { PuzzleEnding } from '../puzzles/board-position.ts';

  /** The armies take the red camp together. At the end of a track, which has `uses`, the seat of its opening is sold only once. */
  interface Props {
    heading: string;
    difference: string | undefined;
    uses: string | undefined;
    stars: Snippet;
    plan: Snippet;
    onward: Snippet;
  }
  let { heading, difference, uses, stars, plan, onward }: Props = $props();

  const ARMIES = acceptorsOf(3);
  const CHARGE: PuzzleEnding = {
    won: true,
    orders: ARMIES.map((seat) => ({ seat, words: '', fate: 'attacks' })),
    words: '',
    news: null,
  };
  const SALES = [
    [m.victory_before, [m.replicas_first, m.replicas_second, m.replicas_first]],
    [m.victory_after, [m.replicas_first, m.replicas_first, m.replicas_first]],
  ] as const;

  const dawn = new DawnAnimation(() => CHARGE);
  let showsPlan = $state(false);
</script>

<section class="victory">
  <div class="picture" role="img" aria-label={m.victory_picture()}>
    <Board far={['A1', 'A3']} near={['A2']} sky={dawn.sky}>
      {#snippet ground(layout)}
        {#each dawn.waves as wave (wave.hour)}
          <Charge battle={wave} field={chargeGroundOf(layout)} charging={wave.charging} />
        {/each}
      {/snippet}
    </Board>
  </div>
  <div class="words">
    <h2 class="heading-5 no-outline" tabindex="-1" {@attach focusScreenHeading}>{heading}</h2>
    {@render stars()}
    {#if difference !== undefined}<p>{difference}</p>{/if}
    {#if uses !== undefined}
      <dl>
        {#each SALES as [when, buyers] (when)}
          <div>
            <dt class="full-row bold">{when()}</dt>
            {#each buyers as buyer, index (index)}
              <dd>
                <svg viewBox="0 0 50 44" aria-hidden="true">
                  <path d="M1 6v32a24 5 0 0 0 48 0V6A24 5 0 0 0 1 6a24 5 0 0 0 48 0" />
                </svg>
                <b class={{ 'fault-text': buyer !== buyers[0] }}>{buyer()}</b>
              </dd>
            {/each}
          </div>
        {/each}
      </dl>
      <p>{m.victory_seat()}</p>
      <p>{uses}</p>
    {/if}
    <div class="actions">
      {@render onward()}
      <button class="button" aria-haspopup="dialog" onclick={() => (showsPlan = true)}>{m.victory_plan()}</button>
    </div>
  </div>
</section>
{#if showsPlan}<Dialog title={m.victory_plan()} onclose={() => (showsPlan = false)}>{@render plan()}</Dialog>{/if}

<style>
  .victory {
    display: grid;
    grid-template: minmax(9rem, 1fr) auto / minmax(0, 1fr);
    min-height: calc(100dvh - 3.25rem);
  }
  .picture {
    --t-charge: calc(1.35 * var(--t-mark));
  }
  .picture :global(.camps > li) {
    display: none;
  }
  .words {
    --size: var(--text-1);
    display: grid;
    align-content: center;
    gap: var(--s-2);
    max-width: 34rem;
    margin-inline: auto;
    padding: var(--s-1) var(--s-3) var(--s-2);
    line-height: 1.3;
    text-align: center;
  }
  dl {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--s-5);
  }
  dl div {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: 3px;
  }
  dd {
    display: grid;
    align-items: center;
  }
  dd > * {
    grid-area: 1 / 1;
  }
  dd b {
    padding-top: 0.7em;
    font-family: var(--font-display);
  }
  path {
    fill: var(--raised);
    stroke: var(--ink);
  }
  div + div > dd path {
    fill: var(--chosen-soft);
  }
  .actions {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--s-1) var(--s-2);
  }
  .actions > :global(.next.next) {
    display: contents;
  }
  .actions :global(:is(.primary, p)) {
    grid-column: 1 / -1;
  }
  @media (min-width: 62rem) {
    .victory {
      grid-template: 1fr / minmax(0, 3fr) minmax(0, 2fr);
    }
    .words {
      --size: var(--text-2);
      gap: var(--s-5);
      padding: var(--s-6);
      font-size: var(--text-3);
    }
    h2 {
      font-size: var(--text-6);
    }
    .actions {
      gap: var(--s-3);
    }
  }
</style>
