<script lang="ts">
  import type { StudentView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import SignInButton from '#client/ui/parts/SignInButton.svelte';
  import DeviceButton from './DeviceButton.svelte';

  /** Says why this device is shown only some of a student's marks, and how it can see the rest. */
  let { view }: { view: Pick<StudentView, 'code' | 'provisional'> } = $props();
</script>

<div class="callout stack-2">
  <p>{m.device_partial()}</p>
  {#if view.provisional}
    <p><DeviceButton kind="unknown" /></p>
  {/if}
  <SignInButton purpose={{ kind: 'study', code: view.code }} />
</div>
