<script lang="ts" module>
  import type { DashboardDiscussion } from '#shared/class/meetings/discussion/discussion-views.ts';
  import type { DiscussStep } from '#shared/class/meetings/agenda/agenda.ts';
  import { conceptsOf } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import StepLayout from '../rooms/StepLayout.svelte';
  import FlagBox from './FlagBox.svelte';
  import Finale from './discuss/Finale.svelte';
  import GameFilm from './discuss/GameFilm.svelte';
  import Shortlist from './discuss/Shortlist.svelte';
  import { firstPictureIndex, isPutRight } from './discuss/shots.ts';
  import VoteResults from './discuss/VoteResults.svelte';
  import VoteWall from './discuss/VoteWall.svelte';
  import type { EditorProps, StepContext, StepAction, StepInfo, StepPanelProps } from './step-views.ts';
  import { votingActions } from './voting.ts';

  /** Turns to a neighbouring picture of the film, or out of it at either end. Null unless the film is showing. */
  function turning({ number, film, stage }: DashboardDiscussion, by: 1 | -1): StepAction | null {
    if (film === null || film.shot === null || (isPutRight(film) && by === 1)) return null;
    const shot = film.shot + by;
    const command = { type: 'show-shot', discussion: number, shot } as const;
    if (shot >= firstPictureIndex(film) && shot in film.shots)
      return { name: by === 1 ? m.discuss_shot_next() : m.discuss_shot_back(), command };
    return {
      name: stage === 'revealed' ? m.discuss_the_answer() : m.discuss_ask(),
      command: { ...command, shot: null },
    };
  }

  /** The order is the shortlist, the votes and the answer. A film plays only on request, and leads back to where it began. */
  function next(at: StepContext<'discuss'>): StepAction | null {
    const { discussion } = at.view;
    const name = at.step.concept === undefined ? m.discuss_open() : m.plan_next_discuss();
    if (discussion === null) return { name, command: { type: 'open-moment', ask: true } };
    return turning(discussion, 1) ?? votingActions.next(at) ?? afterAnswer(discussion);
  }

  /** In a debrief, the answer is followed by the game put right, and then by the next moment. */
  function afterAnswer({ number, film, hasMore }: DashboardDiscussion): StepAction | null {
    if (film?.shot === null && isPutRight(film))
      return { name: m.discuss_play_on(), command: { type: 'show-shot', discussion: number, shot: 0 } };
    return hasMore ? { name: m.discuss_next_moment(), command: { type: 'discuss', after: number } } : null;
  }

  function back(at: StepContext<'discuss'>): StepAction | null {
    const { discussion } = at.view;
    if (discussion === null) return null;
    const command = { type: 'show-shortlist', after: discussion.number } as const;
    const shortlist = at.step.concept === undefined ? { name: m.discuss_shortlist(), command } : null;
    return turning(discussion, -1) ?? votingActions.back(at) ?? shortlist;
  }

  function nameOf({ concept, moments }: DiscussStep): string | undefined {
    if (moments !== undefined) return m.plan_debrief();
    return concept === undefined ? undefined : m.plan_discuss_on({ concept: conceptWords(concept) });
  }

  export const info: StepInfo<'discuss'> = {
    about: m.plan_about_discuss,
    summary: ({ moments }) => (moments ? m.plan_debrief_words({ count: moments.length }) : m.plan_discuss_words()),
    name: nameOf,
    blank: () => ({ kind: 'discuss', minutes: 5 }),
    notes: () => ({ goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip }),
    start: m.plan_next_discuss,
    next,
    back,
  };

  export { projector, editor };
</script>

<script lang="ts">
  let { model, view, protocol, step, onroom }: StepPanelProps<'discuss'> = $props();

  const heading = $derived(step.title?.trim() || nameOf(step));
</script>

{#if view.discussion !== null}
  {#key view.discussion.number}<VoteResults {model} {view} {heading} discussion={view.discussion} {onroom} />{/key}
{:else if step.concept === undefined}
  <Shortlist {model} {view} {protocol} {onroom} />
{:else}
  <StepLayout {model} {view} {heading} {onroom}><p class="muted">{m.plan_discuss_words()}</p></StepLayout>
{/if}

<!-- svelte-ignore const_tag_deprecated (svelte-check can't export a snippet that uses $derived) -->
{#snippet editor({ protocol, step, onchange }: EditorProps<'discuss'>)}
  {@const { concept, ...plain } = step}
  {#if step.moments !== undefined}
    <p class="muted">{m.plan_debrief_words({ count: step.moments.length })}</p>
  {:else}
    <label class="stack-1">
      <span class="muted small">{m.plan_discuss_question()}</span>
      <select
        class="select wide-select"
        value={concept ?? ''}
        onchange={({ currentTarget: { value } }) => onchange(value === '' ? plain : { ...step, concept: value })}
      >
        <option value="">{m.plan_discuss_moment()}</option>
        <optgroup label={m.plan_discuss_generated()}>
          {#each conceptsOf(protocol.outline) as id (id)}<option value={id}>{conceptWords(id)}</option>{/each}
        </optgroup>
      </select>
    </label>
  {/if}
  <FlagBox {step} flag="reasons" label={m.reasons_switch()} {onchange} />
{/snippet}

<!-- svelte-ignore const_tag_deprecated (svelte-check can't export a snippet that uses $derived) -->
{#snippet projector({ model, view, step }: StepContext<'discuss'>)}
  {@const film = view.discussion?.film ?? null}
  {#if film !== null && film.shot !== null}
    <GameFilm {model} {film} origin={view.discussion?.outcome?.origin ?? null} />
  {:else if view.discussion === null}
    <Finale {...view.battles} title={nameOf(step)} />
  {:else}
    <VoteWall {view} />
  {/if}
{/snippet}
