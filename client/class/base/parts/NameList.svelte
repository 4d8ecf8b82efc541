<script lang="ts">
  import { m } from '#messages';

  let { label, students }: { label: string; students: readonly { readonly name: string | null }[] } = $props();
</script>

{#if students.length > 0}
  <p class="breaks">
    <b>{m.attempts_count({ status: label, count: students.length })}</b>
    {#each students as { name }, i (i)}{#if i > 0}{m.list_comma()}{/if}<bdi>{name ?? m.room_nameless()}</bdi>{/each}
  </p>
{/if}
