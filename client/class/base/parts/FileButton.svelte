<script lang="ts">
  /** Any file can be chosen, so that an unsupported one gets an explanation. */
  interface Props {
    label: string;
    plain?: boolean;
    multiple?: boolean;
    onfile: (first: File, ...others: File[]) => unknown;
  }
  let { label, plain = false, multiple = false, onfile }: Props = $props();

  let input = $state<HTMLInputElement>();

  function choose({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
    const [first, ...others] = field.files ?? [];
    if (first !== undefined) onfile(first, ...others);
    // The same file may be chosen again once it is corrected.
    field.value = '';
  }
</script>

<button class={['button', { plain }]} type="button" onclick={() => input?.click()}>{label}</button>
<input hidden type="file" aria-label={label} bind:this={input} {multiple} onchange={choose} />
