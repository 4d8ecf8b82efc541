<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { conceptsTaught } from '#shared/class/meetings/ticket/ticket-contents.ts';
  import { positionIn } from '#shared/class/meetings/meeting-list.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { classProtocols } from '../base/class-protocols.ts';
  import AssignDialog from './assign/AssignDialog.svelte';

  /** Opens the form for new homework or for a draft. It outlives the line that opened it, which a colleague may remove. */
  interface Props extends DashboardProps {
    onassigned?: (assignment: number) => void;
  }
  let { model, view, onassigned }: Props = $props();

  type Opening = Pick<ComponentProps<typeof AssignDialog>, 'meeting' | 'taught' | 'draft' | 'isDue'>;

  const protocols = classProtocols();
  let form = $state.raw<{ opening: Opening; last: number } | null>(null);
  /** The highest assignment number before this form assigned anything. */
  let awaitedAfter = $state<number | null>(null);
  const last = $derived(view.assignments.at(-1)?.assignment ?? 0);

  $effect(() => {
    if (awaitedAfter === null || last <= awaitedAfter) return;
    awaitedAfter = null;
    onassigned?.(last);
  });

  export async function add(meeting: MeetingKey): Promise<void> {
    const reply = await model.request('meeting', { meeting });
    if (!reply.ok) {
      model.refusal = reply;
      return;
    }
    const { outline } = protocolIn(protocols, reply.meeting);
    const taught = conceptsTaught(outline, reply.meeting.steps, positionIn(view.meetings, meeting));
    form = { opening: { meeting, taught }, last };
  }

  /** `isDue`: the instructor has asked to assign it, and not only to look at it. */
  export async function edit(id: number, isDue: boolean): Promise<void> {
    const reply = await model.request('draft', { draft: id });
    if (reply.ok) form = { opening: { draft: { id, homework: reply.homework }, isDue }, last };
    else model.refusal = reply;
  }

  function close(isAssigned: boolean): void {
    awaitedAfter = isAssigned ? (form?.last ?? null) : null;
    form = null;
  }
</script>

{#if form !== null}
  {#key form}<AssignDialog {model} {view} {...form.opening} onclose={close} />{/key}
{/if}
