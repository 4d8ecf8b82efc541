<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { codeFrom, formatCode, type Credential } from '../net/credentials.ts';
  import Page from '../parts/Page.svelte';
  import RoomNote from '../parts/RoomNote.svelte';
  import { route } from '../browser/navigation.ts';
  import { arriveAt } from '../net/instructor-credentials.ts';
  import InWall from './InWall.svelte';

  const code = $derived(codeFrom(route.params.code ?? ''));

  let place = $state.raw<Credential | null>(null);

  /** The dashboard, in another tab, may replace the link while the wall is up. */
  function look(): void {
    const next = code === null ? null : arriveAt(code);
    if (next?.token !== place?.token || next?.code !== place?.code) place = next;
  }

  $effect.pre(() => {
    place = code === null ? null : arriveAt(code);
  });
</script>

<svelte:window onstorage={look} />

{#if place === null}
  <Page title={m.desk_wall_title({ code: formatCode(code ?? '') })}>
    <RoomNote heading={m.desk_need_link()} words={m.desk_wall_no_link()} />
  </Page>
{:else}
  {#key place}<InWall {place} />{/key}
{/if}
