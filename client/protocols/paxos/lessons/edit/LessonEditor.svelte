<script lang="ts">
  import { untrack } from 'svelte';
  import type { LessonFault } from '#shared/learning/lessons/fault.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import StartButton from '#client/learning/lessons/StartButton.svelte';
  import { EditedLesson } from './edited-lesson.svelte.ts';
  import DecisionFields from './DecisionFields.svelte';
  import FaultList from '#client/learning/lessons/form/FaultList.svelte';
  import { focusField } from '#client/learning/lessons/form/focus-field.ts';
  import GoalFields from './GoalFields.svelte';
  import JsonField from './JsonField.svelte';
  import type { TextRange } from '#client/learning/lessons/json-text.ts';
  import { nameOf } from './new-lesson.ts';
  import { exportLesson, type OwnLesson, type OwnLessons } from '#client/learning/lessons/own-lessons.svelte.ts';
  import PlayFields from './PlayFields.svelte';
  import QuestionFields from './QuestionFields.svelte';
  import SceneFields from './SceneFields.svelte';
  import StoryFields from './StoryFields.svelte';
  import { SCRIPT_FORMAT } from '#shared/protocols/paxos/lessons/scripts/format.ts';

  /** Edits a custom lesson, with a form for common fields and JSON text for all. Every change is saved at once. */
  let { own, kept }: { own: OwnLessons; kept: OwnLesson } = $props();

  // A different lesson gets a new component.
  const key = untrack(() => kept.key);
  const editing = new EditedLesson(
    () => own.find(key)?.text ?? '',
    (text) => own.change(key, text),
  );

  let json = $state<{ show: (stretch: TextRange) => void }>();

  const lesson = $derived(editing.lesson);
  const standing = $derived.by(() => {
    const count = editing.faults.length;
    if (lesson === null) return m.own_lesson_faults({ count });
    return count === 0 ? m.own_lesson_sound() : m.own_lesson_warnings({ count });
  });

  async function show(fault: LessonFault): Promise<void> {
    if (!(await focusField(fault.path))) json?.show(editing.rangeOf(fault));
  }

  const isVersion1 = $derived(editing.at('format') === SCRIPT_FORMAT);
</script>

<header class="stack-3">
  <h1 class="heading-6 breaks">{nameOf(editing)}</h1>
  <p class="line-2 bold" role="status">
    {#if editing.faults.length > 0}<Icon name="warn" />{:else}<Icon name="check" />{/if}{standing}
  </p>
  <div class="line-2">
    {#if lesson !== null}
      <StartButton {lesson} own>{m.own_lesson_try()}</StartButton>
    {:else}
      <button class="button" aria-disabled="true" aria-describedby="try-why">{m.own_lesson_try()}</button>
      <span class="small quiet" id="try-why">{m.own_lesson_try_why()}</span>
    {/if}
    <button class="button" onclick={() => exportLesson(editing.text)}>
      <Icon name="save" />{m.own_lesson_export()}
    </button>
  </div>
</header>
<div class="desk stack-4 one-column">
  <section class="no-gap" aria-label={m.own_lesson_faults_heading()}>
    {#if editing.faults.length > 0}
      <FaultList faults={editing.faults} label={m.own_lesson_faults_heading()} onshow={show} />
    {/if}
  </section>
  <div class="form stack-3">
    {#if editing.isForm}
      <StoryFields {editing} />
      {#if !isVersion1}<SceneFields {editing} />{/if}
      <PlayFields {editing} />
      <GoalFields {editing} />
      <DecisionFields {editing} />
      {#if isVersion1}<QuestionFields {editing} />{/if}
    {:else}
      <p>{m.own_lesson_no_form()}</p>
    {/if}
  </div>
  <div class="text sticky-top"><JsonField {editing} bind:this={json} /></div>
</div>

<style>
  .desk {
    align-items: start;
    gap: var(--s-4) var(--s-6);
  }
  .form {
    gap: var(--s-6);
  }
  @media (min-width: 62rem) {
    .desk {
      grid-template: auto 1fr / minmax(0, 1fr) minmax(0, 1fr);
    }
    .form {
      grid-area: 1 / 1 / 3;
    }
    .text {
      --pinned: var(--s-4);
      grid-area: 2 / 2;
    }
  }
</style>
