<script lang="ts" module>
  /** Module-level state, so that the list of games is still open after a debrief or a replay has replaced this tab. */
  let areGamesOpen = $state(false);
</script>

<script lang="ts">
  import { tick } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { minutesOf } from '#shared/class/meetings/agenda/agenda.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import type { DebriefPosition } from '#shared/wire/debrief.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import Fold from '#client/ui/parts/Fold.svelte';
  import ClassLessons from '#client/class/meetings/lessons/ClassLessons.svelte';
  import AddUnit from '#client/class/material/AddUnit.svelte';
  import NextTerm from '#client/class/material/NextTerm.svelte';
  import { isUnstarted, nearestAgenda } from '#client/class/meetings/meeting-list.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols, loadedProtocolOf } from '#client/class/base/class-protocols.ts';
  import SessionsBoard from '#client/class/meetings/games/SessionsBoard.svelte';
  import { isAgendaUntouched } from '#client/class/meetings/agenda/just-play.ts';
  import DatesDialog from '#client/class/meetings/sittings/DatesDialog.svelte';
  import MeetingPage from './MeetingPage.svelte';
  import TermTable from './TermTable.svelte';
  import { homeworkColumnId } from '#shared/class/base/columns.ts';
  import type { DashboardAddress } from '#client/class/base/dashboard-address.ts';

  interface Props extends DashboardProps {
    address: DashboardAddress;
    onlead: (session: string, from?: DebriefPosition) => void;
  }
  let { model, view, address, onlead }: Props = $props();

  const opened = $derived(address.meeting);
  const onopen = (key: MeetingKey | null, atDetails = false): Promise<unknown> => address.openMeeting(key, atDetails);

  const uid = $props.id();
  const protocols = classProtocols();
  const mayEdit = $derived(model.may('co-instructor'));
  const mayCopy = $derived(mayEdit && view.rehearsal === undefined);
  const isSpare = $derived(
    view.meeting === view.meetings.length &&
      view.meetings.at(-1)?.topic === null &&
      isUnstarted(view) &&
      isAgendaUntouched({ view, protocol: loadedProtocolOf(protocols, view.settings.room) }),
  );
  let nextTerm = $state<NextTerm>();
  let editsDates = $state(false);

  function add(): void {
    const { outline } = protocolIn(protocols, view.meetings.at(-1) ?? {});
    const steps = nearestAgenda(outline, minutesOf(view.agenda.steps), view.meetings);
    void model.teach({ type: 'add-meeting', id: newId(), topic: null, protocol: outline.id, steps });
  }

  async function showList(): Promise<void> {
    const row = `${uid}-${opened ?? ''}`;
    await onopen(null);
    await tick();
    document.getElementById(row)?.focus();
  }
</script>

{#if opened !== null}
  {#key opened}<MeetingPage {model} {view} key={opened} {address} {onlead} onback={() => void showList()} />{/key}
{:else}
  <div class="line-2">
    <h2 class="heading-5" style:margin-right="auto" id={uid}>{m.meetings_heading()}</h2>
    {#if mayEdit}
      <button class="button" aria-haspopup="dialog" onclick={() => (editsDates = true)}>{m.dates_set()}</button>
      {#if mayCopy}<button class="button" onclick={() => void nextTerm?.take('class')}>{m.material_copy()}</button>{/if}
      <button class="button primary" onclick={({ detail }) => detail > 1 || add()}>{m.meetings_add()}</button>
    {/if}
  </div>
  <TermTable
    {model}
    {view}
    id={uid}
    {onopen}
    onteach={() => address.showStep()}
    onresults={(assignment: number) => (address.column = homeworkColumnId(assignment))}
    ondates={() => (editsDates = true)}
  />
  {#if mayEdit}<AddUnit {model} {view} {isSpare} />{/if}
  <Fold
    level={2}
    heading={m.keep_heading()}
    beside={String(view.played.filter(({ gone }) => !gone).length)}
    bind:open={areGamesOpen}
  >
    <SessionsBoard {model} {view} {onlead} />
  </Fold>
  {#if mayEdit}
    <Fold level={2} heading={m.dashboard_lesson_own()} beside={String(view.lessons.length)}>
      <ClassLessons {model} {view} />
    </Fold>
  {/if}
  {#if mayCopy}<NextTerm bind:this={nextTerm} {model} {view} />{/if}
  {#if editsDates}<DatesDialog {model} {view} onclose={() => (editsDates = false)} />{/if}
{/if}
