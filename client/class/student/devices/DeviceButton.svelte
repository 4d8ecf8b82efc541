<script lang="ts">
  import { m } from '#messages';
  import { deviceDialogOpener } from './device-task.ts';

  let { kind }: { kind: 'add' | 'enter' | 'apart' } = $props();

  const open = deviceDialogOpener();
</script>

<button class="button" type="button" aria-haspopup="dialog" onclick={() => open({ kind })}>
  {kind === 'add' ? m.device_add() : m.device_enter()}
</button>
