<script lang="ts">
  import RedArmy from '../../ui/board/aftermath/RedArmy.svelte';
  import Sky from '../../ui/board/aftermath/Sky.svelte';

  /** The red army raises its banner beside the names of a match's best commanders. The headline says the same in words. */
  let { names }: { names: string } = $props();
</script>

<div class="picture">
  <Sky winner="red">
    <svg viewBox="-258 -112 332 122" preserveAspectRatio="xMidYMax">
      <path d="M-900 -2H900V20H-900z" />
      <RedArmy winner="red" />
    </svg>
    <b class="one-line" data-cuts><bdi>{names}</bdi></b>
  </Sky>
</div>

<style>
  .picture {
    height: clamp(5rem, 20vh, 10rem);
    overflow: hidden;
    border-radius: var(--r-control);
  }
  path {
    fill: var(--ground);
  }
  b {
    position: absolute;
    top: 35%;
    right: 50%;
    max-width: 48%;
    color: var(--slip);
    font: 700 var(--text-6) / 1.25 var(--font-display);
  }
  /* On a phone, a long ladder needs the room. */
  @media (max-width: 36rem), (max-height: 500px) {
    .picture:global(:has(+ ol > :nth-child(5))) {
      display: none;
    }
  }
  @media (min-width: 62rem) {
    .picture {
      height: 36vh;
    }
    b {
      font-size: calc(2 * var(--text-6));
    }
  }
</style>
