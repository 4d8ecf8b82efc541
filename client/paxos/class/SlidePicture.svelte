<script lang="ts">
  import type { Slide } from '../../../shared/class/plan.ts';
  import NetworkPicture from '../../course/NetworkPicture.svelte';
  import { broadcast, inValley } from '../../course/opening-messages.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SlideBoard from '../../puzzles/SlideBoard.svelte';
  import SlideRound from './SlideRound.svelte';

  let { slide }: { slide: Slide } = $props();

  const DISAGREEMENT = [
    ...broadcast(1, '06:00', (to) => (to === 1 ? 'delivered' : 'lost')).filter(({ to }) => to !== 3),
    ...broadcast(2, '07:00', () => 'delivered').filter(({ to }) => to === 3),
  ];
</script>

{#if slide === 'problem'}
  <SlideBoard scenes={[inValley(DISAGREEMENT, m.term_red())]} />
{:else if slide === 'purpose'}
  <div class="picture"><NetworkPicture messages={broadcast(1, '06:00', () => 'delivered')} /></div>
{:else if slide !== 'roles'}
  {#key slide}<SlideRound part={slide} />{/key}
{/if}

<style>
  .picture {
    align-self: center;
  }
</style>
