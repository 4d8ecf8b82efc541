<script lang="ts">
  import type { StoredDraft } from '../../../shared/class/model/homework.ts';
  import type { MeetingKey } from '../../../shared/class/model/meetings.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import AssignDialog from './AssignDialog.svelte';

  /** Opens the form for new homework or for a draft. It outlives the line that opened it, which a colleague may remove. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Called with its number, once the view has the homework that was assigned here. */
    onassigned?: (assignment: number) => void;
  }
  let { model, view, onassigned }: Props = $props();

  let form = $state.raw<{ meeting?: MeetingKey; draft?: StoredDraft; isDue?: boolean; last: number } | null>(null);
  /** The highest number before this form assigned anything. */
  let awaitedAfter = $state<number | null>(null);
  const last = $derived(view.assignments.at(-1)?.assignment ?? 0);

  $effect(() => {
    if (awaitedAfter === null || last <= awaitedAfter) return;
    awaitedAfter = null;
    onassigned?.(last);
  });

  export function add(meeting: MeetingKey): void {
    form = { meeting, last };
  }

  /** `isDue`: the instructor has asked to assign it, and not only to look at it. */
  export async function edit(id: number, isDue: boolean): Promise<void> {
    const reply = await model.request('draft', { draft: id });
    if (reply.ok) form = { draft: { id, homework: reply.homework }, isDue, last };
    else model.refusal = reply;
  }

  function close(isAssigned: boolean): void {
    awaitedAfter = isAssigned ? (form?.last ?? null) : null;
    form = null;
  }
</script>

{#if form !== null}
  {#key form}<AssignDialog
      {model}
      {view}
      meeting={form.meeting}
      draft={form.draft}
      isDue={form.isDue}
      onclose={close}
    />{/key}
{/if}
