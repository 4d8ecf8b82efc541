<script lang="ts">
  import { m } from '../../../platform/i18n/generated/messages.js';

  /** What a player knows, and what the player cannot know. Either may be empty. */
  let { known, unknown }: { known: string; unknown: string } = $props();
</script>

<dl class="stack-1">
  {#each [[m.wait_known(), known], [m.wait_unknown(), unknown]] as [heading, words] (heading)}
    {#if words !== ''}
      <div>
        <dt class="eyebrow">{heading}</dt>
        <dd>{words}</dd>
      </div>
    {/if}
  {/each}
</dl>

<style>
  dl {
    align-content: center;
  }
  dd {
    line-height: 1.3;
  }
</style>
