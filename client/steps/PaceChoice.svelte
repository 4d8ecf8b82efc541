<script lang="ts">
  import { campaignOutline } from '../../shared/game/outline.ts';
  import { campaignSettings } from '../../shared/room/campaign.ts';
  import { offeredProtocols } from '../protocol.ts';
  import TableFields from '../room/TableFields.svelte';
  import type { EditorProps } from './step-views.ts';

  /** The pace of a step's missions, if their campaign has a choice. */
  let { protocol, step, onchange }: EditorProps<'missions'> = $props();

  const protocols = offeredProtocols();
  const outline = $derived(campaignOutline(protocols, protocol.outline));
</script>

<TableFields
  {outline}
  settings={campaignSettings(outline, undefined, 1, step)}
  shows={(row) => row === outline.settings?.['clock']}
  onchange={(change: object) => onchange({ ...step, ...change })}
/>
