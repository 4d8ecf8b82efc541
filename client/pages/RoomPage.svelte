<script lang="ts">
  import { untrack } from 'svelte';
  import { m } from '#messages';
  import { findJoinCode } from '#shared/wire/altered-links.ts';
  import {
    formatCode,
    forgetRoomCredential,
    recallRoomCredential,
    roomCredentials,
    type Credential,
  } from '../platform/net/credentials.ts';
  import { route, queryParam, setRoomQuery } from '../platform/browser/navigation.ts';
  import { HAS_SERVER } from '../platform/browser/base.ts';
  import { isSoloCode } from '../platform/net/solo-room-code.ts';
  import EnterByCode from '../game/room/joining/EnterByCode.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { lazyRoomPage, prefetchAfterJoining } from './after-joining.ts';
  import Joined from './Joined.svelte';
  import NeedsServerPage from './NeedsServerPage.svelte';
  import NotFoundPage from './NotFoundPage.svelte';

  const protocols = playableProtocols();
  const prefetch = (): void => prefetchAfterJoining('room', protocols);

  const code = $derived(findJoinCode(route.params.code ?? ''));
  let credential = $derived<Credential | null>(code === null ? null : recallRoomCredential(code));

  // With `?player=new`, this tab joins as somebody else. The query is then removed, so that a reload keeps the new player.
  $effect.pre(() => {
    if (code === null || isSoloCode(code) || queryParam('player') !== 'new') return;
    untrack(() => {
      switchMember();
      void setRoomQuery(code, {}, true);
    });
  });

  function lose(): void {
    if (credential !== null) forgetRoomCredential(credential.code);
    credential = null;
  }

  function switchMember(): void {
    if (credential !== null) roomCredentials.release(credential.code);
    credential = null;
  }
</script>

{#if code === null}
  <NotFoundPage title={m.room_none_title()} heading={m.room_none()} words={m.room_none_words()} />
{:else if !HAS_SERVER && !isSoloCode(code)}
  <NeedsServerPage />
{:else if credential === null}
  {#key code}
    <EnterByCode {code} of="room" onform={prefetch} onentered={() => (credential = recallRoomCredential(code))} />
  {/key}
{:else}
  <Joined
    title={isSoloCode(code) ? m.library_solo() : m.room_title({ code: formatCode(code) })}
    screen={lazyRoomPage}
    {prefetch}
  >
    {#snippet children(InRoom)}
      {#if credential !== null}
        {#key credential}<InRoom {credential} onlost={lose} onswitch={switchMember} />{/key}
      {/if}
    {/snippet}
  </Joined>
{/if}
