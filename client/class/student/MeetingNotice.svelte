<script lang="ts">
  import { onMount } from 'svelte';
  import type { AssignmentCard } from '../../../shared/wire/class-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { lookAtAssignment } from '../../platform/net/student-requests.ts';
  import Notice from '../../game/room/notices/Notice.svelte';
  import { sentenceGap } from '../../ui/words/text.ts';

  /** Leads from homework to a meeting that is under way. It polls, because entering the class would count as attending. */
  interface Props {
    code: string;
    card: AssignmentCard;
    /** The token of the student or their worksheet, from which the server knows their section. */
    as: string | null;
  }
  let { code, card, as }: Props = $props();

  const POLL_MS = 20_000;

  let isOn = $derived(card.meetingOn === true);

  async function look(): Promise<void> {
    if (document.hidden) return;
    const reply = await lookAtAssignment(code, card.assignment, as);
    if (reply.ok) isOn = reply.assignment.meetingOn === true;
  }

  onMount(() => {
    const timer = setInterval(() => void look(), POLL_MS);
    return () => clearInterval(timer);
  });
</script>

<svelte:document onvisibilitychange={look} />

<div class="sticky-top" role="status">
  {#if isOn}
    <Notice icon="person">
      {m.homework_meeting_on()}{sentenceGap()}<a class="bold" href={withBase(`/class/${code}`)}>
        {m.homework_meeting_join()}
      </a>
    </Notice>
  {/if}
</div>
