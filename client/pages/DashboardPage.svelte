<script lang="ts">
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import type { Credential } from '../platform/net/credentials.ts';
  import { goToDashboard, route } from '../platform/browser/navigation.ts';
  import { preferTiedToken, recallOwnClass, useReplacementToken } from '../accounts/instructor-credentials.ts';
  import InstructorLink from '../class/people/access/InstructorLink.svelte';
  import NoLink from '../class/people/access/NoLink.svelte';
  import InDashboard from './InDashboard.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const code = $derived(findJoinCode(route.params.code ?? ''));

  let credential = $state.raw<Credential | null>(null);

  function lead(next: Credential | null): void {
    if (next !== null && next.token !== credential?.token) credential = next;
  }

  /** Reads the credential again. Another link was opened here, or another tab has replaced the link or signed out. */
  function lookAgain(): void {
    const next = code === null ? null : recallOwnClass(code);
    if (next === null) credential = null;
    else lead(next);
  }

  $effect.pre(() => {
    credential = code === null ? null : recallOwnClass(code);
  });

  /** If the recovered class has a different code, the URL must change too. */
  async function recovered(next: Credential): Promise<void> {
    if (next.code === code) lead(next);
    else await goToDashboard(next.code);
  }

  /** The token is invalid. Either the server replaced it and the response was lost, or another tab replaced it. */
  function lost(): void {
    if (credential !== null) preferTiedToken(credential);
    if (code !== null) lead(useReplacementToken(code) ?? recallOwnClass(code));
  }
</script>

<svelte:window onstorage={lookAgain} onpageshow={lookAgain} />

{#if code === null}
  <NotFoundPage title={m.dashboard_none_title()} heading={m.dashboard_none()} words={m.dashboard_none_words()} />
{:else}
  {#key code}
    <InstructorLink {code} onadopted={lookAgain}>
      {#if credential === null}
        <NoLink {code} onrecovered={(next: Credential) => void recovered(next)} />
      {:else}
        {#key credential}
          <InDashboard {credential} oncredential={(next: Credential) => void recovered(next)} onlost={lost} />
        {/key}
      {/if}
    </InstructorLink>
  {/key}
{/if}
