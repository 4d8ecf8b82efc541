<script lang="ts">
  import type { PlayStep } from '#shared/class/meetings/agenda/agenda.ts';
  import { defaultSettings } from '#shared/engine/room/settings.ts';
  import ClassLessons from '../lessons/ClassLessons.svelte';
  import { choicesOf, lessonTitleById } from '../lessons/lesson-choices.ts';
  import LessonOptions from '../lessons/LessonOptions.svelte';
  import { m } from '#messages';
  import Said from '#client/ui/parts/Said.svelte';
  import Fold from '#client/ui/parts/Fold.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import { SettingsEditor } from '#client/game/room/settings/settings-editor.svelte.ts';
  import SettingsFields from '#client/game/room/settings/SettingsFields.svelte';
  import type { EditorProps } from './step-views.ts';

  let { model, view, protocol, step, onchange }: Omit<EditorProps<'play'>, 'checked'> = $props();

  const protocols = offeredProtocols();

  const choices = $derived(choicesOf([protocol], view.lessons));
  /** The class's own lesson hides a built-in one with the same id. */
  const picked = $derived(choices.findLast(({ id }) => id === step.lesson));
  const value = $derived.by(() => {
    if (step.settings !== undefined) return 'settings';
    return step.lesson === null ? 'guided' : (picked?.value ?? 'unchanged');
  });

  const draft = new SettingsEditor(protocols, {
    settings: () => step.settings ?? null,
    waits: () => false,
    settle: (settings) => play({ settings }),
  });

  function play(what: Pick<PlayStep, 'lesson' | 'settings'>): void {
    const rest = { ...step };
    delete rest.lesson;
    delete rest.settings;
    onchange({ ...rest, ...what });
  }

  function choose(chosen: string): void {
    if (chosen === 'settings') play({ settings: defaultSettings(protocol.outline) });
    else play({ lesson: choices.find((one) => one.value === chosen)?.id ?? null });
  }
</script>

<div class="stack-3">
  <label class="stack-1">
    <b>{m.plan_play_what()}</b>
    <select class="select wide-select" {value} onchange={({ currentTarget }) => choose(currentTarget.value)}>
      {#if value === 'unchanged'}
        <option {value}>
          {step.lesson ? lessonTitleById([protocol], step.lesson, view.lessons) : m.plan_play_free()}
        </option>
      {/if}
      <option value="guided">{m.plan_play_all()}</option>
      <option value="settings">{m.plan_play_own()}</option>
      <LessonOptions {choices} />
    </select>
  </label>
  {#if value === 'settings'}
    <SettingsFields {draft} />
  {:else if value === 'guided'}
    <p class="muted">{m.plan_play_all_words()}</p>
  {:else if picked?.lesson}
    <p class="muted">
      <Said text={picked.lesson.idea} />
      <span class="chip">{m.lesson_minutes({ minutes: picked.lesson.minutes })}</span>
    </p>
  {:else if step.lesson && picked === undefined}
    <p class="fault-text">{m.plan_play_missing()}</p>
  {/if}
  <Fold heading={m.dashboard_lesson_own()}><ClassLessons {model} {view} /></Fold>
</div>
