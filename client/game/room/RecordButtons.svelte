<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { firstDebriefCursor } from '../../platform/net/debrief-follow.svelte.ts';
  import { setRoomQuery } from '../../platform/browser/navigation.ts';
  import { isSoloCode } from '../../platform/net/solo-room-code.ts';
  import type { RoomProps } from '../model/room-model.svelte.ts';
  import { openReplay } from './open-replay.ts';

  /** What a host can do with a finished game for the rest of the room. */
  interface Props extends RoomProps {
    /** Leads the debrief on the page that shows these buttons, instead of the room's own. */
    onlead?: (session: string) => void;
  }
  let { model, view, onlead }: Props = $props();

  let released = $state(false);

  async function lead(session: string): Promise<void> {
    // The debrief takes the players' names from the saved game, which a host without a seat doesn't have yet.
    if (view.class === null) await openReplay(model, view, () => Promise.resolve()).catch(() => null);
    model.debrief.begin(firstDebriefCursor(session));
    void setRoomQuery(view.code, { debrief: session });
  }

  async function release(): Promise<void> {
    released = (await model.arrange({ type: 'release' })) === null;
  }
</script>

{#if view.record && view.you.host && view.game !== null && !isSoloCode(view.code)}
  {const { session } = $derived(view.game)}
  <div class="line-1">
    <button class="button plain" onclick={() => void (onlead ?? lead)(session)}>
      <Icon name="host" />{m.debrief_lead()}
    </button>
    <!-- Only a class's room needs this button. Other rooms share their record automatically. -->
    {#if view.class !== null}
      <button class="button plain" onclick={() => void release()}><Icon name="eye" />{m.verdict_release()}</button>
      <span role="status">{released ? m.verdict_released() : ''}</span>
    {/if}
  </div>
{/if}
