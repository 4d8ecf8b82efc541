<script lang="ts">
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import type { RoomModel } from '../model/room-model.svelte.ts';

  let { model, member, name }: { model: RoomModel; member: string; name: string | null } = $props();

  const who = $derived(name ?? m.room_nameless());
</script>

<SureButton
  icon
  label={m.lobby_remove({ name: who })}
  sure={m.lobby_remove_sure()}
  sureLabel={m.lobby_remove_sure_name({ name: who })}
  onsure={() => void model.arrange({ type: 'remove', member })}
>
  <Icon name="close" />
</SureButton>
