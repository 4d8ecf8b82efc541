<script lang="ts">
  import type { HelpLevel } from '../../shared/game/header.ts';
  import { m } from '../i18n/generated/messages.js';

  let { level }: { level: HelpLevel } = $props();

  const words = $derived.by(() => {
    switch (level) {
      case 'guided':
        return m.letter_level_guided();
      case 'coached':
        return m.letter_level_coached();
      case 'exam':
        return m.letter_level_exam();
    }
  });
</script>

<span class="chip">{words}</span>
