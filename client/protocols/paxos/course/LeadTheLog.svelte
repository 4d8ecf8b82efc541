<script lang="ts">
  import { outline } from '../../../../shared/protocols/paxos/march/outline.ts';
  import { campaignSettings } from '../../../../shared/engine/room/campaign.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Dialog from '../../../ui/parts/Dialog.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import NightCard from '../../../ui/parts/NightCard.svelte';
  import { refusalWords } from '../../../ui/words/refusals.ts';
  import { cast, LONG_LETTER } from '../march/cast.ts';
  import { OfficerGame } from './officer-game.svelte.ts';

  /** Leads from the course to the march's night of Multi-Paxos, which the student plays as an officer among bots. */
  let { onleave }: { onleave: () => void } = $props();

  const game = new OfficerGame();
  let isBriefing = $state(false);

  function play(): Promise<void> {
    onleave();
    // The student has skipped three nights of practice.
    return game.open(campaignSettings(outline, undefined, LONG_LETTER, { clock: 'relaxed' }));
  }
</script>

<button class="button" onclick={() => (isBriefing = true)}><Icon name="play" />{m.log_play()}</button>
{#if isBriefing}
  <Dialog title={m.log_play()} onclose={() => (isBriefing = false)}>
    <NightCard {cast} mission={LONG_LETTER} words={m.log_play_words()} />
    <button class="button primary main-button" aria-disabled={game.isOpening} onclick={() => void play()}>
      {m.mission_start()}
    </button>
    {#if game.refusal !== null}<p class="fault-text" role="alert">{refusalWords(game.refusal)}</p>{/if}
  </Dialog>
{/if}
