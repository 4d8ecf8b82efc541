<script lang="ts">
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import type { ScriptAnswer } from './answers.ts';
  import { scriptAnswerWords, askWords } from './script-words.ts';
  import { sentences } from '#client/ui/words/text.ts';

  let { answers }: { answers: readonly ScriptAnswer[] } = $props();
</script>

<ul class="stack-3">
  {#each answers as { index, ask, answer, right } (index)}
    <li>
      <b>{askWords(ask)}</b>
      <p>
        {sentences([m.class_line_yours(), scriptAnswerWords(answer)])}
        <span class="chip">
          <Icon name={right ? 'check' : 'close'} />{right ? m.class_line_right() : m.class_line_wrong()}
        </span>
      </p>
    </li>
  {/each}
</ul>
