<script lang="ts" module>
  import type { Credential } from '../net/credentials.ts';

  export interface Identity {
    /** Null if this tab isn't signed in. */
    readonly place: Credential | null;
    /** Reads the credential again, after it was stored. */
    readonly refresh: () => void;
    /** Lets somebody else use this tab. The credential stays in the browser. */
    readonly release: () => void;
    readonly signOut: () => void;
  }
</script>

<script lang="ts">
  import { onMount, untrack, type Snippet } from 'svelte';
  import { onStored } from '../browser/storage.ts';
  import { m } from '../i18n/generated/messages.js';
  import { formatCode, tokenIn } from '../net/credentials.ts';
  import { signIn } from '../net/join-requests.ts';
  import { withRetry, type Refusal } from '../net/retry-when-busy.ts';
  import { classCredentials, signOut } from '../net/student-credentials.ts';
  import Page from '../parts/Page.svelte';
  import RoomNote from '../parts/RoomNote.svelte';
  import { refusalWords } from '../words/refusals.ts';

  /** Finds out which student this tab is: the one whose personal link was opened, or else the stored one. */
  let { code, children }: { code: string; children: Snippet<[Identity]> } = $props();

  let place = $state.raw(untrack(() => classCredentials.recall(code)));
  /** The link that is being checked. `secret` is null if the link was damaged on its way. */
  let link = $state.raw<{ readonly secret: string | null; readonly refusal?: Refusal } | null>(null);

  function refresh(): void {
    place = classCredentials.recall(code);
  }

  const identity: Identity = {
    get place() {
      return place;
    },
    refresh,
    release: () => {
      classCredentials.release(code);
      refresh();
    },
    signOut: () => {
      if (place !== null) signOut(place);
      refresh();
    },
  };

  function takeLink(): void {
    // `#content` is the target of the skip link.
    if (location.hash === '' || location.hash === '#content') return;
    const secret = tokenIn(location.hash);
    history.replaceState(history.state, '', location.pathname + location.search);
    void check(secret);
  }

  async function check(secret: string | null): Promise<void> {
    const checked = (link = { secret });
    if (secret === null) return;
    const reply = await withRetry(() => signIn(code, secret));
    if (link !== checked) return;
    refresh();
    link = reply.ok ? null : { secret, refusal: reply };
  }

  takeLink();

  // Signing out, or opening another student's link, also applies to the browser's other tabs.
  onMount(() =>
    onStored(`class/${code}`, () => {
      if (place !== null && !classCredentials.all(code).some(({ token }) => token === place?.token)) identity.signOut();
    }),
  );
</script>

<svelte:window onhashchange={takeLink} />

{#if link === null}
  {#key place}{@render children(identity)}{/key}
{:else}
  {@const { secret, refusal } = link}
  <Page title={m.class_title({ code: formatCode(code) })}>
    {#if secret !== null && refusal === undefined}
      <p class="muted waiting-note" role="status">{m.link_signing_in()}</p>
    {:else}
      <RoomNote heading={m.link_failed()} words={refusal === undefined ? m.link_damaged() : refusalWords(refusal)}>
        {#if refusal !== undefined && refusal.code !== 'bad-personal-link'}
          <button class="button primary" onclick={() => void check(secret)}>{m.room_again()}</button>
        {/if}
        <button class="button" onclick={() => (link = null)}>{m.link_without()}</button>
      </RoomNote>
    {/if}
  </Page>
{/if}
