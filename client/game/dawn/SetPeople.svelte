<script lang="ts" module>
  export interface SetPlayer {
    readonly member: string;
    readonly name: string;
    /** The army in which they earned their credit, or else their last. */
    readonly army: number;
    /** A sentence that follows the name. Empty if they made no move. */
    readonly credit: string;
  }
</script>

<script lang="ts">
  import type { Winner } from '#shared/engine/game/verdict.ts';
  import { m } from '#messages';
  import Sky from '../../ui/board/aftermath/Sky.svelte';
  import Soldier from '../../ui/board/aftermath/Soldier.svelte';
  import Standard from '../../ui/board/aftermath/Standard.svelte';

  /** The people who played a set, each with a portrait that shows how it ended. */
  let { people, winner }: { people: readonly SetPlayer[]; winner: Winner } = $props();

  const pose = $derived(winner === null ? 'standing' : winner === 'blue' ? 'cheering' : 'slumped');
</script>

<ul class={{ many: people.length > 4 }} aria-label={m.dawn_credits()}>
  {#each people as { member, name, army, credit } (member)}
    <li>
      <div class="portrait">
        <Sky {winner}>
          <svg viewBox="-39 -78 78 82" preserveAspectRatio="xMidYMax">
            <path d="M-400 -2H400V9H-400z" />
            <g transform="scale(0.7)"><Standard {army} x={-24} height={winner === 'red' ? 76 : 102} /></g>
            <g class="a{army}"><Soldier {pose} x={6} /></g>
          </svg>
        </Sky>
      </div>
      <p class="breaks">
        <b><bdi>{name}</bdi></b> {credit}
      </p>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s-1);
  }
  li {
    display: grid;
    grid-template-columns: 3.25rem minmax(0, 1fr);
    align-items: center;
    gap: var(--s-2);
  }
  .portrait {
    height: 3.25rem;
    overflow: hidden;
    border-radius: var(--r-control);
  }
  path {
    fill: var(--ground);
  }
  p {
    font-size: var(--text-1);
    line-height: 1.15;
  }
  b {
    display: block;
    font: 700 var(--text-4) / 1.1 var(--font-display);
  }
  @media not all and (min-width: 62rem) {
    .many .portrait {
      height: 2.25rem;
    }
    .many li {
      grid-template-columns: 2.25rem minmax(0, 1fr);
    }
    .many b {
      display: inline;
      font-size: var(--text-3);
      line-height: 1;
    }
  }
  @media (min-width: 62rem) {
    ul {
      grid-template-columns: repeat(auto-fit, minmax(9.5rem, 1fr));
      gap: var(--s-4);
    }
    li {
      grid-template-columns: minmax(0, 1fr);
      align-content: start;
      text-align: center;
    }
    .portrait {
      height: min(20rem, 38vh);
    }
    .many .portrait {
      height: min(8rem, 15vh);
    }
    p {
      font-size: var(--text-3);
      line-height: 1.25;
    }
    b {
      font-size: var(--text-6);
      line-height: 1.25;
    }
    .many p {
      font-size: var(--text-2);
    }
    .many b {
      font-size: var(--text-5);
    }
  }
</style>
