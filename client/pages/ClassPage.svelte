<script lang="ts">
  import { m } from '../platform/i18n/generated/messages.js';
  import { codeFrom } from '../platform/net/credentials.ts';
  import Page from '../ui/parts/Page.svelte';
  import RoomNote from '../ui/parts/RoomNote.svelte';
  import { route } from '../platform/browser/navigation.ts';
  import StudentIdentity, { type Identity } from '../class/student/StudentIdentity.svelte';
  import EnterByCode from '../game/room/joining/EnterByCode.svelte';
  import InClass from './InClass.svelte';

  const code = $derived(codeFrom(route.params.code ?? ''));
</script>

{#if code === null}
  <Page title={m.class_none()}>
    <RoomNote heading={m.class_none()} words={m.class_none_words()} />
  </Page>
{:else}
  {#key code}
    <StudentIdentity {code}>
      {#snippet children({ place, refresh, release, signOut }: Identity)}
        {#if place === null}
          <EnterByCode {code} of="class" onentered={refresh} />
        {:else}
          <InClass {place} onsignout={signOut} onswitch={release} />
        {/if}
      {/snippet}
    </StudentIdentity>
  {/key}
{/if}
