<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import { isAlone } from '../net/alone-room-code.ts';
  import CodeAndLine from '../parts/CodeAndLine.svelte';
  import { hasSeatBar } from '../seat/SeatBar.svelte';
  import SoundSwitch from '../seat/SoundSwitch.svelte';
  import HostControls from './HostControls.svelte';
  import LeaveButton from './LeaveButton.svelte';
  import type { RoomModel } from '../play/room-model.svelte.ts';

  let { model, code }: { model: RoomModel; code: string } = $props();

  const playing = $derived(hasSeatBar(model) && model.view?.you.role !== 'partner' ? model.view : null);
  const hosting = $derived(playing?.you.host === true ? playing : null);
</script>

{#if isAlone(code)}<span class="quiet">{m.alone_here()}</span>{:else}<CodeAndLine {code} status={model.status} />{/if}
<!-- During play the header bar is a menu, which has room for these controls. -->
{#if hasSeatBar(model)}<SoundSwitch view={model.view} />{/if}
{#if hosting}<HostControls {model} view={hosting} />{/if}
{#if playing && !hosting && model.view?.attempt === null}<LeaveButton {model} {code} />{/if}
