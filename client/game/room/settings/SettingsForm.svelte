<script lang="ts">
  import { selectableProtocols } from '#shared/engine/game/outline.ts';
  import { modeOf } from '#shared/engine/game/mode.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import type { RoomModel } from '../../model/room-model.svelte.ts';
  import { awaitsFirstNight } from '../../model/room-view.ts';
  import { playableProtocols } from '#client/protocol.ts';
  import { messageFor } from '#client/ui/words/by-id.ts';
  import { roomSettingsEditor } from './settings-editor.svelte.ts';
  import NightChoice from './NightChoice.svelte';
  import SettingsFields from './SettingsFields.svelte';
  import TableFields from './TableFields.svelte';

  let { model }: { model: RoomModel } = $props();

  const protocols = playableProtocols();

  const draft = roomSettingsEditor(protocols, () => model);

  /** A class chooses the protocol of its rooms, and when they play a campaign. */
  const isFree = $derived(model.view?.class === null);
  const subject = $derived(protocolIn(protocols, draft.settings));
  const played = $derived(protocolIn(protocols, draft.campaign ?? draft.settings));
  /** A campaign and the story set their own level of help. */
  const isPlotted = $derived(draft.campaign !== null || modeOf(draft.settings) === 'story');
  const level = $derived(
    isPlotted ? [] : [m.lobby_level_set({ level: messageFor(`lobby_level_${draft.settings.level}`) })],
  );
</script>

{#if isFree || played === subject}
  <Fold heading={m.host_settings()} beside={[subject.cast.title(), ...level].join(' · ')} kept>
    <div class="stack-4">
      {#if isFree}
        <Choice
          legend={m.lobby_protocol()}
          options={selectableProtocols(protocols).map(({ outline, cast }) => [outline.id, cast.title()])}
          value={subject.outline.id}
          onchange={(id: string) => draft.switchTo(id)}
        />
      {/if}
      {#if draft.campaign && isFree}
        {#if model.view && awaitsFirstNight(model.view)}
          <NightChoice
            cast={played.cast}
            value={draft.campaign.mission}
            onchange={(night) => draft.changeCampaign({}, night)}
          />
        {/if}
        <TableFields
          outline={played.outline}
          settings={draft.campaign}
          shows={(row) => row.inCampaign === true}
          onchange={(part: object) => draft.changeCampaign(part)}
        />
      {:else if modeOf(draft.settings) === 'story'}
        <p class="muted">{m.lobby_story_fixed()}</p>
      {:else}
        <SettingsFields {draft} />
      {/if}
    </div>
  </Fold>
{/if}
