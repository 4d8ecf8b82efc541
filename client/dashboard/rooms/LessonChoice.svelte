<script lang="ts">
  import { untrack } from 'svelte';
  import type { Lesson } from '../../../shared/lessons/lesson.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { ownLessons } from '../../lessons/own-lessons.svelte.ts';
  import Said from '../../lessons/Said.svelte';
  import { localized } from '../../words/lesson-texts.ts';
  import { refusalWords } from '../../words/refusals.ts';
  import Icon from '../../parts/Icon.svelte';
  import { levelWords } from '../../room/settings-choices.ts';
  import type { RoomCardModel } from './room-card-model.svelte.ts';
  import { titleIn } from '../lessons/lesson-titles.ts';
  import { choicesOf, settingsFor, valueOf, type Choice } from '../lessons/lesson-choices.ts';
  import LessonOptions from '../lessons/LessonOptions.svelte';
  import type { LessonNote } from '../../../shared/room/settings.ts';

  /** Chooses the lesson for all rooms, or for the selected rooms. */
  interface Props {
    model: ClassModel;
    view: DeskView;
    targets: readonly RoomCardModel[];
    everywhere: boolean;
    /** The rooms' current lesson. */
    now: LessonNote | undefined;
  }
  let { model, view, targets, everywhere, now }: Props = $props();

  const uid = $props.id();
  const own = ownLessons;
  own.look();

  /** Null while the selection is the current lesson. */
  let chosen = $state<string | null>(null);
  /** The class's own lessons that were fetched so far. */
  let fetched = $state.raw<readonly Lesson[]>([]);
  let said = $state.raw<() => string>(() => '');
  let failed = $state.raw<(() => string) | null>(null);
  let busy = $state(false);

  const choices = $derived(choicesOf(view.lessons, own.all, view.settings.room));
  const value = $derived(chosen ?? valueOf(now));
  const picked = $derived(choices.find((one) => one.value === value) ?? null);
  const shown = $derived(
    picked === null ? null : (picked.lesson ?? fetched.find(({ id }) => id === picked.id) ?? null),
  );
  const missing = $derived(picked !== null && shown === null ? picked.id : null);
  /** True if the rooms play a lesson that the class no longer has. */
  const gone = $derived(value !== '' && picked === null);
  /** Only the class's settings can change a room's number of armies. */
  const unfit = $derived(!everywhere && shown !== null && shown.armies !== view.settings.room.armies);

  $effect(() => {
    if (missing !== null) void untrack(() => wholeOf({ id: missing, lesson: null }));
  });

  /** The lesson's current version; null if the class does not have it. */
  async function wholeOf({ id, lesson }: Pick<Choice, 'id' | 'lesson'>): Promise<Lesson | null> {
    if (lesson !== null) return lesson;
    const reply = await model.request('lesson', { lesson: id });
    if (!reply.ok) {
      failed = () => refusalWords(reply);
      return null;
    }
    note(reply.lesson);
    return reply.lesson;
  }

  function note(lesson: Lesson): void {
    fetched = [...fetched.filter(({ id }) => id !== lesson.id), lesson];
  }

  /** Stores the lesson in the class. The dashboard's notices show a refusal. */
  async function keep(lesson: Lesson): Promise<boolean> {
    const refusal = await model.teach({ type: 'keep-lesson', lesson });
    if (refusal === null) note(lesson);
    return refusal === null;
  }

  async function once(act: () => Promise<(() => string) | null>): Promise<void> {
    if (busy) return;
    busy = true;
    failed = null;
    said = () => '';
    said = (await act()) ?? (() => '');
    busy = false;
  }

  async function save(): Promise<(() => string) | null> {
    if (picked?.from !== 'browser' || picked.lesson === null) return null;
    const { id, title, lesson } = picked;
    if (!(await keep(lesson))) return null;
    chosen = `class/${id}`;
    return () => m.desk_lesson_saved({ title });
  }

  async function set(): Promise<(() => string) | null> {
    if (unfit || gone) return null;
    const choice = picked;
    const lesson = choice === null ? null : await wholeOf(choice);
    if (choice !== null && lesson === null) return null;
    if (choice?.from === 'browser' && lesson !== null && !(await keep(lesson))) return null;
    const settings = settingsFor(
      choice === null || lesson === null ? null : { from: choice.from, lesson },
      view.settings.room,
    );
    const rooms = everywhere ? [] : targets;
    const refusals = everywhere
      ? [await model.teach({ type: 'settle', settings: { ...view.settings, room: settings } })]
      : await Promise.all(rooms.map(({ model: room }) => room.arrange({ type: 'settle', settings })));
    const refused = refusals.find((one) => one !== null) ?? null;
    if (refused !== null) {
      if (!everywhere) failed = () => refusalWords(refused);
      return null;
    }
    chosen = null;
    return () =>
      lesson === null ? m.desk_lesson_chosen_free() : m.desk_lesson_chosen({ title: localized(lesson.title) });
  }
</script>

<!-- A lesson may have been written in another tab. -->
<svelte:window onfocus={() => own.look()} />

<div class="readable stack-2">
  <label class="bold" for={uid}>{m.desk_lesson_choose()}</label>
  <select class="select wide-select" id={uid} {value} onchange={(event) => (chosen = event.currentTarget.value)}>
    <option value="">{m.desk_lesson_free()}</option>
    {#if gone && now !== undefined}<option {value}>{titleIn(now)}</option>{/if}
    <LessonOptions {choices} />
  </select>
  {#if shown !== null}
    <p><Said text={shown.idea} /></p>
    <p class="wrap-2">
      <span class="chip">{m.lesson_minutes({ minutes: shown.minutes })}</span>
      <span class="chip">{levelWords(shown.level)}</span>
      <span class="chip">{m.armies_count({ armies: shown.armies })}</span>
    </p>
  {/if}
  {#if picked?.from === 'browser'}<p class="small quiet">{m.desk_lesson_saves()}</p>{/if}
  {#if unfit}<p id="{uid}-unfit">{m.desk_lesson_unfit()}</p>{/if}
  <p class="wrap-2">
    <button
      class="button primary"
      aria-disabled={busy || unfit || gone}
      aria-describedby={unfit ? `${uid}-unfit` : null}
      onclick={() => void once(set)}
    >
      {value === '' ? m.desk_lesson_set_free() : m.desk_lesson_set()}
    </button>
    {#if picked?.from === 'browser'}
      <button class="button" aria-disabled={busy} onclick={() => void once(save)}>
        <Icon name="save" />{m.desk_lesson_save()}
      </button>
    {/if}
  </p>
  <p class="no-gap" role="status">{said()}</p>
  {#if failed !== null}<p class="fault-text" role="alert">{failed()}</p>{/if}
  <p class="small quiet">{m.desk_lesson_hint()}</p>
</div>
