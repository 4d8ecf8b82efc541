<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    label?: string;
    checked: boolean;
    onchange?: (checked: boolean) => unknown;
    class?: string;
    children?: Snippet;
  }
  let { label, checked = $bindable(), onchange, class: look, children }: Props = $props();
</script>

<label class={['option', look]}>
  <input
    class="tick-box"
    type="checkbox"
    bind:checked
    onchange={({ currentTarget }) => onchange?.(currentTarget.checked)}
  />{label}{@render children?.()}
</label>
