<script lang="ts">
  import { readClassFile, type ClassFile } from '#shared/class/material/class-file.ts';
  import { sizeFault } from '#shared/files/text-file.ts';
  import { m } from '#messages';
  import { agendaFaultWords } from '../../ui/words/agenda-faults.ts';
  import { classProtocols } from '../base/class-protocols.ts';
  import NewClassDialog from './NewClassDialog.svelte';

  /** Checks the whole of a chosen file, and then offers to open a class with it. */
  let { file, onclose }: { file: File; onclose: () => void } = $props();

  const protocols = classProtocols();

  async function read(chosen: File): Promise<ClassFile | (() => string)> {
    const tooLarge = sizeFault('class', chosen.size);
    if (tooLarge !== null) return () => agendaFaultWords(tooLarge);
    const found = readClassFile(protocols, new Uint8Array(await chosen.arrayBuffer()));
    if (found.ok) return found;
    return found.fault.code === 'not-plan' ? m.material_not_class : () => agendaFaultWords(found.fault);
  }
</script>

{#await read(file).catch(() => m.file_unread)}
  <p class="muted" role="status">{m.keep_coming()}</p>
{:then found}
  {#if typeof found === 'function'}
    <p class="fault-text breaks" role="alert">{m.plan_file_refused({ name: file.name, reason: found() })}</p>
  {:else}
    <NewClassDialog title={m.material_load()} file={found} {onclose} />
  {/if}
{/await}
