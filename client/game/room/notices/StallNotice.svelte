<script lang="ts">
  import { seatNotices } from '#client/platform/browser/notice-place.svelte.ts';
  import { isVersus } from '#shared/engine/game/mode.ts';
  import { m } from '#messages';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import Notice from './Notice.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';

  /**
   * Shows the host how to end a battle that isn't getting anywhere. It goes by the host's own letters and the clock, so it
   * reveals nothing, and it waits while the host has a move to make. `now` is game time.
   */
  let { model, now }: { model: Pick<RoomModel, 'view' | 'play' | 'rule'>; now: number } = $props();

  const SILENCE_MS = 45_000;
  /** The notice also appears after this long, because officers who keep outbidding each other never fall silent. */
  const LONG_MS = 360_000;
  const SNOOZE_MS = 120_000;

  let snoozedUntil = $state(0);
  const isSilent = $derived(model.play !== null && now - model.play.view.at >= SILENCE_MS);
  /** A friend who commands the red army is trying to stall the battle, and its clock will end it. */
  const header = $derived(model.view?.game?.header);
  const hasDeadline = $derived(header !== undefined && isVersus(header));
</script>

{#if !hasDeadline && !seatNotices.hasMove && now >= snoozedUntil && (isSilent || now >= LONG_MS)}
  <!-- The notice keeps to one line, so that it fits a phone's valley. -->
  <div style:--words="3rem">
    <Notice icon="wait" onclose={() => (snoozedUntil = now + SNOOZE_MS)}>
      {isSilent ? m.stall_silent() : m.stall_long()}
      {#snippet action()}
        <SureButton sure={m.host_end_sure()} onsure={() => void model.rule({ type: 'end' })}>
          {m.stall_end()}
        </SureButton>
      {/snippet}
    </Notice>
  </div>
{/if}
