<script lang="ts">
  import { withBase } from '../../platform/browser/base.ts';
  import { goToTour } from '../../platform/browser/navigation.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { openReplay, replayOpener } from './open-replay.ts';

  /** Opens the replay of the whole game. A player who may not have the record gets their own view instead. */
  let { model, view, plain = false }: RoomProps & { plain?: boolean } = $props();

  let error = $state<string | null>(null);

  async function open(): Promise<void> {
    error = await openReplay(model, view, replayOpener(model, goToTour));
  }
</script>

{#if view.record}
  <button class={['button', { plain }]} onclick={() => void open()}><Icon name="play" />{m.verdict_tour()}</button>
  {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
{:else if model.ownSession !== null && view.campaign !== null}
  {const id = $derived(model.ownSession)}
  <button class={['button', { plain }]} onclick={() => (model.replay = { id, seq: 0 })}>
    <Icon name="play" />{m.library_replay_mine()}
  </button>
{:else if model.ownSession !== null}
  <a class={['button', { plain }]} href={withBase(`/replay/${encodeURIComponent(model.ownSession)}`)}>
    <Icon name="play" />{m.library_replay_mine()}
  </a>
{/if}
