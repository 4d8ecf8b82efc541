<script lang="ts">
  import type { RoomView } from '../../shared/wire/room-view.ts';
  import { m } from '../i18n/generated/messages.js';
  import { saveText } from '../browser/save-file.ts';
  import { refusalWords } from '../words/refusals.ts';
  import Icon from '../parts/Icon.svelte';
  import { startOf } from '../net/debrief-follow.svelte.ts';
  import { showInRoom } from '../browser/navigation.ts';
  import { openReplay } from './open-replay.ts';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  let { model, view }: { model: RoomModel; view: RoomView } = $props();

  let error = $state<string | null>(null);
  let released = $state(false);

  async function save(): Promise<void> {
    const reply = await model.record();
    error = reply.ok ? null : refusalWords(reply);
    if (reply.ok) saveText(reply.name, reply.text.trimEnd());
  }

  async function replay(): Promise<void> {
    error = await openReplay(model, view);
  }

  function lead(session: string): void {
    model.debrief.begin(startOf(session));
    void showInRoom(view.code, { debrief: session });
  }

  async function release(): Promise<void> {
    released = (await model.arrange({ type: 'release' })) === null;
  }
</script>

<div class="line-2">
  {#if view.record}
    <button class="button" onclick={() => void replay()}><Icon name="play" />{m.library_replay_all()}</button>
    <button class="button" onclick={() => void save()}><Icon name="save" />{m.verdict_save_record()}</button>
    {#if view.you.host}
      {#if view.game !== null}
        {@const { session } = view.game}
        <button class="button" onclick={() => lead(session)}><Icon name="host" />{m.debrief_lead()}</button>
      {/if}
      <button class="button" onclick={() => void release()}><Icon name="eye" />{m.verdict_release()}</button>
    {/if}
    <a class="button plain" href="/judge">{m.verdict_to_judge()}</a>
    <span role="status">{released ? m.verdict_released() : ''}</span>
  {:else}
    <p class="quiet">{m.verdict_record_closed()}</p>
  {/if}
  {#if error !== null}<p class="fault-text" role="alert">{error}</p>{/if}
</div>
