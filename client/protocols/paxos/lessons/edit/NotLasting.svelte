<script lang="ts">
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import type { OwnLessons } from '../../../../learning/lessons/own-lessons.svelte.ts';

  let { own }: { own: OwnLessons } = $props();
</script>

{#if !own.lasting}<p class="callout" role="alert">{m.own_lesson_not_lasting()}</p>{/if}
