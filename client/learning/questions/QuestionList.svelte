<script lang="ts">
  import { tick } from 'svelte';
  import type { OwnQuestion } from '#shared/class/base/questions.ts';
  import type { Named } from '#shared/engine/game/protocol-id.ts';
  import { m } from '#messages';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { BLANK_QUESTION } from './question-draft.ts';
  import QuestionForm from './QuestionForm.svelte';

  interface Props {
    questions: readonly OwnQuestion[];
    of: Named;
    most: number;
    checked?: boolean;
    onchange: (questions: readonly OwnQuestion[]) => void;
  }
  let { questions, of, most, checked = false, onchange }: Props = $props();

  let list = $state<HTMLElement>();

  async function add(): Promise<void> {
    onchange([...questions, BLANK_QUESTION]);
    await tick();
    [...(list?.querySelectorAll('section') ?? [])].at(-1)?.querySelector('textarea')?.focus();
  }

  async function remove(index: number): Promise<void> {
    onchange(questions.filter((_, i) => i !== index));
    await tick();
    list?.querySelector<HTMLElement>('.add')?.focus();
  }
</script>

<div class="stack-3 one-column" bind:this={list}>
  {#each questions as question, i (i)}
    <section class="ruled stack-2 one-column" aria-label={m.own_question_numbered({ number: i + 1 })}>
      <header class="spread wrap-2">
        <b class="heading-3">{m.own_question_numbered({ number: i + 1 })}</b>
        <SureButton sure={m.own_question_remove_sure()} onsure={() => remove(i)}>{m.own_question_remove()}</SureButton>
      </header>
      <QuestionForm
        {question}
        {of}
        {checked}
        onchange={(changed: OwnQuestion) => onchange(questions.with(i, changed))}
      />
    </section>
  {/each}
  {#if questions.length < most}
    <p><button class="add button" type="button" onclick={add}>{m.own_question_add()}</button></p>
  {/if}
</div>
