<script lang="ts">
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';

  /** What a waiting player knows, and what the player cannot know. Either may be empty. */
  let { known, unknown }: { known: string; unknown: string } = $props();
</script>

<dl class="stack-3">
  {#if known !== ''}
    <div>
      <Icon name="check" />
      <dt>{m.wait_known()}</dt>
      <dd>{known}</dd>
    </div>
  {/if}
  {#if unknown !== ''}
    <div>
      <Icon name="ask" />
      <dt>{m.wait_unknown()}</dt>
      <dd>{unknown}</dd>
    </div>
  {/if}
</dl>

<style>
  div {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 0.7rem;
  }
  div > :global(.icon) {
    grid-row: span 2;
    margin-top: 0.2rem;
  }
  dt {
    font: 700 var(--text-4) / 1.3 var(--font-display);
  }
  dd {
    font-size: var(--text-3);
    line-height: 1.4;
  }
</style>
