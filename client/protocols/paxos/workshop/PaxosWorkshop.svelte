<script lang="ts">
  import { friendsSettings } from '../../../../shared/engine/room/battle.ts';
  import { outline } from '../../../../shared/protocols/paxos/outline.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import type { WorkshopProps } from '../../../protocol.ts';
  import PlayButton from '../../../learning/lessons/PlayButton.svelte';
  import Workshop from '../../../learning/workshop/Workshop.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { kit, WORKSHOP_TASKS } from './kit.ts';

  let { id, homework }: WorkshopProps = $props();
</script>

<Workshop {kit} task={WORKSHOP_TASKS[id as keyof typeof WORKSHOP_TASKS]} {id} {homework}>
  {#snippet lead()}
    <PlayButton seat="P1" settings={() => friendsSettings(outline)}><Icon name="play" />{m.workshop_play()}</PlayButton>
  {/snippet}
</Workshop>
