<script lang="ts">
  import { onMount } from 'svelte';
  import { m } from '#messages';
  import { requireFreshSignIn } from '../accounts/campus-account.ts';
  import { continueSignIn, endVisit, recallVisit, takeSignInResponse } from '../accounts/sign-in.ts';
  import type { SignInOutcome, SignInWish } from '../accounts/student-requests.ts';
  import WasThisYou from '../class/people/student/WasThisYou.svelte';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import SignInButton from '../ui/parts/SignInButton.svelte';
  import { refusalWords } from '../ui/words/refusals.ts';

  /** The identity provider redirects here. A student who isn't matched to the roster waits until the instructor matches them. */
  const ASK_AGAIN_MS = 4000;
  const WRONG_ACCOUNT: ReadonlySet<string> = new Set(['other-tenant', 'account-declined']);

  takeSignInResponse();
  let visit = $state.raw(recallVisit());
  let outcome = $state.raw<Exclude<SignInOutcome, 'done'> | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isClosed = false;

  /** Deletes the sign-in state, so that the next person at this computer can't use it. */
  function leave(): void {
    endVisit();
    if (visit !== null) location.replace(visit.to);
  }

  function giveUp(): void {
    if (visit?.signedIn !== undefined) requireFreshSignIn();
    leave();
  }

  async function advance(answer?: Pick<SignInWish, 'mine'>): Promise<void> {
    if (answer !== undefined) outcome = null;
    const next = await continueSignIn(answer);
    if (isClosed) return endVisit();
    visit = recallVisit() ?? visit;
    if (next === 'done') return leave();
    // A lost connection doesn't end the wait.
    const isOffline = next !== 'waits' && 'ok' in next && next.code === 'offline';
    outcome = isOffline && visit?.waits === true ? 'waits' : next;
    if (outcome === 'waits') timer = setTimeout(() => void advance(), ASK_AGAIN_MS);
  }

  onMount(() => {
    void advance();
    return () => {
      isClosed = true;
      clearTimeout(timer);
      endVisit();
    };
  });
</script>

<Page title={m.sign_in_title()}>
  {#if outcome === null}
    <p class="muted waiting-note" role="status">{m.sign_in_checking()}</p>
  {:else if outcome !== 'waits' && 'typed' in outcome}
    <WasThisYou {...outcome} onanswer={(mine: boolean) => void advance({ mine })} />
  {:else}
    {const label = $derived(visit?.signedIn?.label ?? '')}
    {const waits = $derived(outcome === 'waits')}
    <RoomNote
      heading={waits ? m.sign_in_waits() : m.sign_in_failed()}
      words={outcome === 'waits' ? m.sign_in_waits_words({ label }) : refusalWords(outcome)}
    >
      {#if visit !== null}
        {const another = $derived(outcome === 'waits' || WRONG_ACCOUNT.has(outcome.code))}
        <SignInButton purpose={visit.purpose} to={visit.to} {another} primary={!waits} />
        <button class="button" onclick={giveUp}>{waits ? m.sign_in_out() : m.sign_in_back()}</button>
      {/if}
    </RoomNote>
  {/if}
</Page>
