<script lang="ts">
  import { m } from '#messages';
  import { forgetRoomCredential } from '../../platform/net/credentials.ts';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { goHome } from '../../platform/browser/navigation.ts';
  import type { RoomModel } from '../model/room-model.svelte.ts';

  let { model, code, plain = false }: { model: Pick<RoomModel, 'arrange'>; code: string; plain?: boolean } = $props();

  async function leave(): Promise<void> {
    if ((await model.arrange({ type: 'leave' })) !== null) return;
    forgetRoomCredential(code);
    await goHome();
  }
</script>

<SureButton {plain} sure={m.class_leave_sure()} onsure={() => void leave()}>{m.lobby_leave()}</SureButton>
