<script lang="ts">
  import { datedName, FILE_TYPES, saveFile } from '#client/platform/browser/save-file.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** Downloads a file whose contents have to be fetched first. If `text` gives null, there is nothing to download yet. */
  let { stem, label, text }: { stem: string; label: string; text: () => Promise<string | Failure | null> } = $props();

  let refusal = $state.raw<Failure | null>(null);

  export async function save(): Promise<void> {
    const made = await text();
    refusal = typeof made === 'string' ? null : made;
    if (typeof made === 'string') saveFile(datedName(stem, 'csv'), made, FILE_TYPES.csv);
  }
</script>

<button class="button" onclick={() => void save()}><Icon name="save" />{label}</button>
<Fault of={refusal} />
