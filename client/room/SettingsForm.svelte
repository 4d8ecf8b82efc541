<script lang="ts">
  import { untrack } from 'svelte';
  import { protocolIdOf, protocolIn } from '../../shared/game/protocol-id.ts';
  import { m } from '../i18n/generated/messages.js';
  import Choice from '../parts/Choice.svelte';
  import Fold from '../parts/Fold.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';
  import { offeredProtocols } from '../protocol.ts';
  import { settledRoom, SettingsEditor } from './settings-editor.svelte.ts';
  import SettingsFields from './SettingsFields.svelte';

  let { model }: { model: RoomModel } = $props();

  const LEVELS = { guided: m.lobby_level_guided, coached: m.lobby_level_coached, exam: m.lobby_level_exam };

  const protocols = offeredProtocols();

  // The model of a room stays the same.
  const draft = new SettingsEditor(protocols, settledRoom(untrack(() => model)));

  /** A class chooses the protocol of its rooms, and when they play a campaign. */
  const isFree = $derived(model.view?.class === null);
  const offered = $derived(protocolIn(protocols, draft.settings));
  const summary = $derived(
    `${offered.cast.title()} · ${draft.isCampaign ? m.lobby_campaign() : LEVELS[draft.settings.level]()}`,
  );
</script>

<Fold heading={m.host_settings()} beside={summary} kept>
  <div class="stack-4">
    {#if isFree}
      <Choice
        legend={m.lobby_protocol()}
        options={protocols.map(({ outline, cast }) => [outline.id, cast.title()])}
        value={protocolIdOf(draft.settings)}
        onchange={(id: string) => draft.switchTo(id)}
      />
      {#if offered.outline.nights !== undefined}
        <Choice
          legend={m.lobby_mode()}
          options={[
            [true, m.lobby_campaign(), m.lobby_campaign_hint()],
            [false, m.lobby_single(), m.lobby_single_hint()],
          ]}
          value={draft.isCampaign}
          onchange={(isCampaign) => (isCampaign ? draft.playCampaign() : draft.change({}))}
        />
      {/if}
    {/if}
    {#if !draft.isCampaign || !isFree}
      <SettingsFields {draft} />
    {/if}
  </div>
</Fold>
