<script lang="ts">
  import { m } from '#messages';
  import { deviceDialogOpener, type DeviceTask } from './device-task.ts';

  let { label, ...task }: DeviceTask & { label?: string | undefined } = $props();

  const open = deviceDialogOpener();
</script>

<button class="button" type="button" aria-haspopup="dialog" onclick={() => open({ ...task })}>
  {label ?? (task.kind === 'add' ? m.device_add() : m.device_enter())}
</button>
