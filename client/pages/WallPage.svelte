<script lang="ts">
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import { formatCode, type Credential } from '../platform/net/credentials.ts';
  import { route } from '../platform/browser/navigation.ts';
  import { recallOwnClass } from '../accounts/instructor-credentials.ts';
  import InstructorLink from '../class/people/access/InstructorLink.svelte';
  import { projectedClass } from '../class/meetings/rehearsal/rehearsal.ts';
  import InWall from './InWall.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const code = $derived(findJoinCode(route.params.code ?? ''));

  let credential = $state.raw<Credential | null>(null);

  /** The projector also polls, because a dashboard that was closed can't announce it. */
  const LOOK_MS = 1000;

  function find(): Credential | null {
    const own = code === null ? null : recallOwnClass(code);
    return own && projectedClass(own);
  }

  /** The dashboard, in another tab, may replace the link, or start or leave a rehearsal. */
  function look(): void {
    const next = find();
    if (next?.token !== credential?.token || next?.code !== credential?.code) credential = next;
  }

  $effect.pre(() => {
    credential = find();
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  });
</script>

<svelte:window onstorage={look} />

{#snippet needsLink()}
  <NotFoundPage
    title={m.dashboard_wall_title({ code: formatCode(code ?? '') })}
    heading={m.dashboard_need_link()}
    words={m.dashboard_wall_no_link()}
  />
{/snippet}

{#if code === null}
  {@render needsLink()}
{:else}
  {#key code}
    <InstructorLink {code} onadopted={look}>
      {#if credential === null}
        {@render needsLink()}
      {:else}
        {#key credential}<InWall {credential} />{/key}
      {/if}
    </InstructorLink>
  {/key}
{/if}
