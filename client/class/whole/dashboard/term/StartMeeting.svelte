<script lang="ts">
  import type { Section } from '#shared/class/base/sections.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { isUnstarted } from '#client/class/meetings/meeting-list.ts';
  import StartDialog from '#client/class/meetings/sittings/StartDialog.svelte';
  import { sittingsSoFar } from '#client/class/meetings/term.ts';

  /** Starts any meeting of the term, after a dialog if that would end a sitting or if nobody has said who is meeting. */
  let { model, view, onstarted }: DashboardProps & { onstarted: () => void } = $props();

  const sittings = $derived(sittingsSoFar(view).length);
  /** `from`: the sitting that the dialog said it would end. */
  let asking = $state.raw<{ meeting: MeetingSummary; section: Section | null | undefined; from: number } | null>(null);

  export function offer(meeting: MeetingSummary, section?: Section | null): void {
    if (section !== undefined && isUnstarted(view)) void start(meeting, section, sittings);
    else asking = { meeting, section, from: sittings };
  }

  async function start({ key, number }: MeetingSummary, section: Section | null, from: number): Promise<void> {
    asking = null;
    const upcoming = view.meetings.filter((one) => one.number === null);
    const meeting = number ?? view.meetings.length - upcoming.length + 1;
    const first = String(upcoming[0]?.key);
    const jumpsAhead = number === null && key !== first;
    if (jumpsAhead && (await model.teach({ type: 'move-meeting', meeting: String(key), before: first })) !== null)
      return model.withdrawRefusalIf((now) => findMeeting(now.meetings, key)?.number === meeting);
    if ((await model.teach({ type: 'hold-meeting', from, meeting, section })) === null) onstarted();
  }
</script>

{#if asking !== null}
  {const { meeting, section, from } = $derived(asking)}
  <StartDialog
    {model}
    {view}
    {meeting}
    {section}
    onstart={(chosen: Section | null) => void start(meeting, chosen, from)}
    onclose={() => (asking = null)}
  />
{/if}
