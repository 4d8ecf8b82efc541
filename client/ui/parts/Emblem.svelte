<script lang="ts">
  let { army }: { army: number } = $props();
</script>

<svg class="emblem a{army}" aria-hidden="true"><use href="#emblem-{army}" /></svg>
