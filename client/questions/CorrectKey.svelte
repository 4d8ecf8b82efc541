<script lang="ts">
  import type { CorrectKey } from '../../shared/class/answer-keys.ts';
  import type { KeyedOwn } from '../../shared/class/class-question.ts';
  import type { Refused } from '../../shared/wire/refusal.ts';
  import { m } from '../i18n/generated/messages.js';
  import { refusalWords } from '../words/refusals.ts';

  /** Lets the instructor correct the key of their own question in a meeting's exit ticket. */
  interface Props {
    meeting: number;
    index: number;
    question: KeyedOwn;
    teach: (command: CorrectKey) => Promise<Refused | null>;
  }
  let { meeting, index, question, teach }: Props = $props();

  const uid = $props.id();
  let picked = $state<string | null>(null);
  let outcome = $state.raw<Refused | 'done' | null>(null);
  const key = $derived(picked ?? question.key);

  async function correct(): Promise<void> {
    if (key !== question.key) outcome = (await teach({ type: 'correct-key', meeting, question: index, key })) ?? 'done';
  }
</script>

<details>
  <summary>{m.own_question_wrong_key()}</summary>
  <div class="stack-2" role="radiogroup" aria-label={m.own_question_options()}>
    {#each question.options as { id, text } (id)}
      <label class="option breaks">
        <input
          class="tick-box"
          type="radio"
          name={uid}
          checked={id === key}
          onchange={() => ([picked, outcome] = [id, null])}
        />
        {text}
      </label>
    {/each}
  </div>
  <p>
    <button class="button" type="button" aria-disabled={key === question.key} onclick={() => void correct()}>
      {m.own_question_correct()}
    </button>
  </p>
  <p class="small muted" role="status">
    {outcome === null
      ? m.own_question_correct_hint()
      : outcome === 'done'
        ? m.own_question_corrected()
        : refusalWords(outcome)}
  </p>
</details>

<style>
  summary {
    min-height: var(--touch);
    padding: var(--s-2) 0;
    font-weight: 700;
    cursor: pointer;
  }
</style>
