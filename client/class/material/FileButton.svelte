<script lang="ts">
  /** Any file can be chosen, so that an unsupported one gets an explanation. */
  let { label, plain = false, onfile }: { label: string; plain?: boolean; onfile: (file: File) => unknown } = $props();

  let input = $state<HTMLInputElement>();

  function choose(field: HTMLInputElement): void {
    const file = field.files?.[0];
    if (file !== undefined) onfile(file);
    // The same file may be chosen again once it is corrected.
    field.value = '';
  }
</script>

<button class="button" class:plain type="button" onclick={() => input?.click()}>{label}</button>
<input
  hidden
  type="file"
  aria-label={label}
  bind:this={input}
  onchange={({ currentTarget }) => choose(currentTarget)}
/>
