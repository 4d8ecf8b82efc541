<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { courseItems, courseTask } from '#shared/class/homework/course-work.ts';
  import * as v from 'valibot';
  import type { RecordId } from '#shared/class/base/people.ts';
  import { masterySet, questionSet } from '#shared/class/homework/task-presets.ts';
  import { QUESTION_LIMITS, type OwnQuestion } from '#shared/class/base/questions.ts';
  import { ownQuestionSchema } from '#shared/class/meetings/steps/step-rules.ts';
  import type { Practice, SavedHomeworkDraft } from '#shared/class/homework/homework.ts';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { findMeeting } from '#shared/class/meetings/meeting-list.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { LONGEST_TITLE } from '#shared/learning/lessons/schema.ts';
  import { conceptsOf, type Concept } from '#shared/learning/questions/concepts.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { m } from '#messages';
  import Said from '#client/ui/parts/Said.svelte';
  import Choice from '#client/ui/parts/Choice.svelte';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import TextField from '#client/ui/parts/TextField.svelte';
  import QuestionList from '#client/learning/questions/QuestionList.svelte';
  import { BLANK_QUESTION, homeworkDraft } from '#client/learning/questions/question-draft.ts';
  import { homeworkTaskWords } from '#client/ui/words/homework.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import DeadlineField from '../../base/parts/DeadlineField.svelte';
  import { watchRecords } from '../../people/records.svelte.ts';
  import { usualDeadline } from '../../meetings/term.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import MeetingSelect from './MeetingSelect.svelte';
  import LaptopNote from './LaptopNote.svelte';
  import ChapterChoice from './ChapterChoice.svelte';
  import { choicesOf } from '../../meetings/lessons/lesson-choices.ts';
  import LessonOptions from '../../meetings/lessons/LessonOptions.svelte';
  import ConceptChoice from '../../evidence/ConceptChoice.svelte';
  import { StoredDraft as BrowserDraft } from '#client/platform/browser/stored-draft.svelte.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import TickBox from '#client/ui/parts/TickBox.svelte';
  import PracticeChoice from './PracticeChoice.svelte';
  import StudentChoice from './StudentChoice.svelte';

  interface Props extends DashboardProps {
    /** If set, the homework is practice, in which each student gets only the concepts that they are chosen for. */
    proposed?: Practice | undefined;
    draft?: SavedHomeworkDraft | undefined;
    /** The instructor has asked to assign the draft, so Enter does that. */
    isDue?: boolean | undefined;
    meeting?: MeetingKey | undefined;
    taught?: readonly Concept[] | undefined;
    onclose: (isAssigned: boolean) => void;
  }
  let { model, view, proposed, draft, isDue = false, meeting: given, taught, onclose }: Props = $props();

  const uid = $props.id();
  /** Each kind of homework, with the part of a protocol that it needs. */
  const KINDS = [
    ['questions', m.assign_kind_questions, 'questions'],
    ['lesson', m.assign_kind_lesson, 'lessons'],
    ['course', m.assign_kind_course, 'puzzles'],
    ['own', m.assign_kind_own, 'teaching'],
  ] as const;
  let practice = $state.raw(untrack(() => proposed));
  const practised = $derived(practice?.filter(({ records }) => records.length > 0));
  const protocols = classProtocols();
  let meeting = $state(untrack(() => draft?.homework.meeting ?? given ?? null));
  const followed = $derived(meeting === null ? undefined : findMeeting(view.meetings, meeting));
  const protocol = untrack(() => protocolIn(protocols, followed ?? view.settings.room));

  const kinds = KINDS.filter(([, , part]) => protocols.some((one) => one[part] !== undefined));

  const saved = untrack(() => draft?.homework);
  const game = saved && 'lesson' in saved ? saved : undefined;
  const sheet = saved && 'task' in saved ? saved.task : undefined;
  let replaces = $state(untrack(() => draft?.id));

  const FORM = v.object({
    kind: v.picklist(kinds.map(([value]) => value)),
    title: v.string(),
    isSealed: v.optional(v.boolean()),
    isOnce: v.optional(v.boolean()),
    counts: v.boolean(),
    due: v.nullish(v.string()),
    lesson: v.optional(v.string()),
    concepts: v.optional(v.array(v.string())),
    items: v.nullish(v.array(v.string())),
    isForSome: v.optional(v.boolean()),
    selected: v.nullish(v.array(v.string())),
  });
  const path = untrack(() => (draft ? `${view.code}/${draft.id}` : view.code));
  /** The form reopens as it was left. Practice always starts from what is proposed. */
  const isPractice = untrack(() => proposed !== undefined);
  const unfinished = isPractice
    ? { value: null }
    : new BrowserDraft<v.InferOutput<typeof FORM>>(`homework-draft/${path}/form`, (value) => v.is(FORM, value));
  const left = unfinished.value;

  const savedKind = game ? 'lesson' : sheet?.kind === 'puzzles' ? 'course' : sheet?.kind;
  const firstConcepts =
    sheet?.kind === 'questions' ? sheet.concepts : untrack(() => taught ?? conceptsOf(protocol.outline));
  let kind = $state(isPractice ? 'questions' : (left?.kind ?? savedKind ?? kinds[0]?.[0] ?? 'lesson'));
  let ticked = $state([...(left?.concepts ?? firstConcepts)]);
  const concepts = $derived(practised?.map(({ concept }) => concept) ?? ticked);
  let lesson = $state(
    left?.lesson ??
      (game ? `${game.own ? 'class' : 'ladder'}/${game.lesson}` : choicesOf([protocol, ...protocols], [])[0]?.value),
  );
  const savedItems = sheet?.kind === 'course' || sheet?.kind === 'puzzles' ? courseItems(protocols, sheet) : null;
  let items = $state.raw<readonly string[]>(left?.items ?? savedItems ?? []);
  const typed = homeworkDraft(path);
  const questions = $derived(typed.value ?? (sheet?.kind === 'own' ? sheet.questions : [BLANK_QUESTION]));
  let sealed = $state(left?.isSealed ?? (sheet?.kind !== 'own' || sheet.sealed));
  const wasOnce = sheet?.kind === 'questions' && sheet.inARow === undefined;
  let isOnce = $state(left?.isOnce ?? wasOnce);
  let title = $state(isPractice ? m.assign_practice_title() : (left?.title ?? saved?.title ?? ''));
  let counts = $state(left?.counts ?? (!isPractice && !saved?.leftOut));
  let due = $state(left?.due ?? null);
  let deadline = $state<DeadlineField>();
  /** A draft keeps its deadline, unless it is being assigned and has none that is still to come. */
  const offeredDeadline = $derived(
    saved && (!isDue || (saved.until ?? 0) > Date.now()) ? saved.until : usualDeadline(view, meeting, Date.now()),
  );
  /** Whether the primary button assigns rather than saves. Homework for a future meeting is saved as a draft by default. */
  const leadsWithAssign = $derived(draft ? isDue : followed?.number !== null);
  let stage = $state<'editing' | 'sending' | 'assigned'>('editing');
  let error = $state.raw<(() => string) | null>(null);

  const deleted = $derived(game?.copy && !view.lessons.some(({ id }) => id === game.lesson) ? [game.copy] : []);
  const choices = $derived(choicesOf(protocols, [...view.lessons, ...deleted]));
  const picked = $derived(choices.find(({ value }) => value === lesson));
  const task = $derived(
    sheet?.kind === 'questions' && concepts.join() === sheet.concepts.join() && isOnce === wasOnce
      ? sheet
      : (isOnce ? questionSet : masterySet)([...concepts]),
  );
  /** Undefined while nothing is chosen. */
  const homework = $derived.by(() => {
    if (kind === 'lesson') return picked && { lesson: picked.id, own: picked.from === 'class' };
    if (kind === 'course' && sheet && items === savedItems) return { task: sheet };
    if (kind === 'course') return items.length === 0 ? undefined : { task: courseTask(protocols, items) };
    if (kind === 'own') {
      const isSound = questions.length > 0 && v.is(v.array(ownQuestionSchema(protocols)), questions);
      return isSound ? { task: { kind, questions, sealed } } : undefined;
    }
    return concepts.length === 0 ? undefined : { task };
  });

  let isForSome = $state(left?.isForSome ?? false);
  let selected = $state.raw<readonly RecordId[]>(left?.selected ?? []);
  /** A field reports its last change as the dialog closes, which must not bring the saved form back. */
  let isSaved = false;
  let isChecked = $state(false);

  const records = untrack(() => watchRecords(model, () => isForSome || isPractice));
  const chosen = $derived(records.all?.map(({ record }) => record).filter((id) => selected.includes(id)) ?? []);
  /** Homework for some students can't be a draft. */
  const mustAssign = $derived(isForSome || isPractice);

  function keep(): void {
    if (isSaved) return;
    const lists = { concepts, items: items === savedItems ? null : [...items], selected: [...selected] };
    unfinished.value = { kind, title, isSealed: sealed, isOnce, counts, due, lesson, isForSome, ...lists };
  }

  async function drop(): Promise<void> {
    if (replaces === undefined) return;
    await model.teach({ type: 'drop-draft', draft: replaces });
    isSaved = true;
    unfinished.value = null;
    onclose(false);
  }

  async function submit(event: Event & { currentTarget: HTMLElement }, assigns: boolean): Promise<void> {
    event.preventDefault();
    const dialog = event.currentTarget.closest('dialog');
    const until = deadline?.read({ isNew: assigns }) ?? null;
    isChecked = true;
    if (homework === undefined)
      void tick().then(() => dialog?.querySelector('[role=alert]')?.scrollIntoView({ block: 'center' }));
    if (stage !== 'editing' || homework === undefined || (isForSome && chosen.length === 0) || until === 'invalid')
      return;
    stage = 'sending';
    const whole = {
      ...homework,
      title: title.trim() || null,
      until,
      meeting: followed?.key ?? null,
      ...(!counts && { leftOut: true }),
    };
    const refusal = await model.teach(
      assigns
        ? {
            type: 'assign',
            ...whole,
            ...(isForSome && { records: chosen }),
            ...(practised && { practice: practised }),
            ...(replaces !== undefined && { draft: replaces }),
          }
        : { type: 'save-draft', homework: whole, ...(replaces !== undefined && { replaces }) },
    );
    error = refusal && (() => refusalWords(refusal));
    if (refusal?.code === 'changed-meanwhile') {
      error = m.draft_changed;
      replaces = undefined;
      model.refusal = null;
    }
    stage = refusal === null && assigns ? 'assigned' : 'editing';
    if (refusal !== null) return;
    isSaved = true;
    unfinished.value = null;
    if (kind === 'own') typed.value = null;
    // Closing the element, unlike removing it, returns the focus to the button that opened it.
    dialog?.close();
  }
</script>

<Dialog
  title={isPractice ? m.diagnosis_assign() : leadsWithAssign ? m.assign_new() : m.draft_edit_title()}
  roomy={kind === 'own'}
  onclose={() => onclose(stage === 'assigned')}
>
  <form
    class="stack-3"
    onsubmit={(event) => void submit(event, leadsWithAssign || mustAssign)}
    oninput={keep}
    onchange={keep}
    novalidate
  >
    <DeadlineField bind:this={deadline} bind:typed={due} stored={offeredDeadline} onedit={keep} />
    <LaptopNote {view} />
    {#if !isPractice}
      <div class="tiles" style:--tile="13rem" style:gap="0" role="radiogroup" aria-label={m.assign_kind()}>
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
      {#if picked?.lesson}
        <p><Said text={picked.lesson.idea} /></p>
      {/if}
      <p class="small quiet">{m.assign_level()}</p>
    {:else if kind === 'course'}
      <ChapterChoice bind:chosen={items} />
    {:else if kind === 'own'}
      <QuestionList
        {questions}
        of={view.settings.room}
        most={QUESTION_LIMITS.inHomework}
        checked={isChecked}
        onchange={(changed: readonly OwnQuestion[]) => (typed.value = changed)}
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
      {#if proposed && practice}
        <PracticeChoice {proposed} students={records.all} bind:chosen={practice} />
      {:else}
        <ConceptChoice first={protocol.outline} bind:chosen={ticked} />
      {/if}
      {#if homework === undefined}
        <p class="small quiet">{m.assign_choose()}</p>
      {:else}
        <Choice
          legend={m.assign_tries()}
          options={[
            [false, m.assign_mastery(), m.assign_mastery_words({ inARow: task.inARow ?? 0 })],
            [true, m.assign_once(), `${homeworkTaskWords(task)} · ${m.assign_questions_words()}`],
          ]}
          value={isOnce}
          onchange={(value: boolean) => (isOnce = value)}
        />
      {/if}
    {/if}
    <TickBox label={m.book_counts()} bind:checked={counts} />
    {#if !isPractice}
      <Choice
        legend={m.assign_to()}
        options={[
          [false, m.assign_to_all()],
          [true, m.assign_to_some(), m.assign_to_count({ count: chosen.length })],
        ]}
        value={isForSome}
        onchange={(value: boolean) => (isForSome = value)}
      />
    {/if}
    {#if isForSome}
      <StudentChoice
        label={m.assign_to_some()}
        students={records.all}
        {chosen}
        onchange={(some: readonly RecordId[]) => (selected = some)}
      />
    {/if}
    <Fault of={isForSome && isChecked && chosen.length === 0 ? m.assign_to_nobody : null} />
    <TextField label={m.assign_title()} bind:value={title} maxlength={LONGEST_TITLE} />
    <MeetingSelect {view} value={meeting} onchange={(key: MeetingKey | null) => (meeting = key)} />
    <Fault of={error} />
    <p class="dialog-foot wrap-2">
      <!-- Enter presses the first button, and must not publish a draft that is only being edited. -->
      {#each mustAssign ? [true] : [leadsWithAssign, !leadsWithAssign] as assigns, i (assigns)}
        <button
          class={['button', { primary: i === 0 }]}
          type={i === 0 ? 'submit' : 'button'}
          aria-disabled={stage !== 'editing' || !homework}
          onclick={i === 0 ? undefined : (event) => void submit(event, assigns)}
        >
          {assigns ? m.assign_button() : m.draft_save()}
        </button>
      {/each}
      {#if replaces !== undefined}
        <SureButton sure={m.draft_drop_sure()} onsure={() => void drop()}>
          {m.keep_delete()}
        </SureButton>
      {/if}
    </p>
  </form>
</Dialog>

<style>
  form :global(input) {
    scroll-margin-bottom: 5rem;
  }
</style>
