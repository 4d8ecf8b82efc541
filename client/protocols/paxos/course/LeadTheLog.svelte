<script lang="ts">
  import { outline } from '#shared/protocols/paxos/march/outline.ts';
  import { campaignSettings } from '#shared/engine/room/campaign.ts';
  import PlayButton from '#client/learning/lessons/PlayButton.svelte';
  import { m } from '#messages';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import NightCard from '#client/ui/parts/NightCard.svelte';
  import { castOfMarch, MULTI_PAXOS_NIGHT } from '../march/cast.ts';

  /** Leads from the course to the march's night of Multi-Paxos, which the student plays as an officer among bots. */
  let { onleave }: { onleave: () => void } = $props();

  let isBriefing = $state(false);

  function settings() {
    onleave();
    // Uses the relaxed clock, because the student has skipped three nights of practice.
    return campaignSettings(outline, undefined, MULTI_PAXOS_NIGHT, { clock: 'relaxed' });
  }
</script>

<button class="button" onclick={() => (isBriefing = true)}><Icon name="play" />{m.log_play()}</button>
{#if isBriefing}
  <Dialog title={m.log_play()} onclose={() => (isBriefing = false)}>
    <NightCard cast={castOfMarch} nightNumber={MULTI_PAXOS_NIGHT} words={m.log_play_words()} />
    <PlayButton seat="P1" {settings}>{m.night_start()}</PlayButton>
  </Dialog>
{/if}
