<script lang="ts">
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { withRetry } from '#client/platform/net/retry-when-busy.ts';
  import type { RoomModel } from '#client/game/model/room-model.svelte.ts';
  import { provideRoomReplays } from '../../base/replays.ts';

  let { model, code, assignment }: { model: RoomModel; code: string; assignment: number } = $props();

  provideRoomReplays(() => model);

  const fetched = withRetry(() => model.attemptEvidence(code));
</script>

<div class="card stack-3 pad-4">
  <p>{m.assignment_told()}</p>
  {#await fetched then reply}
    {#if reply.ok && reply.work !== null}
      {const work = $derived(reply.work)}
      <Later part={() => import('../../marks/student/OwnMarks.svelte')}>
        {#snippet children(OwnMarks)}<OwnMarks {work} />{/snippet}
      </Later>
    {:else if reply.ok}
      <p>{m.marks_first_attempt()}</p>
    {/if}
  {/await}
  <p>
    <a class="button" href={withBase(`/class/${code}/assignment/${assignment}`)}>
      <Icon name="back" />{m.assignment_to()}
    </a>
  </p>
</div>
