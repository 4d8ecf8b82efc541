<script lang="ts">
  import { outline } from '../../../../shared/protocols/paxos/march/outline.ts';
  import { campaignSettings, PREVIEW_MS } from '../../../../shared/engine/room/campaign.ts';
  import { goToRoom, readyRoom } from '../../../platform/browser/navigation.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { recallName } from '../../../platform/net/credentials.ts';
  import { playWithBots } from '../../../platform/net/join-requests.ts';
  import type { Reply } from '../../../platform/net/response.ts';
  import Dialog from '../../../ui/parts/Dialog.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import NightCard from '../../../ui/parts/NightCard.svelte';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import { cast, LONG_LETTER } from '../march/cast.ts';

  /** Leads from the course to the march's night of Multi-Paxos, which the student plays as an officer among bots. */
  let opening = $state(false);
  /** For how much longer the night's picture is shown. Null until the student asks to play. */
  let seconds = $state<number | null>(null);
  let refusal = $state.raw<Exclude<Reply<'open'>, { ok: true }> | null>(null);

  async function play(): Promise<void> {
    if (opening) return;
    opening = true;
    refusal = null;
    readyRoom();
    // The student has skipped three nights of practice.
    const settings = campaignSettings(outline, undefined, LONG_LETTER, { clock: 'relaxed' });
    const reply = await playWithBots(recallName().trim() || m.home_player(), 'P1', settings);
    if (reply.ok) await goToRoom(reply.code);
    else refusal = reply;
    opening = false;
  }

  $effect(() => {
    if (seconds === null) return undefined;
    const left = seconds;
    const timer = setTimeout(() => (left > 1 ? (seconds = left - 1) : void play()), 1000);
    return () => clearTimeout(timer);
  });
</script>

<button class="button" onclick={() => (seconds = PREVIEW_MS / 1000)}><Icon name="play" />{m.log_play()}</button>
{#if seconds !== null}
  <Dialog title={m.log_play()} onclose={() => (seconds = null)}>
    <NightCard {cast} mission={LONG_LETTER} words={m.log_play_words()} />
    <button class="button primary main-button" aria-disabled={opening} onclick={() => void play()}>
      {m.mission_start()}
    </button>
    {#if refusal !== null}<p class="fault-text" role="alert">{refusalWords(refusal)}</p>
    {:else}<p class="muted" role="timer">{m.mission_next_in({ seconds })}</p>{/if}
  </Dialog>
{/if}
