<!-- Tells the instructor which limits the class is approaching, and what to do about each. -->
<script lang="ts">
  import type { LimitWarning } from '../../../shared/wire/class-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Notice from '../../game/room/notices/Notice.svelte';

  let { warnings }: { warnings: readonly LimitWarning[] } = $props();

  const SENTENCES = {
    size: m.near_limit_size,
    disk: m.near_limit_disk,
    students: m.near_limit_students,
    assignments: m.near_limit_assignments,
    lessons: m.near_limit_lessons,
    attempts: m.near_limit_attempts,
  };

  /** A dismissed warning comes back once its limit is reached, or when the page is loaded again. */
  const keyOf = ({ limit, assignment, used, most }: LimitWarning): string => `${limit} ${assignment} ${used >= most}`;
  let dismissed = $state.raw<readonly string[]>([]);
</script>

<div class="screen-only" role="status">
  {#each warnings.filter((one) => !dismissed.includes(keyOf(one))) as warning (keyOf(warning))}
    <Notice icon="warn" onclose={() => (dismissed = [...dismissed, keyOf(warning)])}>
      {SENTENCES[warning.limit]({ assignment: 0, ...warning })}
    </Notice>
  {/each}
</div>
