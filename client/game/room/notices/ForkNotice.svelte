<script lang="ts">
  import type { ForkOrigin } from '#shared/engine/game/header.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { findStored } from '#client/replay/library/find-game.ts';
  import Notice from './Notice.svelte';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { isSoloCode } from '#client/platform/net/solo-room-code.ts';
  import { forksToStart } from '#client/platform/net/fork-game.ts';
  import { formatCode } from '#client/platform/net/credentials.ts';
  import { inviteAddress, joinLink } from '#client/platform/net/invite-address.svelte.ts';
  import { untrack } from 'svelte';
  import { sentenceGap } from '#client/ui/words/text.ts';

  let { model, fork }: { model: RoomModel; fork: ForkOrigin } = $props();

  const kept = $derived(findStored(fork.session));
  const waits = $derived(
    model.view?.phase === 'playing' && model.view.you.host && model.view.game?.running === false && !model.view.stalled,
  );
  const code = $derived(model.view?.code ?? '');

  const TOLD_MS = 12_000;
  const isRunning = $derived(model.view?.phase === 'playing' && model.view.game?.running === true);
  let isRead = $state(false);
  $effect(() => {
    if (!isRunning) return undefined;
    const timer = setTimeout(() => (isRead = true), TOLD_MS);
    return () => clearTimeout(timer);
  });

  $effect(() => {
    if (waits && forksToStart.delete(code)) untrack(() => void model.rule({ type: 'resume' }));
  });
</script>

<!-- A fork has no lobby, so its invitation is here. -->
{#if waits && !isSoloCode(code)}
  <Notice icon="share">
    {m.fork_invite()}{sentenceGap()}<b class="heading-4" translate="no">{formatCode(code)}</b>
    <span class="breaks" translate="no">
      {joinLink(inviteAddress(model.view?.lan ?? []), code, 'room')}
    </span>
  </Notice>
{/if}
{#if !isRead || !isRunning}
  <Notice icon="fork" kind={waits ? 'first' : null}>
    {fork.seq === 0 ? m.fork_notice_start() : m.fork_notice()}
    {#await kept then found}
      {#if found !== null}
        {const atFort = $derived(found.fort === null ? '' : `&fort=${found.fort}`)}
        <a class="tap-line" href={withBase(`/replay/${found.card.id}?at=${fork.seq}${atFort}`)}>
          {m.fork_notice_parent()}
        </a>
      {/if}
    {/await}
    {#snippet action()}
      {#if waits}
        <button class="button primary" onclick={() => void model.rule({ type: 'resume' })}>{m.fork_notice_go()}</button>
      {/if}
    {/snippet}
  </Notice>
{/if}
