<script lang="ts">
  import type { Role } from '../../../shared/lessons/goals.ts';
  import { OUTCOMES } from '../../../shared/lessons/lesson.ts';
  import { seatsOf } from '../../../shared/paxos/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import SettingsFields from '../../room/SettingsFields.svelte';
  import { goalWords, roleWords } from '../../words/lessons.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import PlainField from './PlainField.svelte';
  import SelectField from './SelectField.svelte';

  /** Edits how a lesson is played: the room settings, the playable roles, and the expected outcome with bots. */
  let { editing }: { editing: EditedLesson } = $props();

  const chosen = $derived(editing.listAt('seats').filter((one): one is Role => typeof one === 'string'));
  /** Includes selected seats of removed armies, so that the author can deselect them. */
  const roles = $derived([...new Set<Role>([...seatsOf(editing.settings.armies), 'red', ...chosen])]);
  const outcomes = $derived(editing.listAt('expect.outcome'));

  function toggled<One>(list: readonly One[], one: One, on: boolean): readonly One[] {
    return on ? [...list, one] : list.filter((other) => other !== one);
  }
</script>

{#snippet tick(words: string, on: boolean, path: string, change: (on: boolean) => void)}
  <label class="option">
    <input
      type="checkbox"
      checked={on}
      data-path={path}
      onchange={(event) => change(event.currentTarget.checked)}
    />{words}
  </label>
{/snippet}

<section class="stack-4" aria-labelledby="play-heading">
  <h2 id="play-heading">{m.own_lesson_play()}</h2>
  <fieldset>
    <legend class="legend">{m.lesson_as()}</legend>
    <div class="ticks">
      {#each roles as role (role)}
        {@render tick(roleWords(role), chosen.includes(role), 'seats', (on) =>
          editing.set('seats', toggled(chosen, role, on)),
        )}
      {/each}
    </div>
    {#if editing.faultAt('seats') !== null}<p class="fault-text">{editing.faultAt('seats')}</p>{/if}
  </fieldset>
  {#if chosen.length > 1}
    <SelectField
      label={m.own_lesson_first_seat()}
      value={chosen[0] ?? ''}
      options={chosen.map((role) => [role, roleWords(role)] as const)}
      onchoose={(first: Role) => editing.set('seats', [first, ...chosen.filter((role) => role !== first)])}
    />
  {/if}
  <SettingsFields draft={editing} />
  <PlainField {editing} path="night" label={m.own_lesson_night()} unit={1000} otherwise={null} />
  <fieldset>
    <legend class="legend">{m.own_lesson_expect()}</legend>
    <div class="ticks">
      {#each OUTCOMES as outcome (outcome)}
        {@render tick(goalWords({ kind: outcome }), outcomes.includes(outcome), 'expect.outcome', (on) =>
          editing.set('expect.outcome', toggled(outcomes, outcome, on)),
        )}
      {/each}
    </div>
    {#if editing.faultAt('expect.outcome') !== null}<p class="fault-text">
        {editing.faultAt('expect.outcome')}
      </p>{/if}
  </fieldset>
</section>

<style>
  h2 {
    font: 700 var(--text-5) / 1.2 var(--font-display);
  }
  .ticks {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s-4);
  }
</style>
