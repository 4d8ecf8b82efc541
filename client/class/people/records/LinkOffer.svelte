<script lang="ts">
  import type { RecordId } from '#shared/class/base/people.ts';
  import { m } from '#messages';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import LinkDialog from './LinkDialog.svelte';

  /** Leads to a student's personal link, and says what it is for. */
  interface Props extends DashboardProps {
    record: RecordId;
    /** The student has no other way in. */
    isNeeded?: boolean;
    onclose?: () => void;
  }
  let { model, view, record, isNeeded = false, onclose }: Props = $props();

  const uid = $props.id();
  /** The link of the student for whom it was opened, even if a list's order puts another in their place. */
  let shown = $state<RecordId | null>(null);

  function close(): void {
    shown = null;
    onclose?.();
  }
</script>

{#if model.may('co-instructor')}
  <p class={['line-1-2', { callout: isNeeded }]}>
    <span class={['small', { muted: !isNeeded }]} id={uid}>
      {isNeeded ? m.student_link_needed() : m.student_link_why()}
    </span>
    <button class="button" aria-haspopup="dialog" aria-describedby={uid} onclick={() => (shown = record)}>
      {m.student_link_show()}
    </button>
  </p>
{/if}
{#if shown !== null}<LinkDialog {model} {view} record={shown} onclose={close} />{/if}

<style>
  span {
    flex: 1 1 7rem;
    line-height: 1.25;
  }
</style>
