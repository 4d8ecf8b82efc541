<script lang="ts">
  import { keepPageState } from '#client/learning/course/page-state.svelte.ts';
  import NextInCourse from '#client/learning/lessons/NextInCourse.svelte';
  import { progress } from '#client/learning/progress/progress.svelte.ts';
  import { m } from '#messages';
  import WithProtocol from '#client/ui/parts/WithProtocol.svelte';
  import DrillDesk from '../desk/DrillDesk.svelte';
  import { ONE_ROUND, TIMES } from './one-round.ts';

  let made = $state(0);
  const isOver = $derived(made === ONE_ROUND.decisions.length);
  keepPageState('one-round', { read: () => ({ made }), restore: (saved) => ({ made } = saved), isAtEnd: () => isOver });

  $effect(() => {
    if (isOver) progress.finish('one-round');
  });
</script>

<div style:--above-seat="3.5rem">
  <WithProtocol of={{}}>
    <DrillDesk drill={ONE_ROUND} bind:made>
      {#snippet top()}<h1 class="small">{m.own_round_seat(TIMES)}</h1>{/snippet}
      {#snippet next()}<NextInCourse after="one-round" />{/snippet}
    </DrillDesk>
  </WithProtocol>
</div>

<style>
  h1 {
    padding: var(--s-1) var(--s-4);
    background: var(--sunk);
    font-family: var(--font-body);
  }
</style>
