<script lang="ts">
  import type { Snippet } from 'svelte';
  import Page from '../../ui/parts/Page.svelte';

  let { title, children }: { title: string; children: Snippet } = $props();
</script>

<Page {title}>
  <div class="page-body medium stack-4">
    <h1 class="heading-6">{title}</h1>
    {@render children()}
  </div>
</Page>
