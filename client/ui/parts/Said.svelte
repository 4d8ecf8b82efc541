<script lang="ts">
  import type { Text } from '../../../shared/learning/lessons/lesson.ts';
  import { saidIn } from '../words/lesson-texts.ts';

  let { text }: { text: Text } = $props();

  const said = $derived(saidIn(text));
</script>

<span lang={said.lang}>{said.words}</span>
