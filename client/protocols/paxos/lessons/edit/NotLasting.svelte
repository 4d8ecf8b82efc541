<script lang="ts">
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { OwnLessons } from '../../../../learning/lessons/own-lessons.svelte.ts';

  let { own }: { own: OwnLessons } = $props();
</script>

{#if !own.lasting}<p role="alert">{m.own_lesson_not_lasting()}</p>{/if}

<style>
  p {
    padding: var(--s-3) var(--s-4);
    background: var(--away-soft);
    border-left: 4px solid var(--away);
  }
</style>
