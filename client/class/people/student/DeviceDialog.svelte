<script lang="ts">
  import { m } from '#messages';
  import type { Credential } from '#client/platform/net/credentials.ts';
  import { sharedRequester } from '#client/platform/net/kept-connections.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import AddDevice from './AddDevice.svelte';
  import type { DeviceTask } from './device-task.ts';
  import EnterPin from './EnterPin.svelte';

  interface Props {
    code: string;
    credential: Credential | null;
    task: DeviceTask;
    /** Called when this device has become another student's, or a student of its own. */
    onchange: () => void;
    onclose: () => void;
  }
  let { code, credential, task, onchange, onclose }: Props = $props();

  let refusal = $state.raw<Failure | null>(null);

  let isFlagged = $state(false);

  async function declareNamesake({ token }: Credential): Promise<void> {
    const reply = await withRetry(() => sharedRequester(code)('namesake', { code, token }));
    if (!reply.ok) refusal = reply;
    else if (reply.flagged) isFlagged = true;
    else onchange();
  }

  function skip(): void {
    task.onskip?.();
    onclose();
  }
</script>

{#if task.kind === 'add' && credential !== null}
  <AddDevice {credential} {onclose} />
{:else}
  <EnterPin {code} name={task.name} scanned={task.pin} onpaired={onchange} {onclose}>
    <div class="stack-2 ruled">
      <p class="muted">{m.device_without()}</p>
      <p class="wrap-2">
        <button class="button" onclick={skip}>{m.device_skip()}</button>
        {#if task.kind === 'unknown' && credential !== null}
          <button class="button" onclick={() => void declareNamesake(credential)}>{m.device_namesake()}</button>
        {/if}
      </p>
      <p class="bold no-gap" role="status">{isFlagged ? m.device_namesake_flagged() : ''}</p>
      <Fault of={refusal} />
    </div>
  </EnterPin>
{/if}
