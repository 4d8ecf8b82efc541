<script lang="ts">
  import { tick, type Snippet } from 'svelte';
  import { m } from '#messages';
  import { listed } from '#client/ui/words/text.ts';
  import HomeworkProgress from '../../homework/HomeworkProgress.svelte';
  import { homeworkAfter } from '../../meetings/term.ts';
  import { currentKey, meetingTitle } from '../../meetings/meeting-list.ts';
  import { storedEdits } from '../../meetings/unsaved-agenda.ts';
  import WhoIsHere from '../../meetings/steps/arrive/WhoIsHere.svelte';
  import GoAndSee from '../../meetings/rooms/GoAndSee.svelte';
  import SeatingLink from '../../meetings/rooms/SeatingLink.svelte';
  import { titleOf } from '../../meetings/steps/table.ts';
  import { nextAction, type MeetingContext } from '../../meetings/agenda/next-action.ts';
  import AgendaChoice from '../../meetings/agenda/AgendaChoice.svelte';
  import RehearseButton from '../../meetings/rehearsal/RehearseButton.svelte';
  import { isDefaultMeeting, isQuickAgenda } from '../../meetings/agenda/just-play.ts';
  import JustPlay from '../../meetings/agenda/JustPlay.svelte';
  import CodePlate from '#client/game/room/joining/CodePlate.svelte';
  import LastMeeting from '../../marks/standings/LastMeeting.svelte';

  /** A meeting that hasn't begun: how to join, who has come, and the choice between playing and teaching the agenda. */
  interface Props extends MeetingContext {
    access: Snippet;
    onroom: (code: string) => void;
    onedit: () => void;
    onread: () => void;
  }
  let { model, view, protocol, access, onroom, onedit, onread }: Props = $props();

  const uid = $props.id();
  const { steps } = $derived(view.agenda);
  const mayEdit = $derived(model.may('co-instructor'));
  const summary = $derived(view.meetings[view.meeting - 1]);
  const isPrepared = $derived(!isQuickAgenda(steps));
  const assigned = $derived(homeworkAfter(view, view.meeting - 1).filter((one) => 'assignment' in one));
  const hasHands = $derived(view.students.some(({ hand }) => hand !== undefined));
  const next = $derived(nextAction({ model, view, protocol }));

  /** A prepared agenda puts the choices away. They stay during a change of protocol, because the length comes next. */
  let isChoosing = $state<boolean | null>(null);
  const showsChoices = $derived(mayEdit && (!isPrepared || (isChoosing ?? isDefaultMeeting(view))));
  /** The student whose dialog is open. It stays open if they lower their hand. */
  let visited = $state<string | null>(null);
  let card = $state<HTMLElement>();

  async function setChoosing(on: boolean): Promise<void> {
    isChoosing = on;
    await tick();
    card?.querySelector<HTMLElement>(on ? 'select' : '.main-button')?.focus();
  }

  function begin({ detail }: MouseEvent): void {
    if (detail < 2 && typeof next?.command === 'object') void model.teach(next.command);
  }
</script>

<div class="meeting stack-3 one-column">
  <CodePlate code={view.code} of="class" share lan={view.lan} level={2} />
  <div class="offers stack-3">
    {#if mayEdit && !isPrepared}<JustPlay {model} {view} {protocol} isFirstChoice />{/if}
    <section class="card pad-4 stack-2" aria-labelledby={uid} bind:this={card}>
      <h2 class="heading-5" id={uid}>{m.teach_heading()}</h2>
      {#if summary && (view.meeting > 1 || summary.topic !== null)}
        <p class="bold breaks">{meetingTitle(view, summary)}</p>
      {/if}
      <p class="small muted breaks">
        {mayEdit && !isPrepared ? m.teach_choose() : listed([...new Set(steps.slice(1).map(titleOf))])}
      </p>
      {#if showsChoices}
        <div class="stack-2" onchange={() => (isChoosing = true)}>
          <AgendaChoice {model} {view} onchosen={() => void setChoosing(false)} />
        </div>
      {:else if !mayEdit}
        <p class="small muted">{m.teach_assistant()}</p>
      {/if}
      {#if next !== null}
        <button class={['button main-button breaks', { primary: !mayEdit || isPrepared }]} onclick={begin}>
          {next.about && next.name === titleOf(next.about) ? m.teach_start({ step: next.name }) : next.name}
        </button>
      {/if}
      <p class="wrap-0-3 muted">
        <button class="bare-button text-button" onclick={onread}>{m.teach_read()}</button>
        {#if mayEdit}<button class="bare-button text-button" onclick={onedit}>{m.teach_edit()}</button>{/if}
        {#if mayEdit && !showsChoices}
          <button class="bare-button text-button" onclick={() => void setChoosing(true)}>{m.teach_other()}</button>
        {/if}
      </p>
      {#if storedEdits(view.code, currentKey(view)).value !== null}
        <p class="small bold">
          {m.plan_edit_unsaved()}
        </p>
      {/if}
    </section>
    {#if showsChoices && isPrepared}<JustPlay {model} {view} {protocol} isFirstChoice={false} />{/if}
    {@render access()}
  </div>
  {#if hasHands || visited !== null}
    <div class="hands"><GoAndSee {model} {view} {onroom} bind:picked={visited} /></div>
  {/if}
  <div class="here stack-3">
    <WhoIsHere {model} {view}><SeatingLink {view} /></WhoIsHere>
    {#if view.meeting > 1}
      <LastMeeting {model} {view} meeting={view.meeting - 1} section={view.sittings?.at(-1)?.section ?? null} />
    {/if}
    {#if assigned.length > 0}
      <div class="card pad-4 stack-2"><HomeworkProgress {model} {view} {assigned} /></div>
    {/if}
    <RehearseButton {view} />
  </div>
</div>

<style>
  .meeting {
    flex: 1;
  }
  .offers {
    align-content: start;
  }
  .here {
    grid-template-rows: 1fr auto;
  }
  @media not all and (min-width: 62rem) {
    .hands {
      order: -1;
    }
  }
  @media (min-width: 62rem) {
    .meeting {
      grid-template: auto 1fr / minmax(0, 1fr) 22rem;
    }
    .offers {
      grid-row: span 2;
    }
    .meeting:has(.hands) {
      grid-template-rows: auto auto 1fr;
    }
    .meeting:has(.hands) .offers {
      grid-row: span 3;
    }
  }
</style>
