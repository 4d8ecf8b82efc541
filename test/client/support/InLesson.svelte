<script lang="ts">
  import { LessonContext, provideLesson } from '../../../client/paxos/lessons/lesson-context.svelte.ts';
  import PlayerTable from '../../../client/paxos/table/PlayerTable.svelte';
  import type { PartView } from '../../../shared/room/hosting.ts';
  import type { OfficerSeat } from './officer-seat.ts';

  /** A table that is told what comes next. */
  let {
    seat,
    part = null,
    company = false,
  }: { seat: OfficerSeat; part?: PartView | null; company?: boolean } = $props();

  provideLesson(
    new LessonContext(
      () => part,
      () => [],
      () => company,
    ),
  );
</script>

<PlayerTable play={seat.play} act={seat.act} now={seat.now} connected paused={false} />
