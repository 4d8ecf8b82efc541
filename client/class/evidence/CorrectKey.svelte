<script lang="ts">
  import { correctedOptions } from '#shared/class/marks/keys/answer-keys.ts';
  import type { Scope } from '#shared/class/base/activities.ts';
  import { rightOptions, type InstructorQuestion } from '#shared/class/base/questions.ts';
  import { countPicks } from '#shared/class/meetings/ticket/ticket-contents.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import type { ClassModel } from '../base/class-model.svelte.ts';
  import { LiveQuery } from '../base/fetched.svelte.ts';
  import { m } from '#messages';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import AnswerText from '../../learning/questions/AnswerText.svelte';
  import TickBox from '../../ui/parts/TickBox.svelte';

  interface Props {
    scope: Scope;
    index: number;
    question: InstructorQuestion;
    model: Pick<ClassModel, 'teach' | 'request' | 'view' | 'may'>;
  }
  let { scope, index, question, model }: Props = $props();

  const uid = $props.id();
  let picked = $state<string | null>(null);
  let kept = $state<boolean | null>(null);
  let outcome = $state.raw<Refused | 'done' | null>(null);
  const before = $derived(rightOptions(question));
  const key = $derived(picked ?? question.key);
  const keep = $derived(kept ?? before.length > 1);
  const after = $derived(correctedOptions(question, { key, keep }));
  const isChanged = $derived(after.join() !== before.join());

  const marks = new LiveQuery(
    () => model.request('marks', { scope }),
    () => (isChanged && model.view?.role === 'instructor' ? model.view.marking.changes : null),
    { pause: () => 1000 },
  );

  function statusWords(): string {
    if (outcome !== null) return outcome === 'done' ? m.own_question_corrected() : refusalWords(outcome);
    if (!isChanged) return m.own_question_correct_hint();
    const tally = marks.answer?.own?.[index]?.tally;
    if (tally === undefined) return marks.refusal === null ? m.keep_coming() : refusalWords(marks.refusal);
    const gained = after.filter((id) => !before.includes(id));
    const lost = before.filter((id) => !after.includes(id));
    return m.own_question_effect({ gain: countPicks(tally, gained), lose: countPicks(tally, lost) });
  }

  async function correct(): Promise<void> {
    if (!isChanged) return;
    const correction = { ...scope, question: index, key, ...(keep && { keep }), seen: before };
    outcome = (await model.teach({ type: 'correct-key', ...correction })) ?? 'done';
  }
</script>

{#if model.may('co-instructor')}
  <details>
    <summary class="unfolds bold">{m.own_question_wrong_key()}</summary>
    <div class="stack-2" role="radiogroup" aria-label={m.own_question_options()}>
      {#each question.options as { id, text } (id)}
        <label class="option breaks">
          <input
            class="tick-box"
            type="radio"
            name={uid}
            checked={id === key}
            onchange={() => {
              picked = id;
              outcome = null;
            }}
          />
          <AnswerText of={question} {text} />
        </label>
      {/each}
    </div>
    {#if before.some((id) => id !== key)}
      <TickBox
        label={m.own_question_keep()}
        checked={keep}
        onchange={() => {
          kept = !keep;
          outcome = null;
        }}
      />
    {/if}
    <p class="small" role="status">{statusWords()}</p>
    <p>
      <button class="button" type="button" aria-disabled={!isChanged} onclick={() => void correct()}>
        {m.own_question_correct()}
      </button>
    </p>
  </details>
{/if}
