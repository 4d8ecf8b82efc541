<script lang="ts">
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import type { UploadChoices, MarksUploadPreview } from './upload-preview.ts';

  let { plan, bonus = $bindable() }: { plan: MarksUploadPreview; bonus: UploadChoices['bonus'] } = $props();
</script>

{#if plan.tooHigh > 0}
  <p class="fault-text" role="alert">{m.upload_too_high({ count: plan.tooHigh })}</p>
{:else if plan.bonuses > 0}
  <Choice
    legend={m.upload_bonus({ count: plan.bonuses })}
    options={[
      ['keep', m.upload_bonus_keep()],
      ['cap', m.upload_bonus_cap()],
    ]}
    value={bonus}
    onchange={(one: UploadChoices['bonus']) => (bonus = one)}
  />
{/if}
