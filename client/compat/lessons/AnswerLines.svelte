<script lang="ts">
  import type { Answer } from '../../../shared/compat/lessons/questions.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { seatLabel } from '../../ui/words/seats.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import type { Answered } from './answers.ts';
  import { askWords } from './script-words.ts';
  import { sentences } from '../../ui/words/text.ts';

  let { answers }: { answers: readonly Answered[] } = $props();

  function answerWords(answer: Answer): string {
    if (answer === null) return m.question_unknown();
    if (typeof answer === 'boolean') return answer ? m.class_yes() : m.class_no();
    return answer.length === 0 ? m.class_nobody() : answer.map(seatLabel).join(m.list_comma());
  }
</script>

<ul class="stack-3">
  {#each answers as { index, ask, answer, right } (index)}
    <li>
      <b>{askWords(ask)}</b>
      <p>
        {sentences([m.class_line_yours(), answerWords(answer)])}
        <span class="chip">
          <Icon name={right ? 'check' : 'close'} />{right ? m.class_line_right() : m.class_line_wrong()}
        </span>
      </p>
    </li>
  {/each}
</ul>
