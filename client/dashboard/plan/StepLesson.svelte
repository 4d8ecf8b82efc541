<script lang="ts">
  import type { OldStep as PlanStep } from '../../../shared/compat/views.ts';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { localized } from '../../words/lesson-texts.ts';
  import { choicesOf } from '../lessons/lesson-choices.ts';
  import { stepWords } from './plan-words.ts';
  import type { Named } from '../../../shared/protocols.ts';

  /** Chooses what a game step plays, from a list that says what each lesson is about. */
  interface Props {
    /** The meeting's protocol. */
    of: Named;
    step: PlanStep;
    ofClass: DeskView['lessons'];
    onchange: (lesson: PlanStep['lesson']) => void;
  }
  let { of, step, ofClass, onchange }: Props = $props();

  const uid = $props.id();
  const options = $derived([
    { id: null, title: m.plan_play_all(), about: m.plan_play_all_words() },
    { id: undefined, title: m.plan_play_free(), about: m.plan_play_free_words() },
    ...choicesOf(ofClass, [], of).map(({ id, title, lesson }) => ({
      id,
      title,
      about: lesson === null ? m.desk_lesson_class() : localized(lesson.idea),
    })),
  ]);
</script>

<details class="full-row">
  <summary>{stepWords(step, ofClass)}</summary>
  <div class="stack-2" role="radiogroup" aria-label={m.plan_edit_lesson()}>
    {#each options as { id, title, about }, i (i)}
      <label class="option">
        <input class="tick-box" type="radio" name={uid} checked={id === step.lesson} onchange={() => onchange(id)} />
        <span><b>{title}</b> <small class="muted">{about}</small></span>
      </label>
    {/each}
  </div>
</details>

<style>
  summary {
    align-content: center;
    min-height: var(--touch);
    cursor: pointer;
  }
  input {
    flex: none;
  }
  small {
    display: block;
  }
</style>
