<script lang="ts">
  import type { MeetingSummary } from '#shared/class/meetings/meeting.ts';
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import MoreMenu from '#client/class/base/parts/MoreMenu.svelte';
  import { meetingSections } from '#client/class/meetings/term.ts';

  /** The menu of a meeting's row. */
  interface Props extends DashboardProps {
    summary: MeetingSummary;
    meeting: number;
    hasBegun: boolean;
    onopen: () => void;
    onstart: () => void;
    ondates: () => void;
    onhomework: () => void;
    onmoved: () => void;
  }
  let { model, view, summary, meeting, hasBegun, onopen, onstart, ondates, onhomework, onmoved }: Props = $props();

  const mayEdit = $derived(model.may('co-instructor'));
  const upcoming = $derived(view.meetings.filter(({ number }) => number === null));
  /** Its place among the meetings that are only prepared, which alone can be moved or removed. */
  const place = $derived(upcoming.findIndex(({ key }) => key === summary.key));

  async function move(by: -1 | 1): Promise<void> {
    const before = upcoming[place + (by === 1 ? 2 : -1)]?.key.toString() ?? null;
    if ((await model.teach({ type: 'move-meeting', meeting: String(summary.key), before })) === null) onmoved();
  }
</script>

{#snippet action(label: string, onclick: () => unknown)}
  <button class="button plain" onclick={() => onclick()}>{label}</button>
{/snippet}

<div>
  <MoreMenu label={m.meetings_more({ meeting })}>
    {@render action(m.meetings_open(), onopen)}
    {#if mayEdit || place <= 0}
      {@render action(hasBegun ? m.meetings_start_again() : m.meetings_start_now(), onstart)}
    {/if}
    {#if mayEdit}
      {#if hasBegun && meetingSections(view).length > 1}{@render action(m.meetings_wrong_section(), onopen)}{/if}
      {@render action(m.dates_set(), ondates)}
      {@render action(m.homework_add(), onhomework)}
      {#if place > 0}{@render action(m.meetings_earlier(), () => move(-1))}{/if}
      {#if place >= 0}
        {#if place < upcoming.length - 1}{@render action(m.meetings_later(), () => move(1))}{/if}
        <SureButton
          plain
          sure={m.meetings_remove_sure()}
          onsure={() => void model.teach({ type: 'remove-meeting', meeting: String(summary.key) })}
        >
          {m.meetings_remove()}
        </SureButton>
      {/if}
    {/if}
  </MoreMenu>
</div>

<style>
  div :global(.floating) {
    width: min(19rem, 80vw);
    gap: 0;
  }
  div :global(.floating .button) {
    justify-content: start;
    text-align: start;
    white-space: normal;
  }
</style>
