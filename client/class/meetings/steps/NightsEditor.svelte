<script lang="ts">
  import { campaignOutline } from '#shared/engine/game/outline.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { campaignSettings } from '#shared/engine/room/campaign.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import NightChoice from '#client/game/room/settings/NightChoice.svelte';
  import TableFields from '#client/game/room/settings/TableFields.svelte';
  import FlagBox from './FlagBox.svelte';
  import type { EditorProps } from './step-views.ts';

  let { protocol, step, onchange }: EditorProps<'missions'> = $props();

  const protocols = offeredProtocols();
  const outline = $derived(campaignOutline(protocols, protocol.outline));

  function beginAt(firstNight: number | undefined): void {
    const rest = { ...step };
    delete rest.firstNight;
    onchange(firstNight === undefined ? rest : { ...rest, firstNight });
  }
</script>

<TableFields
  {outline}
  settings={campaignSettings(outline, undefined, 1, step)}
  shows={(row) => row === outline.settings?.['clock']}
  onchange={(change: object) => onchange({ ...step, ...change })}
/>
<NightChoice
  cast={protocolIn(protocols, { protocol: outline.id }).cast}
  value={step.firstNight}
  none={m.campaign_first_night_next()}
  onchange={beginAt}
/>
<FlagBox {step} flag="optional" label={m.plan_optional()} {onchange} />
