<script lang="ts" module>
  import type { Credential } from '#client/platform/net/credentials.ts';

  export interface IdentityControls {
    /** Null if this tab isn't signed in. */
    readonly credential: Credential | null;
    /** Reads the credential again, after it was stored. */
    readonly refresh: () => void;
    /** Lets somebody else use this tab. The credential stays in the browser. */
    readonly release: () => void;
    readonly signOut: () => void;
    /** Forgets a credential that the server no longer takes, and takes its name to the form. */
    readonly signInAgain: () => void;
  }
</script>

<script lang="ts">
  import { onDestroy, onMount, untrack, type Snippet } from 'svelte';
  import { onStorageChange } from '#client/platform/browser/storage.ts';
  import { m } from '#messages';
  import { requireFreshSignIn } from '#client/accounts/campus-account.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import {
    dropName,
    previewSignIn,
    signIn,
    signOut,
    type SignInWish,
    type WorkQuestion,
  } from '#client/accounts/student-requests.ts';
  import { forgetOpenedLink, takeOpenedLink, tryTokens, type OpenedLink } from '#client/accounts/link-secrets.ts';
  import { tellOtherTabs } from '#client/accounts/other-tabs.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import { classCredentials, forgetStudent } from '#client/accounts/student-credentials.ts';
  import { handOver } from '#client/game/room/joining/handed-over.ts';
  import { JoinBackoff } from '#client/platform/net/join-backoff.svelte.ts';
  import JoinRetryNotice from '#client/ui/parts/JoinRetryNotice.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import RoomNote from '#client/ui/parts/RoomNote.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';

  /**
   * Finds out which student this tab is: the one whose personal link was opened, or else the stored one. A link waits for
   * a person to confirm it, because mail scanners open links too.
   */
  let { code, children }: { code: string; children: Snippet<[IdentityControls]> } = $props();

  interface CheckedLink extends OpenedLink, Partial<WorkQuestion> {
    readonly refusal?: Failure;
  }

  let credential = $state.raw(untrack(() => classCredentials.recall(code)));
  /** The link that was opened. With neither `name` nor `refusal`, the server is being asked about it. */
  let link = $state.raw<CheckedLink | null>(null);

  /** The credential that this tab has switched away from. */
  let released: Credential | null = null;

  function refresh(): void {
    credential = classCredentials.recall(code);
    if (credential !== null) dropReleased();
  }

  /** This waits until the tab has moved on, because its user may yet come back to the same name. */
  function dropReleased(): void {
    if (released !== null && released.token !== credential?.token) void dropName(released);
    released = null;
  }
  onDestroy(dropReleased);

  const identity: IdentityControls = {
    get credential() {
      return credential;
    },
    refresh,
    release: () => {
      requireFreshSignIn();
      released = credential;
      classCredentials.release(code);
      refresh();
    },
    signOut: () => {
      requireFreshSignIn();
      if (credential !== null) void signOut(credential);
      tellOtherTabs('signed-out');
      refresh();
    },
    signInAgain: () => {
      const name = classCredentials.all(code).find(({ token }) => token === credential?.token)?.name;
      if (credential !== null) forgetStudent(credential);
      if (name) handOver({ name, isPressed: true });
      refresh();
    },
  };

  const backoff = new JoinBackoff();
  onDestroy(() => backoff.close());

  function close(): void {
    forgetOpenedLink('class', code);
    refresh();
    link = null;
  }

  const wishOf = (secret: string): SignInWish => ({ code, by: { kind: 'link', secret } });

  async function preview(secret: string | null): Promise<void> {
    const asked = (link = { secret });
    if (secret === null) return;
    let whole = secret;
    const reply = await backoff.ask(() =>
      tryTokens(secret, 'bad-personal-link', (tried) => previewSignIn(wishOf((whole = tried)))),
    );
    if (reply === null || link !== asked) return;
    if (!reply.ok) link = { secret, refusal: reply };
    else if ('waits' in reply || reply.in) close();
    else link = { secret: whole, name: reply.name, ...(reply.typed && { typed: reply.typed }) };
  }

  async function confirm(secret: string, answer: Pick<SignInWish, 'mine'> = {}): Promise<void> {
    const asked = (link = { secret });
    const outcome = await signIn({ ...wishOf(secret), ...answer });
    if (link !== asked) return;
    if (typeof outcome === 'string') close();
    else link = { secret, ...('ok' in outcome ? { refusal: outcome } : outcome) };
  }

  function look(): void {
    const opened = takeOpenedLink('class', code);
    if (opened !== null) void preview(opened.secret);
  }

  untrack(look);

  // Signing out, or opening another student's link, also applies to the browser's other tabs.
  onMount(() =>
    onStorageChange(`class/${code}`, () => {
      if (credential === null || classCredentials.all(code).some(({ token }) => token === credential?.token)) return;
      forgetStudent(credential);
      refresh();
    }),
  );
</script>

<svelte:window onhashchange={look} />

{#if link === null}
  {#key credential}{@render children(identity)}{/key}
{:else}
  {const { secret, name, typed, refusal } = $derived(link)}
  <Page title={m.class_title({ code: formatCode(code) })}>
    {#if secret !== null && name !== undefined && typed !== undefined}
      <Later part={() => import('./WasThisYou.svelte')}>
        {#snippet children(WasThisYou)}
          <WasThisYou {name} {typed} onanswer={(mine: boolean) => void confirm(secret, { mine })} />
        {/snippet}
      </Later>
    {:else if secret !== null && name !== undefined}
      <RoomNote heading={m.class_title({ code: formatCode(code) })} words={m.link_confirm_words()}>
        <button class="button primary breaks" onclick={() => void confirm(secret)}>{m.link_confirm({ name })}</button>
        <button class="button" onclick={close}>{m.link_without()}</button>
      </RoomNote>
    {:else if secret !== null && refusal === undefined}
      <p class="muted waiting-note" role="status">{m.link_checking()}</p>
      {#if backoff.again !== null}
        <div class="page-body"><JoinRetryNotice again={backoff.again} /></div>
      {/if}
    {:else}
      <RoomNote heading={m.link_failed()} words={refusal === undefined ? m.link_damaged() : refusalWords(refusal)}>
        {#if refusal !== undefined && refusal.code !== 'bad-personal-link'}
          <button class="button primary" onclick={() => void preview(secret)}>{m.room_again()}</button>
        {/if}
        <button class="button" onclick={close}>{m.link_without()}</button>
      </RoomNote>
    {/if}
  </Page>
{/if}
