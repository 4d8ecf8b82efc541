<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import ClassSettings from './ClassSettings.svelte';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import RoomsSettings from './RoomsSettings.svelte';

  interface Props {
    model: ClassModel;
    view: DeskView;
    targets: readonly RoomCardModel[];
    everywhere: boolean;
  }
  let { model, view, targets, everywhere }: Props = $props();

  const [first, ...others] = $derived(targets);
  const playing = $derived(targets.filter(({ model: room }) => room.view?.phase === 'playing').length);
  const whom = $derived(everywhere ? m.board_settings_all() : m.board_settings_some({ count: targets.length }));
</script>

<Fold heading={m.board_settings()} beside={whom}>
  {#if playing > 0}
    <p>{m.board_settings_on({ count: playing })}</p>
  {:else if everywhere}
    <ClassSettings {model} {view} />
  {:else if first !== undefined}
    {#key targets.map(({ code }) => code).join()}
      <RoomsSettings first={first.model} others={others.map(({ model: room }) => room)} />
    {/key}
  {/if}
</Fold>
