<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import PartialMarks from '../../people/student/PartialMarks.svelte';
  import OwnMarks from './OwnMarks.svelte';
  import { provideRoomReplays } from '../../base/replays.ts';
  import { LiveQuery } from '../../base/fetched.svelte.ts';

  let { model, view }: { model: Pick<ClassModel, 'request' | 'rooms'>; view: StudentView } = $props();

  provideRoomReplays(() => (view.place === null ? undefined : model.rooms.get(view.place.room)));

  const work = new LiveQuery(
    () => model.request('evidence', { scope: { meeting: view.marks.meeting }, who: view.student }),
    // Serialized, because the view updates much more often than the marks do.
    () => (view.marks.withheld ? null : JSON.stringify([view.marks, view.corrections])),
  );
</script>

{#if view.marks.withheld}
  <div class="page-body"><PartialMarks {view} /></div>
{:else if work.answer !== null}
  <div class="page-body">
    <OwnMarks work={work.answer} corrected={view.marks.meeting in view.corrections} />
  </div>
{/if}
