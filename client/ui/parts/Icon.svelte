<script lang="ts">
  import type { IconName } from './drawings.ts';

  let { name }: { name: IconName } = $props();
</script>

<svg class="icon" aria-hidden="true"><use href="#i-{name}" /></svg>
