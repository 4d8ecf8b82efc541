<script lang="ts">
  let { figures }: { figures: readonly (readonly [label: string, value: string, remark?: string])[] } = $props();
</script>

<dl class="wrap-2-4 breaks">
  {#each figures as [label, value, remark] (label)}
    <div>
      <dt class="small muted">{label}</dt>
      <dd class="heading-4">{value}</dd>
      {#if remark}<dd class="small quiet">{remark}</dd>{/if}
    </div>
  {/each}
</dl>
