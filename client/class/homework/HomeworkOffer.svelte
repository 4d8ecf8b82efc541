<script lang="ts">
  import type { HomeworkDraft } from '#shared/class/homework/homework.ts';
  import { conceptsTaught } from '#shared/class/meetings/ticket/ticket-contents.ts';
  import { masterySet } from '#shared/class/homework/task-presets.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DashboardView, HomeworkDraftView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { deadlineWords } from '../../ui/words/dates.ts';
  import { homeworkTitle, homeworkWords } from '../../ui/words/homework.ts';
  import { listed } from '../../ui/words/text.ts';
  import { homeworkAfter, sectionsToMeet, usualDeadline } from '../meetings/term.ts';
  import { watchMeeting } from '../meetings/watch-meeting.svelte.ts';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { classProtocols } from '../base/class-protocols.ts';
  import HomeworkForms from './HomeworkForms.svelte';
  import HomeworkProgress from './HomeworkProgress.svelte';
  import LaptopNote from './assign/LaptopNote.svelte';
  import { isOnlyPlay } from '#shared/class/meetings/agenda/step-traits.ts';

  /** A meeting's homework. One press assigns its draft, or else questions on its concepts. */
  interface Props extends DashboardProps {
    /** The meeting's number. Recreate the component for another meeting. */
    meeting: number;
    /** True if assigning is the page's primary action. */
    leads?: boolean;
  }
  let { model, view, meeting, leads = true }: Props = $props();

  const uid = $props.id();
  const protocols = classProtocols();
  // svelte-ignore state_referenced_locally (a dashboard keeps its model)
  const watched = watchMeeting(model, () => view, meeting, {});
  const mayEdit = $derived(model.may('co-instructor'));

  const own = $derived(homeworkAfter(view, meeting));
  const assigned = $derived(own.filter((one) => 'assignment' in one));
  /** Practice for a few students is not the meeting's homework. */
  const hasNone = $derived(own.every((one) => 'records' in one));
  /** Earlier releases didn't link drafts to meetings, so a meeting without homework offers the first unlinked draft. */
  const drafts = $derived(
    (hasNone ? homeworkAfter(view, null) : own).filter((one) => 'id' in one).slice(0, hasNone ? 1 : undefined),
  );
  const usual = $derived.by(() => {
    const agenda = watched.meeting;
    if (!mayEdit || !hasNone || drafts.length > 0 || agenda === null || isOnlyPlay(agenda.steps)) return null;
    return masterySet(conceptsTaught(protocolIn(protocols, agenda).outline, agenda.steps, meeting));
  });
  const toMeet = $derived(sectionsToMeet(view, meeting));

  let forms = $state<HomeworkForms>();
  const lastIn = ({ assignments }: DashboardView): number => assignments.at(-1)?.assignment ?? 0;
  const last = $derived(lastIn(view));
  /** Stays true until the view includes the new homework, which is after the server's reply. */
  let isSending = $derived((void last, false));

  const deadlineOf = (until: number | null): number | null =>
    (until ?? 0) > Date.now() ? until : usualDeadline(view, meeting, Date.now());

  async function contentsOf(draft: HomeworkDraftView | null): Promise<HomeworkDraft | null> {
    if (draft === null) return usual && { task: usual, title: m.homework_usual_title({ meeting }), until: null };
    const reply = await model.request('draft', { draft: draft.id });
    if (!reply.ok) model.refusal = reply;
    return reply.ok ? reply.homework : null;
  }

  async function assign(draft: HomeworkDraftView | null): Promise<void> {
    if (isSending) return;
    isSending = true;
    const after = last;
    const homework = await contentsOf(draft);
    if (homework === null) {
      isSending = false;
      return model.withdrawRefusalIf((now) => lastIn(now) > after);
    }
    const { title, until, leftOut } = homework;
    const refusal = await model.teach({
      type: 'assign',
      ...('task' in homework ? { task: homework.task } : { lesson: homework.lesson, own: homework.own }),
      title,
      until: deadlineOf(until),
      meeting,
      after,
      ...(leftOut && { leftOut }),
      ...(draft && { draft: draft.id }),
    });
    if (refusal !== null) isSending = false;
  }
</script>

{#snippet offer(title: string, about: string, draft: HomeworkDraftView | null)}
  {const until = $derived(deadlineOf(draft?.until ?? null))}
  <div class="spread wrap-2">
    <div class="stretched">
      <p class="bold"><bdi>{title}</bdi></p>
      <p class="small muted">{about}</p>
      <p>
        {#if !mayEdit}
          {m.draft_not_yours()}
        {:else if until !== null}
          {m.assign_until_time({
            time: deadlineWords(until),
          })}
        {/if}
      </p>
    </div>
    {#if mayEdit}
      <p class="wrap-2">
        <button
          class={['button', { primary: leads && draft === (drafts[0] ?? null) }]}
          aria-label={m.assign_about({ what: m.assign_new(), title })}
          aria-busy={isSending}
          onclick={() => void assign(draft)}
        >
          {m.assign_new()}
        </button>
        <button
          class="button plain"
          aria-haspopup="dialog"
          onclick={() => void (draft ? forms?.edit(draft.id, true) : forms?.add(meeting))}
        >
          {m.homework_change()}
        </button>
      </p>
    {/if}
  </div>
{/snippet}

{#if usual !== null || assigned.length + drafts.length > 0}
  <section class="card pad-4 stack-2 breaks" aria-labelledby={uid}>
    <h2 class="heading-4" id={uid}>{m.homework_heading()}</h2>
    <div class="stack-2 no-gap" aria-live="polite">
      {#if assigned.length > 0}<HomeworkProgress {model} {view} {assigned} />{/if}
    </div>
    <!-- An edit gives a draft a new id. Its line stays, so that the focus can return to it. -->
    {#each drafts as draft, at (at)}
      {@render offer(homeworkTitle(draft), draft.title === null ? '' : homeworkWords(draft), draft)}
    {/each}
    {#if usual !== null}
      {@render offer(m.homework_usual({ inARow: usual.inARow ?? 0 }), listed(usual.concepts.map(conceptWords)), null)}
    {/if}
    {#if mayEdit && toMeet.length > 0 && (usual !== null || drafts.length > 0)}
      <p class="small muted">{m.homework_others_too({ sections: listed(toMeet) })}</p>
    {/if}
    {#if mayEdit}<LaptopNote {view} />{/if}
  </section>
{/if}
<HomeworkForms bind:this={forms} {model} {view} />
