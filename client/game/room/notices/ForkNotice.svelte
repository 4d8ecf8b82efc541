<script lang="ts">
  import type { Parent } from '../../../../shared/engine/game/header.ts';
  import { withBase } from '../../../platform/browser/base.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { findStored } from '../../../replay/library/find-game.ts';
  import Notice from './Notice.svelte';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { isAlone } from '../../../platform/net/alone-room-code.ts';
  import { forksToStart } from '../../../platform/net/fork-game.ts';
  import { formatCode } from '../../../platform/net/credentials.ts';
  import { chosenHost, hostsFor, joinLink } from '../../../platform/net/invite-address.ts';
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { sentenceGap } from '../../../ui/words/text.ts';

  /** Says which game this room's game was forked from. The host gets a button to resume time. */
  let { model, fork }: { model: RoomModel; fork: Parent } = $props();

  /** On a phone, a running game needs the whole screen. */
  const tall = new MediaQuery('min-height: 700px');
  const kept = $derived(findStored(fork.session));
  const waits = $derived(
    model.view?.phase === 'playing' && model.view.you.host && model.view.game?.running === false && !model.view.stalled,
  );
  const code = $derived(model.view?.code ?? '');

  $effect(() => {
    if (waits && forksToStart.delete(code)) untrack(() => void model.rule({ type: 'resume' }));
  });
</script>

<!-- A fork has no lobby, so its invitation is here. -->
{#if waits && !isAlone(code)}
  <Notice icon="share">
    {m.fork_invite()}{sentenceGap()}<b class="heading-4" translate="no">{formatCode(code)}</b>
    <span class="breaks" translate="no">
      {joinLink(chosenHost(hostsFor(location, model.view?.lan ?? [])), code, 'room')}
    </span>
  </Notice>
{/if}
{#if tall.current || model.view?.game?.running !== true}
  <Notice icon="fork">
    {fork.seq === 0 ? m.fork_notice_start() : m.fork_notice({ seq: fork.seq })}
    {#await kept then found}
      {#if found !== null}
        {@const atFort = found.fort === null ? '' : `&fort=${found.fort}`}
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
