<script lang="ts">
  import Seal from '../parts/Seal.svelte';

  /** Animates a letter being folded, sealed and sent to the valley. It plays once, unless motion is reduced. */
  let { army }: { army: number } = $props();
</script>

<span class="letter" aria-hidden="true">
  <svg viewBox="0 0 200 120" preserveAspectRatio="none"><path d="M0 0l100 64L200 0M0 120l72-72M200 120l-72-72" /></svg>
  <Seal {army} />
</span>

<style>
  .letter {
    position: absolute;
    top: 2rem;
    left: 50%;
    z-index: 1;
    display: none;
    place-items: center;
    width: 11rem;
    height: 6.5rem;
    margin-left: -5.5rem;
    border-radius: var(--r-paper);
    background: var(--slip);
    box-shadow: var(--lift-2);
    pointer-events: none;
  }
  svg {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    fill: none;
    stroke: var(--line);
  }
  .letter > :global(.seal) {
    position: relative;
  }
  @media (prefers-reduced-motion: no-preference) {
    .letter {
      display: grid;
      animation: part var(--t-seal) var(--ease) forwards;
    }
  }
  @keyframes part {
    from {
      transform: scale(1.6, 1.3);
    }
    35% {
      transform: none;
    }
    85% {
      opacity: 1;
    }
    to {
      opacity: 0;
      transform: translateY(-13rem) scale(0.15);
    }
  }
</style>
