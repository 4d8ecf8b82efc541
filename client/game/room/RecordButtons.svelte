<script lang="ts">
  import type { RoomView } from '../../../shared/wire/room-view.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { saveText } from '../../platform/browser/save-file.ts';
  import { titlePlayed } from '../../replay/library/lesson-title.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { startOf } from '../../platform/net/debrief-follow.svelte.ts';
  import { showInRoom } from '../../platform/browser/navigation.ts';
  import { fileNameOf } from '../../replay/library/library.ts';
  import { isAlone } from '../../platform/net/alone-room-code.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';
  import { playableProtocols } from '../../protocol.ts';
  import { openReplay } from './open-replay.ts';

  interface Props {
    model: RoomModel;
    view: RoomView;
    /** Leads the debrief on the page that shows these buttons, instead of the room's own. */
    onlead?: (session: string) => void;
  }
  let { model, view, onlead }: Props = $props();

  const protocols = playableProtocols();
  let error = $state<string | null>(null);
  let released = $state(false);

  async function save(): Promise<void> {
    const reply = await model.record();
    error = reply.ok ? null : refusalWords(reply);
    if (reply.ok) saveText(fileNameOf(reply.name, await titlePlayed(protocols, view.lesson)), reply.text.trimEnd());
  }

  async function lead(session: string): Promise<void> {
    // The debrief takes the players' names from the saved game, which a host without a seat doesn't have yet.
    if (view.class === null) await openReplay(model, view, () => Promise.resolve()).catch(() => null);
    model.debrief.begin(startOf(session));
    void showInRoom(view.code, { debrief: session });
  }

  async function release(): Promise<void> {
    released = (await model.arrange({ type: 'release' })) === null;
  }
</script>

<div class="line-2">
  {#if view.record}
    {#if model.ownSession !== null}
      <a class="button" href={withBase(`/replay/${encodeURIComponent(model.ownSession)}?as=${model.play?.seat}`)}>
        <Icon name="back" />{m.library_replay_mine()}
      </a>
    {/if}
    <button class="button" onclick={() => void save()}><Icon name="save" />{m.verdict_save_record()}</button>
    {#if view.you.host && !isAlone(view.code)}
      {#if view.game !== null}
        {@const { session } = view.game}
        <button class="button" onclick={() => void (onlead ?? lead)(session)}>
          <Icon name="host" />{m.debrief_lead()}
        </button>
      {/if}
      <!-- Any other room shares its record by itself. -->
      {#if view.class !== null}
        <button class="button" onclick={() => void release()}><Icon name="eye" />{m.verdict_release()}</button>
      {/if}
    {/if}
    <a class="button plain" href={withBase('/judge')}>{m.verdict_to_judge()}</a>
    <span role="status">{released ? m.verdict_released() : ''}</span>
  {:else}
    <p class="quiet">{m.verdict_record_closed()}</p>
  {/if}
  {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
</div>
