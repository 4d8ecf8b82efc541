<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { openFork } from '../net/fork-game.ts';
  import { refusalWords } from '../words/refusals.ts';
  import { goToRoom } from '../browser/navigation.ts';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  /** Continues a local game on the server, from its current state, so that other people can join. */
  let { model }: { model: RoomModel } = $props();

  let opening = $state(false);
  let error = $state<string | null>(null);

  async function go(): Promise<void> {
    const you = model.view?.you;
    if (opening || you === undefined) return;
    opening = true;
    error = null;
    const record = await model.record();
    const reply = record.ok
      ? await openFork({ name: you.name ?? m.home_player(), seat: you.seat, text: record.text }, true)
      : record;
    opening = false;
    if (reply.ok) await goToRoom(reply.code);
    else error = refusalWords(reply);
  }
</script>

<div class="stack-1">
  <p><button class="button" aria-disabled={opening} onclick={() => void go()}>{m.alone_others()}</button></p>
  <p class="small quiet">{m.alone_others_hint()}</p>
  <p class="no-gap" role="status">
    {#if opening}{m.home_opening()}{:else if error !== null}<span class="fault-text">{error}</span>{/if}
  </p>
</div>
