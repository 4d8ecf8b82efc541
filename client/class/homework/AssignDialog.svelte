<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { courseTask } from '../../../shared/class/course-work.ts';
  import * as v from 'valibot';
  import type { RecordId } from '../../../shared/class/model/people.ts';
  import { questionSet } from '../../../shared/class/state/assignments.ts';
  import type { Difficulty } from '../../../shared/class/marks/diagnosis.ts';
  import { QUESTION_LIMITS, type OwnQuestion } from '../../../shared/class/model/questions.ts';
  import { ownQuestion } from '../../../shared/class/steps/step-rules.ts';
  import type { Outline } from '../../../shared/engine/game/outline.ts';
  import { protocolIn } from '../../../shared/engine/game/protocol-id.ts';
  import { LONGEST_TITLE } from '../../../shared/learning/lessons/schema.ts';
  import { classPuzzlesOf, allClassPuzzles } from '../../../shared/learning/puzzles/puzzles.ts';
  import { conceptsOf } from '../../../shared/learning/questions/concepts.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { classProtocols } from '../model/class-protocols.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Said from '../../ui/parts/Said.svelte';
  import Choice from '../../ui/parts/Choice.svelte';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import TextField from '../../ui/parts/TextField.svelte';
  import QuestionList from '../../learning/questions/QuestionList.svelte';
  import { BLANK_QUESTION, homeworkDraft } from '../../learning/questions/question-draft.ts';
  import { conceptWords, puzzleTitle } from '../../ui/words/by-id.ts';
  import { taskWords } from '../../ui/words/homework.ts';
  import { recordLabel } from '../../ui/words/identities.ts';
  import { refusalWords } from '../../ui/words/refusals.ts';
  import { byName } from '../model/by-name.ts';
  import DeadlineField from '../meetings/DeadlineField.svelte';
  import { watchRecords } from '../model/records.svelte.ts';
  import ChapterChoice from './ChapterChoice.svelte';
  import { choicesOf } from '../lessons/lesson-choices.ts';
  import LessonOptions from '../lessons/LessonOptions.svelte';
  import TaskChoice from './TaskChoice.svelte';

  /** Assigns a lesson, puzzles, questions or chapters of the course, to the class or to some of its students. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    /** Makes it practice on these concepts, for the students who missed them. */
    diagnosis?: readonly Difficulty[] | undefined;
    onclose: (isAssigned: boolean) => void;
  }
  let { model, view, diagnosis, onclose }: Props = $props();

  const uid = $props.id();
  /** Each kind of homework, with the part of a protocol that it needs. */
  const KINDS = [
    ['lesson', m.assign_kind_lesson, 'lessons'],
    ['questions', m.assign_kind_questions, 'questions'],
    ['puzzles', m.assign_kind_puzzles, 'puzzles'],
    ['course', m.assign_kind_course, 'puzzles'],
    ['own', m.assign_kind_own, 'teaching'],
  ] as const;
  /** Answers may still be arriving, and the form must not change under the instructor's hands. */
  const practice = untrack(() => diagnosis);
  const protocols = classProtocols();
  const protocol = untrack(() => protocolIn(protocols, view.settings.room));

  const kinds = KINDS.filter(([, , part]) => protocols.some((one) => one[part] !== undefined));

  let kind = $state(practice ? 'questions' : (kinds[0]?.[0] ?? 'lesson'));
  let concepts = $state(practice?.map(({ concept }) => concept) ?? [...conceptsOf(protocol.outline)]);
  let puzzles = $state(classPuzzlesOf(protocol.outline).slice(0, 3));
  let lesson = $state(choicesOf([protocol, ...protocols], [])[0]?.value);
  let items = $state.raw<readonly string[]>([]);
  const draft = untrack(() => homeworkDraft(view.code));
  const questions = $derived(draft.value ?? [BLANK_QUESTION]);
  let sealed = $state(true);
  let title = $state(practice ? m.assign_practice_title() : '');
  let counts = $state(!practice);
  let deadline = $state<DeadlineField>();
  let stage = $state<'editing' | 'sending' | 'assigned'>('editing');
  let error = $state.raw<(() => string) | null>(null);

  const choices = $derived(choicesOf(protocols, view.lessons));
  const picked = $derived(choices.find(({ value }) => value === lesson));
  const task = $derived(
    kind === 'puzzles'
      ? { kind, puzzles: allClassPuzzles(protocols).filter((id) => puzzles.includes(id)) }
      : questionSet([...concepts]),
  );
  /** Undefined while nothing is chosen. */
  const homework = $derived.by(() => {
    if (kind === 'lesson') return picked && { lesson: picked.id, own: picked.from === 'class' };
    if (kind === 'course') return items.length === 0 ? undefined : { task: courseTask(protocols, items) };
    if (kind === 'own') {
      const isSound = questions.length > 0 && v.is(v.array(ownQuestion(protocols)), questions);
      return isSound ? { task: { kind, questions, sealed } } : undefined;
    }
    return (kind === 'puzzles' ? puzzles : concepts).length === 0 ? undefined : { task };
  });
  const suggested = $derived(practice?.flatMap((one) => (concepts.includes(one.concept) ? one.missedBy : [])));

  let isForSome = $state(practice !== undefined);
  /** The selection follows `suggested` until the instructor changes it. */
  let selected = $state.raw<readonly RecordId[] | null>(null);
  let isChecked = $state(false);

  const records = untrack(() => watchRecords(model, () => isForSome));
  const everyone = $derived(records.all?.toSorted(byName) ?? []);
  const chosen = $derived(everyone.map(({ record }) => record).filter((id) => (selected ?? suggested)?.includes(id)));

  async function submit(event: SubmitEvent & { currentTarget: HTMLFormElement }): Promise<void> {
    event.preventDefault();
    const dialog = event.currentTarget.closest('dialog');
    const until = deadline?.read() ?? null;
    isChecked = true;
    if (homework === undefined)
      void tick().then(() => dialog?.querySelector('[role=alert]')?.scrollIntoView({ block: 'center' }));
    if (stage !== 'editing' || homework === undefined || (isForSome && chosen.length === 0) || until === 'invalid')
      return;
    stage = 'sending';
    const terms = {
      title: title.trim() || null,
      until,
      ...(isForSome && { records: chosen }),
      ...(!counts && { leftOut: true }),
    };
    const refusal = await model.teach({ type: 'assign', ...homework, ...terms });
    error = refusal && (() => refusalWords(refusal));
    stage = refusal === null ? 'assigned' : 'editing';
    if (refusal === null && kind === 'own') draft.value = null;
    // Closing the element, unlike removing it, returns the focus to the button that opened it.
    if (refusal === null) dialog?.close();
  }
</script>

<Dialog
  title={practice ? m.diagnosis_assign() : m.assign_new()}
  roomy={kind === 'own'}
  onclose={() => onclose(stage === 'assigned')}
>
  <form class="stack-3" onsubmit={(event) => void submit(event)} novalidate>
    {#if !practice}
      <div class="wrap-0-3" role="radiogroup" aria-label={m.assign_kind()}>
        {#each kinds as [value, words] (value)}
          <label class="option">
            <input class="tick-box" type="radio" name={uid} {value} bind:group={kind} />{words()}
          </label>
        {/each}
      </div>
    {/if}
    {#if kind === 'lesson'}
      <select class="select wide-select" aria-label={m.assign_lesson()} bind:value={lesson}>
        <LessonOptions {choices} />
      </select>
      {#if picked?.lesson}<p><Said text={picked.lesson.idea} /></p>{/if}
      <p class="small quiet">{m.assign_level()}</p>
    {:else if kind === 'course'}
      <ChapterChoice bind:chosen={items} />
    {:else if kind === 'own'}
      <QuestionList
        {questions}
        of={view.settings.room}
        most={QUESTION_LIMITS.inHomework}
        checked={isChecked}
        onchange={(changed: readonly OwnQuestion[]) => (draft.value = changed)}
      />
      <Choice
        legend={m.assign_keys()}
        options={[
          [true, m.assign_keys_later(), m.assign_keys_later_words()],
          [false, m.assign_keys_now(), m.assign_keys_now_words()],
        ]}
        value={sealed}
        onchange={(value: boolean) => (sealed = value)}
      />
    {:else}
      {#if kind === 'puzzles'}
        <TaskChoice
          legend={m.assign_kind_puzzles()}
          itemsOf={classPuzzlesOf}
          words={puzzleTitle}
          bind:chosen={puzzles}
        />
      {:else}
        {@const itemsOf = (outline: Outline) =>
          conceptsOf(outline).filter((one) => practice?.some(({ concept }) => concept === one) ?? true)}
        <TaskChoice legend={m.assign_concepts()} {itemsOf} words={conceptWords} bind:chosen={concepts} />
      {/if}
      {@const words = kind === 'puzzles' ? m.assign_puzzles_words() : m.assign_questions_words()}
      <p class="small quiet">{homework === undefined ? m.assign_choose() : `${taskWords(task)} · ${words}`}</p>
    {/if}
    <label class="option"><input class="tick-box" type="checkbox" bind:checked={counts} />{m.book_counts()}</label>
    <Choice
      legend={m.assign_to()}
      options={[
        [false, m.assign_to_all()],
        [true, m.assign_to_some(), m.assign_to_count({ count: chosen.length })],
      ]}
      value={isForSome}
      onchange={(value: boolean) => (isForSome = value)}
    />
    {#if isForSome}
      <div class="tick-columns" role="group" aria-label={m.assign_to_some()}>
        {#each everyone as student (student.record)}
          {@const others = chosen.filter((id) => id !== student.record)}
          <label class="option breaks">
            <input
              class="tick-box"
              type="checkbox"
              checked={chosen.includes(student.record)}
              onchange={({ currentTarget }) =>
                (selected = currentTarget.checked ? [...others, student.record] : others)}
            /><bdi>{recordLabel(student)}</bdi>
          </label>
        {:else}
          <p class="quiet full-row">{records.all === null ? m.keep_coming() : m.grades_nobody()}</p>
        {/each}
      </div>
      {#if isChecked && chosen.length === 0}<p class="fault-text" role="alert">{m.assign_to_nobody()}</p>{/if}
    {/if}
    <TextField
      id="{uid}-title"
      label={m.assign_title()}
      bind:value={title}
      maxlength={LONGEST_TITLE}
      autocomplete="off"
    />
    <DeadlineField bind:this={deadline} />
    {#if error !== null}<p class="fault-text" role="alert">{error()}</p>{/if}
    <p class="send">
      <button class="button primary" aria-disabled={stage !== 'editing' || !homework}>{m.assign_button()}</button>
    </p>
  </form>
</Dialog>

<style>
  /* A long list of students must not hide the button. */
  @media (min-height: 501px) {
    .send {
      position: sticky;
      bottom: calc(-1 * var(--s-4));
      padding: var(--s-2) 0;
      background: var(--raised);
    }
    form :global(input) {
      scroll-margin-bottom: 5rem;
    }
  }
</style>
