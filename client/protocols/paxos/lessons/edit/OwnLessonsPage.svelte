<script lang="ts">
  import { tick } from 'svelte';
  import type { Lesson } from '#shared/protocols/paxos/lessons/lesson.ts';
  import { PAXOS_LESSONS } from '#shared/protocols/paxos/lessons/lessons.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { dateWords } from '#client/ui/words/dates.ts';
  import DropZone from './DropZone.svelte';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Page from '#client/ui/parts/Page.svelte';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { goToOwnLesson } from '#client/platform/browser/navigation.ts';
  import { localized } from '#client/ui/words/lesson-texts.ts';
  import BroughtList from './BroughtList.svelte';
  import { LessonImporter } from './lesson-intake.svelte.ts';
  import { nameOf, newLessonText } from './new-lesson.ts';
  import { exportLesson, ownLessons, type OwnLesson } from '#client/learning/lessons/own-lessons.svelte.ts';
  import SelectField from '#client/learning/lessons/form/SelectField.svelte';
  import { parseLesson } from '#shared/protocols/paxos/lessons/files/parse.ts';

  const own = ownLessons;
  own.look();
  const intake = new LessonImporter(own);

  let model = $state(PAXOS_LESSONS[0]?.id ?? '');
  let said = $state.raw<() => string>(() => '');
  let heading = $state<HTMLElement>();

  const models = $derived(PAXOS_LESSONS.map(({ id, title }) => [id, localized(title)] as const));
  const about = (what: string, lesson: OwnLesson): string => m.own_lesson_about({ what, name: nameOf(lesson) });

  function standing({ text }: OwnLesson): string {
    const checked = parseLesson(text);
    return checked.ok ? m.own_lesson_sound() : m.own_lesson_faults({ count: checked.faults.length });
  }

  async function write(lesson?: Lesson): Promise<void> {
    await goToOwnLesson(own.add(newLessonText(own, lesson)));
  }

  async function remove(lesson: OwnLesson): Promise<void> {
    own.remove(lesson.key);
    const name = nameOf(lesson);
    said = () => m.library_deleted({ name });
    await tick();
    // Move the focus to the heading, because the button that was pressed is gone.
    heading?.focus();
  }
</script>

<!-- Another tab may have changed the lessons. -->
<svelte:window onfocus={() => own.look()} />

<Page title={m.own_lessons_title()}>
  {#snippet bar()}<a class="button plain" href={withBase('/lessons')}>{m.course_title()}</a>{/snippet}
  <div class="page-body medium stack-5">
    <header class="stack-2">
      <h1 class="heading-6">{m.own_lessons_title()}</h1>
      <p class="readable muted large">{m.own_lessons_words()}</p>
    </header>
    {#if !own.lasting}<p class="callout" role="alert">{m.own_lesson_not_lasting()}</p>{/if}
    <div class="ways side-by-side">
      <section class="card stack-4 pad-4" aria-labelledby="new-heading">
        <h2 class="heading-5" id="new-heading">{m.own_lesson_new()}</h2>
        <SelectField
          label={m.own_lesson_copy_of()}
          value={model}
          options={models}
          onchoose={(id: string) => (model = id)}
        />
        <p class="wrap-2">
          <button class="button primary" onclick={() => void write(PAXOS_LESSONS.find(({ id }) => id === model))}>
            <Icon name="copy" />{m.own_lesson_copy()}
          </button>
          <button class="button" onclick={() => void write()}>{m.own_lesson_empty()}</button>
        </p>
      </section>
      <DropZone {intake} />
    </div>
    {#if intake.brought.length > 0}<BroughtList {intake} />{/if}
    <section class="stack-4" aria-labelledby="own-heading">
      <h2 class="heading-5" id="own-heading" tabindex="-1" bind:this={heading}>{m.library_kept_heading()}</h2>
      {#if own.all.length === 0}<p class="quiet">{m.own_lessons_none()}</p>{/if}
      <ul class="tiles">
        {#each own.all as lesson (lesson.key)}
          <li class="card pad-4 stack-2">
            <h3 class="heading-4 breaks"><a href={withBase(`/lessons/edit/${lesson.key}`)}>{nameOf(lesson)}</a></h3>
            <p class="small quiet">{standing(lesson)}&ensp;{m.own_lesson_changed({ when: dateWords(lesson.at) })}</p>
            <p class="wrap-2">
              <button
                class="button"
                aria-label={about(m.own_lesson_export(), lesson)}
                onclick={() => exportLesson(lesson.text)}
              >
                <Icon name="save" />{m.own_lesson_export()}
              </button>
              <SureButton
                deletes
                sure={m.keep_delete_sure()}
                label={about(m.keep_delete(), lesson)}
                onsure={() => void remove(lesson)}
              >
                {m.keep_delete()}
              </SureButton>
            </p>
          </li>
        {/each}
      </ul>
      <p class="hidden" role="status">{said()}</p>
    </section>
  </div>
</Page>

<style>
  .ways {
    --side: 22rem;
  }
  ul {
    --tile: 20rem;
  }
  li {
    align-content: start;
  }
  h3 a {
    color: inherit;
    text-decoration-thickness: 1px;
    text-underline-offset: 4px;
  }
</style>
