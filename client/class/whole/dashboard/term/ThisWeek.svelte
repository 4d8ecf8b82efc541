<script lang="ts">
  import { untrack } from 'svelte';
  import type { Section } from '#shared/class/base/sections.ts';
  import type { ClassNeed } from '#shared/class/marks/standings/class-needs.ts';
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';
  import type { NextMeeting as Next } from '#client/class/meetings/term.ts';
  import { watchMeeting } from '#client/class/meetings/watch-meeting.svelte.ts';
  import NextMeeting from './NextMeeting.svelte';
  import Reteach from './Reteach.svelte';

  /** The next meeting, and what to reteach in it or before it. Another meeting creates a new component. */
  interface Props extends DashboardProps {
    address: DashboardAddress;
    next: Next;
    needs: readonly ClassNeed[] | null;
    onstart: (meeting: MeetingSummary, section?: Section | null) => void;
    onadd: () => void;
  }
  let { model, view, address, next, needs, onstart, onadd }: Props = $props();

  const summary = $derived(view.meetings[next.meeting - 1]);
  const watched = untrack(() => summary && watchMeeting(model, () => view, summary.key, {}));
  const prepared = $derived(watched?.meeting ?? null);
  const atNext = $derived(watched && prepared !== null && !next.isLive ? watched.view : null);

  function start(): void {
    if (summary) onstart(summary, next.sections.length === 1 ? next.sections[0] : undefined);
  }
</script>

<div class="one-column stack-3">
  <NextMeeting {model} {view} {address} {next} {prepared} onstart={start} {onadd} />
  <Reteach {model} {view} {address} {needs} {atNext} />
</div>

<style>
  div {
    grid-template-rows: auto 1fr;
  }
</style>
