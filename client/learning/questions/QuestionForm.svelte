<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { keyOwnQuestion, QUESTION_LIMITS, type OwnQuestion } from '#shared/class/base/questions.ts';
  import { protocolIn, type Named } from '#shared/engine/game/protocol-id.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { showFormulaErrors } from '../../ui/parts/Formula.svelte';
  import Icon from '../../ui/parts/Icon.svelte';
  import LimitedField from '../../ui/parts/LimitedField.svelte';
  import { offeredProtocols } from '../../protocol.ts';
  import { optionLetter } from '../../ui/words/discussion.ts';
  import OptionStamps from './OptionStamps.svelte';
  import PositionView from './PositionView.svelte';
  import { questionErrorsOf, withoutOption } from './question-draft.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { questionWords } from './words.ts';
  import RichFields from './RichFields.svelte';
  import AnswerText from './AnswerText.svelte';

  /** Edits an instructor's question beside a preview. `onchange` gets every draft, valid or not. */
  interface Props {
    question: OwnQuestion;
    of: Named;
    checked?: boolean;
    onchange: (question: OwnQuestion) => void;
  }
  let { question, of, checked = false, onchange }: Props = $props();

  showFormulaErrors();

  const protocols = offeredProtocols();
  const uid = $props.id();

  let form = $state<HTMLElement>();
  /** A new question shows no errors for missing fields until the instructor leaves it. */
  let isLeft = $state(untrack(() => question.text !== ''));
  const isChecked = $derived(checked || isLeft);

  const { text, options, answer, explanation = '', rich } = $derived(question);
  const asked = $derived(keyOwnQuestion(protocolIn(protocols, of).outline, question));
  const faults = $derived(questionErrorsOf(question));
  const answerFault = $derived(isChecked ? faults.answer : null);

  function setConcept(id: string): void {
    const rest = { text, options, answer, ...(explanation !== '' && { explanation }), ...(rich && { rich }) };
    const concept = conceptsOf(protocolIn(protocols, of).outline).find((one) => one === id);
    onchange(concept === undefined ? rest : { ...rest, concept });
  }

  /** The pressed button may be gone afterwards, so the focus moves to an option. */
  async function changeOptions(changed: OwnQuestion, focus: number): Promise<void> {
    onchange(changed);
    await tick();
    form?.querySelectorAll<HTMLElement>('input[type=text]')[Math.min(focus, changed.options.length - 1)]?.focus();
  }

  function onfocusout({ relatedTarget }: FocusEvent): void {
    if (relatedTarget instanceof Node && form?.contains(relatedTarget) === false) isLeft = true;
  }
</script>

{#snippet fault(id: string, words: string | null)}
  {#if words !== null}<p id="{uid}-{id}-fault" class="fault-text small" role="alert">{words}</p>{/if}
{/snippet}

<div class="form side-by-side" bind:this={form} {onfocusout}>
  <div class="stack-3 one-column">
    <RichFields {rich} onrich={() => onchange({ ...question, rich: true })}>
      <LimitedField
        label={m.own_question_text()}
        value={text}
        most={QUESTION_LIMITS.text}
        rows={3}
        fault={isChecked ? faults.text : null}
        oninput={(value: string) => onchange({ ...question, text: value })}
      />
      <fieldset
        class="stack-1 one-column"
        role="radiogroup"
        tabindex="-1"
        aria-invalid={answerFault !== null && faults.options.every((one) => one === null)}
        aria-describedby={answerFault === null ? null : `${uid}-answer-fault`}
      >
        <legend class="muted small">{m.own_question_options()}</legend>
        {#each asked.options as { id, text: option }, i (id)}
          {const letter = $derived(optionLetter(asked, id))}
          {const optionFault = $derived(isChecked || option !== '' ? (faults.options[i] ?? null) : null)}
          <div class="row-2">
            <label class="option bold">
              <input
                class="tick-box"
                type="radio"
                name="{uid}-answer"
                aria-label={m.own_question_is_right({ letter })}
                checked={i === answer}
                onchange={() => onchange({ ...question, answer: i })}
              />{letter}
            </label>
            <input
              class="code-text"
              type="text"
              dir="auto"
              value={option}
              aria-label={m.own_question_option({ letter })}
              aria-invalid={optionFault !== null}
              aria-describedby={optionFault === null ? null : `${uid}-${id}-fault`}
              oninput={({ currentTarget }) => onchange({ ...question, options: options.with(i, currentTarget.value) })}
            />
            {#if options.length > 2}
              <button
                class="button plain square"
                type="button"
                aria-label={m.own_question_remove_option({ letter })}
                onclick={({ detail }) => detail > 1 || changeOptions(withoutOption(question, i), i)}
              >
                <Icon name="bin" />
              </button>
            {/if}
          </div>
          {@render fault(id, optionFault)}
        {/each}
        {@render fault('answer', answerFault)}
        {#if options.length < QUESTION_LIMITS.options}
          <p>
            <button
              class="button"
              type="button"
              onclick={() => changeOptions({ ...question, options: [...options, ''] }, options.length)}
            >
              {m.own_question_add_option()}
            </button>
          </p>
        {/if}
      </fieldset>
      <LimitedField
        label={m.own_question_explanation()}
        value={explanation}
        most={QUESTION_LIMITS.explanation}
        rows={2}
        oninput={(value: string) => onchange({ ...question, explanation: value })}
      />
    </RichFields>
    <div class="stack-1 one-column">
      <label class="muted small" for="{uid}-concept">{m.own_question_concept()}</label>
      <select
        id="{uid}-concept"
        class="select"
        value={asked.concept ?? ''}
        onchange={({ currentTarget }) => setConcept(currentTarget.value)}
      >
        <option value="">{m.own_question_no_concept()}</option>
        {#each conceptsOf(protocolIn(protocols, of).outline) as concept (concept)}
          <option value={concept}>
            {conceptWords(concept)}
          </option>
        {/each}
      </select>
    </div>
  </div>
  <div class="preview stack-3 one-column breaks" role="group" aria-labelledby="{uid}-preview">
    <p id="{uid}-preview" class="eyebrow">{m.own_question_preview()}</p>
    <p class="heading-4">{questionWords(protocols, asked)}</p>
    <PositionView question={asked} />
    <!-- The options repeat the fields, so they would only add stops for the keyboard. -->
    <div inert><OptionStamps question={asked} key={asked.key} /></div>
    {#if explanation !== ''}
      <div><AnswerText of={asked} text={explanation} /></div>
    {/if}
  </div>
</div>

<style>
  .form {
    --side: 18rem;
  }
  input[type='text'] {
    min-width: 0;
    min-height: var(--touch);
    font-family: inherit;
  }
  [aria-invalid='true'] {
    border-color: var(--violation);
  }
  .option,
  .square {
    flex: none;
  }
  .option {
    min-width: var(--touch);
  }
  .preview {
    padding: var(--s-3) var(--s-4);
    border: 1px dashed var(--line);
    border-radius: var(--r-control);
  }
</style>
