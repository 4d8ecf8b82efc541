<script lang="ts">
  import type { Text } from '#shared/learning/lessons/lesson.ts';
  import { withLang } from '../words/lesson-texts.ts';

  let { text }: { text: Text } = $props();

  const said = $derived(withLang(text));
</script>

<span lang={said.lang}>{said.words}</span>
