<script lang="ts">
  import { standingOf } from '../../../../shared/learning/course/course.ts';
  import NetworkPicture from '../../../learning/course/NetworkPicture.svelte';
  import { broadcast } from '../../../learning/course/opening-messages.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { progress } from '../../../learning/lessons/progress.svelte.ts';
  import type { WorkshopProps } from '../../../protocol.ts';
  import Note from '../../../learning/puzzles/Note.svelte';
  import Workshop from '../../../learning/workshop/Workshop.svelte';
  import { kit, TASKS } from './kit.ts';

  /** Paxos's finale ends with the replicas that the course began with. */
  let { id, homework }: WorkshopProps = $props();

  const isCourseDone = $derived(standingOf(progress.track, (other) => progress.isDone(other)).next?.core !== true);
</script>

<Workshop {kit} task={TASKS[id as keyof typeof TASKS]} {id} {homework}>
  {#if id === 'workshop' && !homework}
    <div class="replicas"><NetworkPicture messages={broadcast(2, '07:00', () => 'delivered')} /></div>
    <p>{m.workshop_replicas()}</p>
    <Note tone="good">{isCourseDone ? m.workshop_course_done() : m.workshop_more()}</Note>
  {/if}
</Workshop>

<style>
  .replicas {
    display: grid;
    justify-self: center;
    width: min(100%, 15rem);
    aspect-ratio: 9 / 8;
  }
</style>
