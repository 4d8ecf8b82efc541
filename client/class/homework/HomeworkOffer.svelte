<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { homeworkTitle, homeworkWords } from '../../ui/words/homework.ts';
  import { listed } from '../../ui/words/text.ts';
  import { currentKey } from '../meetings/meeting-list.ts';
  import { homeworkAfter, isOpen, sectionsToMeet } from '../meetings/term.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import HomeworkForms from './HomeworkForms.svelte';

  /** The current meeting's homework, which the wrap-up offers while the students are still in the room. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();
  const mayEdit = $derived(model.may('co-instructor'));
  const own = $derived(homeworkAfter(view, currentKey(view)));
  /** Earlier releases tied no draft to a meeting, so the next one in line stands in. */
  const spare = $derived(homeworkAfter(view, null).filter((one) => 'id' in one));
  const homework = $derived(own.length > 0 ? own : spare.slice(0, 1));
  const toMeet = $derived(sectionsToMeet(view));
  let forms = $state<HomeworkForms>();
</script>

{#if mayEdit || homework.length > 0}
  <h3 class="heading-5" id={uid}>{m.homework_heading()}</h3>
  <div class="card pad-4 stack-2 breaks" role="group" aria-labelledby={uid}>
    <div class="stack-3 no-gap" aria-live="polite">
      {#each homework as one, at (at)}
        {@const title = homeworkTitle(one)}
        <div class="stack-1">
          <p class="bold"><bdi>{title}</bdi></p>
          {#if one.title !== null}<p class="small muted">{homeworkWords(one)}</p>{/if}
          {#if !('id' in one)}
            <p>
              {#if !isOpen(one, Date.now())}{m.homework_closed()}
              {:else if one.until === null}{m.homework_assigned()}
              {:else}{m.homework_assigned_until({ time: deadlineWords(one.until) })}{/if}
            </p>
          {:else if mayEdit}
            <p>
              <button
                class="button"
                aria-label={m.assign_about({ what: m.draft_assign(), title })}
                onclick={() => void forms?.edit(one.id, true)}
              >
                {m.draft_assign()}
              </button>
            </p>
          {:else}<p>{m.draft_not_yours()}</p>{/if}
        </div>
      {/each}
    </div>
    {#if mayEdit && toMeet.length > 0 && homework.some((one) => 'id' in one)}
      <p class="small muted">{m.homework_others_too({ sections: listed(toMeet) })}</p>
    {/if}
    {#if mayEdit && own.length === 0}
      {#if homework.length === 0}<p class="muted">{m.homework_none()}</p>{/if}
      <p><button class="button" onclick={() => forms?.add(currentKey(view))}>{m.homework_add()}</button></p>
    {/if}
  </div>
  <HomeworkForms bind:this={forms} {model} {view} />
{/if}
