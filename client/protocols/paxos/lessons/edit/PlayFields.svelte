<script lang="ts">
  import type { LessonRole } from '#shared/learning/lessons/goals.ts';
  import { OUTCOMES, type Outcome } from '#shared/protocols/paxos/lessons/lesson.ts';
  import { seatsOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import SettingsFields from '#client/game/room/settings/SettingsFields.svelte';
  import { lessonGoalWords, roleWords } from '#client/ui/words/lessons.ts';
  import { cast } from '../../words/cast.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import PlainField from '#client/learning/lessons/form/PlainField.svelte';
  import SelectField from '#client/learning/lessons/form/SelectField.svelte';
  import TicksField from '#client/learning/lessons/form/TicksField.svelte';

  let { editing }: { editing: EditedLesson } = $props();

  const chosen = $derived(editing.listAt('seats').filter((one): one is LessonRole => typeof one === 'string'));
  const roles: readonly LessonRole[] = $derived([...seatsOf(editing.settings.armies), 'red']);
</script>

<section class="stack-4" aria-labelledby="play-heading">
  <h2 class="heading-5" id="play-heading">{m.own_lesson_play()}</h2>
  <TicksField {editing} path="seats" legend={m.lesson_as()} options={roles} words={(role) => roleWords(role, cast)} />
  {#if chosen.length > 1}
    <SelectField
      label={m.own_lesson_first_seat()}
      value={chosen[0] ?? ''}
      options={[...new Set(chosen)].map((role) => [role, roleWords(role, cast)] as const)}
      onchoose={(first: LessonRole) => editing.set('seats', [first, ...chosen.filter((role) => role !== first)])}
    />
  {/if}
  <SettingsFields draft={editing} />
  <PlainField {editing} path="night" label={m.own_lesson_night()} unit={1000} otherwise={null} />
  <TicksField
    {editing}
    path="expect.outcome"
    legend={m.own_lesson_expect()}
    options={OUTCOMES}
    words={(kind: Outcome) => lessonGoalWords({ kind })}
  />
</section>
