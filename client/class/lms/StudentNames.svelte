<script lang="ts">
  import type { NamedStudent } from '#shared/wire/lms-view.ts';
  import { m } from '#messages';
  import { hidden } from '../base/hidden.svelte.ts';
  import { studentLabel } from './student-label.ts';

  /** Names the students whom a remark is about. A long list is folded, and none is shown while names are hidden. */
  let { students }: { students: readonly NamedStudent[] } = $props();

  const FEW = 8;

  const names = $derived(students.map(studentLabel).join(m.list_comma()));
  const count = $derived(m.lms_students({ count: students.length }));
</script>

{#if hidden.names}
  <p class="small muted">{count}</p>
{:else if students.length > FEW}
  <details class="small">
    <summary>{count}</summary>
    <p class="breaks">{names}</p>
  </details>
{:else if students.length > 0}
  <p class="small breaks">{names}</p>
{/if}
