<script lang="ts">
  /** A bar for a share that the text beside it states. `good`: it counts right answers. */
  let { part, whole, good = false }: { part: number; whole: number; good?: boolean } = $props();
</script>

<span class="meter" aria-hidden="true">
  <span class={{ good }} style:width="{(100 * part) / Math.max(1, whole)}%"></span>
</span>

<style>
  span {
    display: block;
    height: var(--thickness, 0.5rem);
    border-radius: 4px;
  }
  .meter {
    background: var(--sunk);
  }
  .meter > span {
    background: var(--valley-line);
    transition: width var(--t-move) var(--ease);
    forced-color-adjust: none;
  }
  .meter > .good {
    background: var(--army-3);
  }
</style>
