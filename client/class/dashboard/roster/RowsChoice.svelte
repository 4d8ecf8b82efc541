<script lang="ts">
  import { m } from '../../../platform/i18n/generated/messages.js';

  /** A tick box that applies to some rows of a table, with the names in them. */
  interface Props {
    label: string;
    names: readonly string[];
    checked: boolean;
    onchange: (checked: boolean) => void;
  }
  let { label, names, checked, onchange }: Props = $props();
</script>

<div class="choice breaks">
  <label class="option bold">
    <input class="small-tick-box" type="checkbox" {checked} onchange={() => onchange(!checked)} />{label}
  </label>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (what scrolls can be reached) -->
  <p class="small" tabindex="0">
    {#each names as name, i (i)}{#if i > 0}{m.list_comma()}{/if}<bdi translate="no">{name}</bdi>{/each}
  </p>
</div>

<style>
  .choice {
    padding: var(--s-1) var(--s-3) var(--s-2);
    border-radius: var(--r-control);
    background: var(--away-soft);
  }
  input {
    flex: none;
  }
  p {
    max-height: 6rem;
    overflow: auto;
  }
</style>
