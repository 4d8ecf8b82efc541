<script lang="ts">
  import { m } from '#messages';
  import TickBox from '#client/ui/parts/TickBox.svelte';

  interface Props {
    label: string;
    names: readonly string[];
    checked: boolean;
    onchange: (checked: boolean) => void;
  }
  let { label, names, checked, onchange }: Props = $props();
</script>

<div class="callout breaks">
  <TickBox class="bold" {label} {checked} {onchange} />
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
  <p class="short-list small" tabindex="0">
    {#each names as name, i (i)}{#if i > 0}{m.list_comma()}{/if}<bdi translate="no">{name}</bdi>{/each}
  </p>
</div>
