<script lang="ts">
  import type { Slide } from '../../../shared/class/plan.ts';
  import { broadcast } from '../../course/opening-messages.ts';
  import OpeningPicture from '../../course/OpeningPicture.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import SlideRound from './SlideRound.svelte';

  let { slide }: { slide: Slide } = $props();

  const MESSAGES = {
    problem: [
      ...broadcast(1, '06:00', (to) => (to === 1 ? 'delivered' : 'lost')).filter(({ to }) => to !== 3),
      ...broadcast(2, '07:00', () => 'delivered').filter(({ to }) => to === 3),
    ],
    purpose: broadcast(1, '06:00', () => 'delivered'),
  };
</script>

{#if slide === 'problem' || slide === 'purpose'}
  <div class="picture">
    <OpeningPicture
      valley={slide === 'problem'}
      messages={MESSAGES[slide]}
      pick={null}
      chosen={false}
      red={m.term_red()}
    />
  </div>
{:else if slide !== 'roles'}
  {#key slide}<SlideRound part={slide} />{/key}
{/if}

<style>
  .picture {
    align-self: center;
  }
</style>
