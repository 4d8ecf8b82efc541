<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { m } from '#messages';
  import { lookAtAssignment } from '#client/accounts/student-requests.ts';
  import type { Reply } from '#client/platform/net/response.ts';
  import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
  import JoinRetryNotice from '#client/ui/parts/JoinRetryNotice.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import AssignmentStart from './AssignmentStart.svelte';
  import JoinForHomework from './JoinForHomework.svelte';
  import SignedOut from '../../people/student/SignedOut.svelte';
  import type { IdentityControls } from '../../people/student/StudentIdentity.svelte';

  /** Fetches an assignment as this tab's student sees it. A different student creates a new component. */
  let { code, number, identity }: { code: string; number: number; identity: IdentityControls } = $props();

  const credential = untrack(() => identity.credential);
  let looked = $state.raw<Reply<'assignment'> | null>(null);
  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  async function look(): Promise<void> {
    looked = null;
    looked = await backoff.ask(() => lookAtAssignment(code, number, credential?.token ?? null));
  }
  void look();
</script>

{#if looked === null}
  <Page title={m.assignment_title()}>
    <p class="muted waiting-note" role="status">{m.assignment_looking()}</p>
    {#if backoff.again !== null}
      <div class="page-body"><JoinRetryNotice again={backoff.again} /></div>
    {/if}
  </Page>
{:else if looked.ok}
  {const card = $derived(looked.assignment)}
  {#if credential === null}
    <JoinForHomework {code} {card} onentered={identity.refresh} onstale={() => void look()} />
  {:else if card.yours}
    <AssignmentStart {credential} {card} {identity} onstale={() => void look()} />
  {:else}
    <Page title={m.assignment_title()}><SignedOut onagain={identity.signInAgain} /></Page>
  {/if}
{:else if looked.code === 'unknown-assignment' || looked.code === 'unknown-class'}
  <Page title={m.assignment_none()}>
    <RoomNote heading={m.assignment_none()} words={m.refusal_unknown_assignment()} />
  </Page>
{:else}
  <Page title={m.assignment_title()}>
    <RoomNote heading={m.assignment_not_here()} words={refusalWords(looked)}>
      <button class="button primary" onclick={() => void look()}>{m.room_again()}</button>
    </RoomNote>
  </Page>
{/if}
