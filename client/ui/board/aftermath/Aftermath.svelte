<script lang="ts">
  import { useCast } from '../../parts/cast.ts';
  import type { ArmyAtDawn, BattleEnd } from '../battle.ts';
  import Army from './Army.svelte';
  import RedArmy from './RedArmy.svelte';
  import Sky from './Sky.svelte';
  import type { Pose } from './Soldier.svelte';

  /**
   * The picture of a result, which needs no words: the winners cheer on the high ground under their flags, and the losers
   * have fallen, flee or sit in their camps. It fills its container, and is drawn for one about three times as wide as high.
   */
  let { winner, armies, showsHours = true }: BattleEnd & { showsHours?: boolean } = $props();

  /** The width that the armies share, left of the red army. */
  const FRONT = 260;
  /** The width of an army of two soldiers, and of three. More armies than fit are drawn smaller. */
  const NARROW = 52;
  const BROAD = 80;
  /** The ground's outline, and its height under the armies and under the red army. */
  const GROUNDS = {
    blue: { d: 'M-900 150L-80 126Q-20 110 20 110H250Q276 110 300 118H1300', left: 112, right: 119 },
    red: { d: 'M-900 116H250Q274 116 290 106H420Q470 108 540 116H1300', left: 118, right: 107 },
    none: { d: 'M-900 114H1300', left: 116, right: 116 },
  };

  const cast = useCast();

  const ground = $derived(GROUNDS[winner ?? 'none']);
  const slot = $derived(FRONT / armies.length);

  function poseOf({ fate }: Pick<ArmyAtDawn, 'fate'>): Pose {
    if (fate === 'repelled') return 'fallen';
    if (winner === 'red') return fate === 'stays' ? 'slumped' : 'fleeing';
    return winner === 'blue' ? 'cheering' : 'standing';
  }
</script>

<Sky {winner}>
  <svg class="aftermath" data-winner={winner} viewBox="0 0 420 140" preserveAspectRatio="xMidYMax">
    <path
      class="ridge"
      d="M-900 104Q-560 76 -220 104Q-90 70 30 100Q120 78 210 100Q320 68 440 98Q560 78 680 104H1300V150H-900z"
    />
    <path class="ground" d="{ground.d}V150H-900z" />
    <g transform="translate(346 {ground.right})"><RedArmy {winner} /></g>
    {#each armies as one, i (one.seat)}
      <g transform="translate({6 + slot * (i + 0.5)} {ground.left}) scale({Math.min(1, slot / NARROW)})">
        <Army army={cast.army(one.seat)} pose={poseOf(one)} isCamped={one.fate === 'stays'} isBroad={slot >= BROAD} />
        {#if showsHours && one.hour !== undefined}
          <text class={one.fate} y={136 - ground.left}>{one.hour}</text>
        {/if}
      </g>
    {/each}
  </svg>
</Sky>

<style>
  .ridge {
    fill: var(--ridge);
  }
  .ground {
    fill: var(--ground);
  }
  text {
    fill: var(--slip);
    font: 700 var(--text-2) var(--font-display);
    text-anchor: middle;
  }
  .repelled {
    fill: var(--red-on-valley);
  }
</style>
