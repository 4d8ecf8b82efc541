<script lang="ts">
  import type { Standing } from '#shared/class/evidence/standing.ts';
  import Icon from '#client/ui/parts/Icon.svelte';

  /** The sign of a standing. It is only a picture, so its words must stand beside it. */
  let { standing }: { standing: Standing } = $props();
</script>

<span class={standing} aria-hidden="true">
  {#if standing === 'understood'}
    <Icon name="check" />
  {:else if standing === 'needs-work'}
    <Icon name="close" />
  {:else if standing === 'too-little'}
    ?
  {/if}
</span>

<style>
  span {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: 1.3em;
    height: 1.3em;
    border-radius: 4px;
    color: var(--ink-3);
    line-height: 1;
    vertical-align: middle;
  }
  span :global(.icon) {
    width: 0.95em;
    height: 0.95em;
    stroke-width: 3;
  }
  .understood {
    background: var(--army-3-soft);
    color: var(--army-3);
  }
  .needs-work {
    background: var(--away);
    color: var(--raised);
  }
  @media (forced-colors: active) {
    .needs-work {
      border: 2px solid;
    }
  }
</style>
