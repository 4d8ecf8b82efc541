<script lang="ts">
  import type { Lesson } from '#shared/learning/lessons/lesson.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { classProtocols } from '../../base/class-protocols.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { writeJson } from '#client/learning/lessons/json-text.ts';
  import { exportLesson, jsonIn, ownLessons } from '#client/learning/lessons/own-lessons.svelte.ts';
  import { localized } from '#client/ui/words/lesson-texts.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { goToOwnLesson } from '#client/platform/browser/navigation.ts';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';

  let { model, view }: DashboardProps = $props();

  const files = classProtocols().find(({ lessonFiles }) => lessonFiles !== undefined)?.lessonFiles;
  ownLessons.look();
  /** Null if the text has a fault. */
  const lessonIn = (text: string): Lesson | null => files?.lessonIn(jsonIn(text)) ?? null;
  const drafts = $derived(ownLessons.all.flatMap(({ text }) => lessonIn(text) ?? []));

  let said = $state.raw<() => string>(() => '');
  let refusal = $state.raw<Failure | null>(null);

  async function withWhole(id: string, use: (text: string) => void): Promise<void> {
    const reply = await model.request('lesson', { lesson: id });
    refusal = reply.ok ? null : reply;
    if (reply.ok) use(writeJson(reply.lesson));
  }

  /** Opens the lesson as a draft in this browser. Reuses an existing draft with the same content. */
  function edit(text: string): void {
    const wanted = written(text);
    const same = wanted === null ? undefined : ownLessons.all.find((one) => written(one.text) === wanted);
    void goToOwnLesson(same?.key ?? ownLessons.add(text));
  }

  function written(text: string): string | null {
    const lesson = lessonIn(text);
    return lesson === null ? null : JSON.stringify(lesson);
  }

  async function save(lesson: Lesson): Promise<void> {
    if ((await model.teach({ type: 'keep-lesson', lesson })) !== null) return;
    said = () => m.dashboard_lesson_saved({ title: localized(lesson.title) });
  }

  async function drop({ id, title }: Pick<Lesson, 'id' | 'title'>): Promise<void> {
    if ((await model.teach({ type: 'drop-lesson', lesson: id })) !== null) return;
    said = () => m.dashboard_lesson_dropped({ title: localized(title) });
  }
</script>

<!-- A lesson may have been written in another tab. -->
<svelte:window onfocus={() => ownLessons.look()} />

{#snippet action(what: string, name: string, onclick: () => unknown)}
  <button class="button" aria-label={m.own_lesson_about({ what, name })} {onclick}>{what}</button>
{/snippet}

<div class="stack-2">
  {#if view.lessons.length === 0}<p class="quiet">{m.dashboard_lesson_own_none()}</p>{/if}
  <ul class="stack-2">
    {#each view.lessons as lesson (lesson.id)}
      {const title = $derived(localized(lesson.title))}
      {const label = $derived(m.own_lesson_about({ what: m.keep_delete(), name: title }))}
      <li class="line-2 ruled">
        <b class="stretched breaks"><bdi>{title}</bdi></b>
        {@render action(m.dashboard_lesson_edit(), title, () => withWhole(lesson.id, edit))}
        {@render action(m.own_lesson_export(), title, () => withWhole(lesson.id, exportLesson))}
        <SureButton sure={m.keep_delete_sure()} {label} onsure={() => void drop(lesson)}>
          {m.keep_delete()}
        </SureButton>
      </li>
    {/each}
    {#each drafts as lesson, i (i)}
      {const title = $derived(localized(lesson.title))}
      <li class="line-2 ruled">
        <b class="stretched breaks"><bdi>{title}</bdi> <span class="chip">{m.dashboard_lesson_browser()}</span></b>
        {@render action(m.dashboard_lesson_save(), title, () => save(lesson))}
      </li>
    {/each}
  </ul>
  <p class="no-gap" role="status">{said()}</p>
  <Fault of={refusal} />
  <p><a class="button" href={withBase('/lessons/edit')}>{m.dashboard_lesson_write()}</a></p>
</div>
