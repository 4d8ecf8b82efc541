<script lang="ts" module>
  import type { DeskDiscussion } from '../../../shared/class/questions/discussion-views.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import NightFilm from './discuss/NightFilm.svelte';
  import Shortlist from './discuss/Shortlist.svelte';
  import VoteResults from './discuss/VoteResults.svelte';
  import VoteWall from './discuss/VoteWall.svelte';
  import type { AtStep, Press, StepInfo, DashboardProps } from './step-views.ts';
  import { voting } from './voting.ts';

  /** Null for a picture outside the film, which stands for the question or its answer. */
  function showing({ number, film }: DeskDiscussion, shot: number, name: string): Press {
    const isInFilm = film !== null && shot in film.shots;
    return { name, command: { type: 'show-shot', discussion: number, shot: isInFilm ? shot : null } };
  }

  /** The order is the shortlist, the film up to the move, the votes, the answer, and the rest of the film. */
  function next(at: AtStep<'discuss'>): Press | null {
    const { discussion } = at.view;
    if (discussion === null) return { name: m.discuss_open(), command: { type: 'open-moment' } };
    const { film, stage } = discussion;
    if (film === null || (film.shot === null && stage !== 'revealed')) return voting.next(at);
    const shot = (film.shot ?? -1) + 1;
    if (shot in film.shots) return showing(discussion, shot, shot === 0 ? m.discuss_play_on() : m.discuss_shot_next());
    return stage === 'revealed' ? null : showing(discussion, shot, m.discuss_ask());
  }

  function back(at: AtStep<'discuss'>): Press | null {
    const { discussion } = at.view;
    if (discussion === null) return null;
    const { number, film, stage } = discussion;
    const shot = film?.shot ?? (stage === 'first-vote' ? film?.shots.length : undefined) ?? -1;
    if (shot > 0) return showing(discussion, shot - 1, m.discuss_shot_back());
    if (stage === 'first-vote')
      return { name: m.discuss_shortlist(), command: { type: 'show-shortlist', after: number } };
    return shot === 0 ? showing(discussion, -1, m.discuss_the_answer()) : voting.back(at);
  }

  export const info: StepInfo<'discuss'> = {
    about: m.plan_about_discuss,
    summary: () => m.plan_discuss_words(),
    material: () => [],
    blank: () => ({ kind: 'discuss', minutes: 5 }),
    notes: () => ({ goal: m.notes_discuss_goal, say: m.notes_discuss_say, tip: m.notes_discuss_tip }),
    start: m.plan_next_discuss,
    next,
    back,
  };

  export { projector };
</script>

<script lang="ts">
  let { model, view, protocol, step, onroom }: DashboardProps<'discuss'> = $props();

  const heading = $derived(step.title?.trim() || m.plan_discuss());
</script>

{#if view.discussion === null}
  <Shortlist {model} {view} {protocol} {heading} {onroom} />
{:else}
  {#key view.discussion.number}<VoteResults {model} {view} discussion={view.discussion} {heading} {onroom} />{/key}
{/if}

{#snippet projector({ model, view }: AtStep<'discuss'>)}
  {@const film = view.discussion?.film ?? null}
  {#if film !== null && film.shot !== null}
    {#key film.session}<NightFilm {model} {film} origin={view.discussion?.outcome?.origin ?? null} />{/key}
  {:else}
    <VoteWall {view} />
  {/if}
{/snippet}
