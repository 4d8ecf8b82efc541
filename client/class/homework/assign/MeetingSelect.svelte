<script lang="ts">
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { positionIn } from '#shared/class/meetings/meeting-list.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { meetingTitle } from '../../meetings/meeting-list.ts';

  interface Props {
    view: DashboardView;
    value: MeetingKey | null;
    onchange: (meeting: MeetingKey | null) => void;
  }
  let { view, value, onchange }: Props = $props();

  const uid = $props.id();
</script>

<div class="stack-1">
  <label class="small muted" for={uid}>{m.homework_follows()}</label>
  <select
    class="select wide-select"
    id={uid}
    bind:value={() => positionIn(view.meetings, value), (at: number) => onchange(view.meetings[at - 1]?.key ?? null)}
  >
    {#each view.meetings as one, i (one.key)}<option value={i + 1}>{meetingTitle(view, one)}</option>{/each}
    <option value={0}>{m.homework_follows_none()}</option>
  </select>
</div>
