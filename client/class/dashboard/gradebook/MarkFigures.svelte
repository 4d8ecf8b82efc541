<script lang="ts">
  /** The few figures that lead a student's or a mark's dialog. */
  let { figures }: { figures: readonly (readonly [label: string, value: string, remark?: string])[] } = $props();
</script>

<dl class="breaks">
  {#each figures as [label, value, remark] (label)}
    <div>
      <dt class="small muted">{label}</dt>
      <dd class="heading-4">{value}</dd>
      {#if remark}<dd class="small quiet">{remark}</dd>{/if}
    </div>
  {/each}
</dl>

<style>
  dl {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s-2) var(--s-5);
    margin: 0;
  }
  dd {
    margin: 0;
  }
</style>
