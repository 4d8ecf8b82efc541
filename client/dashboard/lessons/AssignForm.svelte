<script lang="ts">
  import { untrack } from 'svelte';
  import { questionSet, type Task } from '../../../shared/class/assignments.ts';
  import { ALL_SOLVABLE, solvableOf } from '../../../shared/puzzles/puzzles.ts';
  import { conceptsOf } from '../../../shared/questions/concepts.ts';
  import { LONGEST_TITLE } from '../../../shared/lessons/schema.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Said from '../../lessons/Said.svelte';
  import Fold from '../../parts/Fold.svelte';
  import TextField from '../../parts/TextField.svelte';
  import { roleWords } from '../../words/lessons.ts';
  import { taskWords } from '../../words/homework.ts';
  import { puzzleTitle } from '../../words/puzzles.ts';
  import { conceptWords } from '../../questions/words.ts';
  import DeadlineField from '../DeadlineField.svelte';
  import { choicesOf } from './lesson-choices.ts';
  import LessonOptions from './LessonOptions.svelte';
  import TaskChoice from './TaskChoice.svelte';

  /** Assigns a lesson (built-in or stored in the class), puzzles, or a set of generated questions. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();

  const choices = $derived(choicesOf(view.lessons, []));

  const KINDS = [
    ['lesson', m.assign_kind_lesson],
    ['questions', m.assign_kind_questions],
    ['puzzles', m.assign_kind_puzzles],
  ] as const;

  let open = $state(false);
  let kind = $state<(typeof KINDS)[number][0]>('lesson');
  // Homework can be on either protocol, and starts out on the meeting's.
  let concepts = $state(untrack(() => [...conceptsOf(view.settings.room)]));
  let puzzles = $state(untrack(() => solvableOf(view.settings.room).slice(0, 3)));
  let chosen = $state<string | null>(null);
  const picked = $derived(choices.find(({ value }) => value === chosen) ?? choices[0] ?? null);
  const task = $derived<Task>(
    kind === 'puzzles'
      ? { kind, puzzles: ALL_SOLVABLE.filter((id) => puzzles.includes(id)) }
      : questionSet([...concepts]),
  );
  /** Null while nothing is chosen. */
  const homework = $derived.by(() => {
    if (kind === 'lesson') return picked && { lesson: picked.id, own: picked.from === 'class' };
    return (kind === 'puzzles' ? puzzles : concepts).length === 0 ? null : { task };
  });
  let title = $state('');
  let deadline = $state<DeadlineField>();
  let busy = $state(false);

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (busy || homework === null) return;
    const until = deadline?.read();
    if (until === undefined || until === 'invalid') return;
    busy = true;
    const refusal = await model.teach({
      type: 'assign',
      ...homework,
      title: title.trim() === '' ? null : title.trim(),
      until,
    });
    busy = false;
    if (refusal !== null) return;
    [title, open] = ['', false];
  }
</script>

<Fold heading={m.assign_new()} bind:open>
  <form class="stack-3" onsubmit={(event) => void submit(event)} novalidate>
    <div class="wrap-0-3" role="radiogroup" aria-label={m.assign_kind()}>
      {#each KINDS as [value, words] (value)}
        <label class="option">
          <input class="tick-box" type="radio" name="{uid}-kind" {value} bind:group={kind} />{words()}
        </label>
      {/each}
    </div>
    {#if kind === 'questions'}
      <TaskChoice legend={m.assign_concepts()} itemsOf={conceptsOf} words={conceptWords} bind:chosen={concepts} />
    {:else if kind === 'puzzles'}
      <TaskChoice legend={m.assign_kind_puzzles()} itemsOf={solvableOf} words={puzzleTitle} bind:chosen={puzzles} />
    {:else}
      <label class="muted small" for="{uid}-lesson">{m.assign_lesson()}</label>
      <select
        class="select wide-select"
        id="{uid}-lesson"
        value={picked?.value}
        onchange={(event) => (chosen = event.currentTarget.value)}
      >
        <LessonOptions {choices} />
      </select>
      {#if picked?.lesson}
        <div>
          <p><Said text={picked.lesson.idea} /></p>
          <p class="quiet">
            {m.assign_roles({
              roles: picked.lesson.seats.map((role) => roleWords(role, picked.lesson ?? {})).join(m.list_comma()),
            })}
          </p>
        </div>
      {/if}
    {/if}
    <TextField
      id="{uid}-title"
      label={m.assign_title()}
      bind:value={title}
      maxlength={LONGEST_TITLE}
      autocomplete="off"
    />
    <DeadlineField bind:this={deadline} />
    <p class="small quiet">
      {#if kind === 'lesson'}{m.assign_level()}{:else if homework === null}{m.assign_choose()}{:else}<b>
          {taskWords(task)}
        </b>
        · {kind === 'puzzles' ? m.assign_puzzles_words() : m.assign_questions_words()}{/if}
    </p>
    <p><button class="button primary" aria-disabled={busy || homework === null}>{m.assign_button()}</button></p>
  </form>
</Fold>

<style>
  form {
    max-width: 34rem;
  }
  label {
    margin-bottom: calc(-1 * var(--s-2));
  }
</style>
