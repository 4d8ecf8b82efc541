<script lang="ts">
  import { untrack } from 'svelte';
  import type { StudentView } from '../../../shared/wire/class-view.ts';
  import type { WorkView } from '../../../shared/wire/marks-view.ts';
  import { withRetry } from '../../platform/net/retry-when-busy.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import OwnMarks from './OwnMarks.svelte';
  import { provideRoomReplays } from '../model/replays.ts';

  /** Fetches and shows a student's marks in the current meeting. */
  let { model, view }: { model: Pick<ClassModel, 'request' | 'rooms'>; view: StudentView } = $props();

  provideRoomReplays(() => (view.place === null ? undefined : model.rooms.get(view.place.room)));

  let work = $state.raw<WorkView | null>(null);

  // Serialized, because the view updates much more often than the marks do.
  const marks = $derived(JSON.stringify([view.marks, view.corrections]));
  $effect(() => {
    void marks;
    untrack(() => void fetch());
  });

  async function fetch(): Promise<void> {
    const request = { scope: { meeting: view.marks.meeting }, who: view.student };
    const reply = await withRetry(() => model.request('evidence', request));
    if (reply.ok) work = reply;
  }
</script>

{#if work !== null}<div class="page-body">
    <OwnMarks {work} corrected={view.marks.meeting in view.corrections} />
  </div>{/if}
