<script lang="ts">
  import { m } from '#messages';

  /** A name may contain any characters. It is deleted after a while, and is then null. */
  let { name }: { name: string | null } = $props();
</script>

{#if name === null}<i class="quiet">{m.room_nameless()}</i>{:else}<bdi class="breaks" translate="no">{name}</bdi>{/if}
