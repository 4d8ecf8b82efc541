<script lang="ts">
  interface Props {
    x: number;
    y: number;
    label: string;
    /** The armies have won: its tents are flattened, and it flies a white flag. */
    fallen?: boolean;
    /** The red army has won, and flies its great banner. */
    triumphant?: boolean;
  }
  let { x, y, label, fallen = false, triumphant = false }: Props = $props();

  const TENTS = [
    { x: -30, y: 5 },
    { x: -11, y: -8.7 },
    { x: 11, y: -11 },
    { x: 29, y: 4 },
    { x: -10, y: 17.5 },
    { x: 14, y: 16.3 },
  ];
</script>

<g transform="translate({x} {y})">
  <ellipse class="palisade" rx="57.5" ry="33.8" />
  {#each TENTS as tent (tent.x)}
    <g transform="translate({tent.x} {tent.y}){fallen ? ' skewX(50) scale(1 0.3)' : ''}">
      <path class="tent" d="M-11.3 0L0 -14.1L11.3 0Z" />
      <path class="door" d="M0 -14.1L-2.5 0M0 -14.1L2.9 0" />
    </g>
  {/each}
  {#if fallen}
    <path class="surrender" d="M0 2.5v-66q12 -6 22 0t22 0v28q-12 6 -22 0t-22 0" />
  {:else if triumphant}
    <path class="banner" d="M0 2.5v-92q22 -9 40 0t42 -2l-14 24l14 22q-24 11 -42 2t-40 0" />
  {:else}
    <path class="pole" d="M0 2.5v-37.5" />
    <path class="flag" d="M0 -35l23.8 6.9l-23.7 6.9z" />
  {/if}
  <text class="label" y="58">{label}</text>
</g>

<style>
  .palisade,
  .tent {
    fill: var(--valley-deep);
    stroke: var(--red-on-valley);
    stroke-width: 1.3;
    stroke-linejoin: round;
  }
  .palisade {
    stroke-dasharray: 2.5 3.5;
  }
  .door {
    fill: none;
    stroke: var(--red-on-valley);
    stroke-width: 0.9;
  }
  .pole {
    stroke: var(--red-on-valley);
    stroke-width: 1.5;
  }
  .surrender {
    fill: var(--on-valley);
    stroke: var(--valley-line);
    stroke-width: 2.5;
    stroke-linejoin: round;
  }
  .banner {
    fill: #d8232f;
    stroke: var(--on-valley);
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .flag,
  .label {
    fill: var(--red-on-valley);
  }
  .label {
    font: var(--text-1) var(--font-body);
    text-anchor: middle;
  }
  @media not all and (min-width: 62rem) {
    .label {
      display: none;
    }
  }
</style>
