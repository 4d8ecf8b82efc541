<script lang="ts">
  import { untrack } from 'svelte';
  import type { MeetingKey } from '#shared/class/meetings/meeting.ts';
  import { digestOf } from '#shared/class/base/digest.ts';
  import type { MeetingWithSteps } from '#shared/wire/meeting-view.ts';
  import { m } from '#messages';
  import { newId } from '#client/platform/net/new-id.ts';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { classProtocols, loadedProtocolOf } from '#client/class/base/class-protocols.ts';
  import { storedEdits } from '#client/class/meetings/unsaved-agenda.ts';
  import { currentKey, hasSequelStep, isUnstarted, preparedAgendas } from '#client/class/meetings/meeting-list.ts';
  import { watchMeeting } from '#client/class/meetings/watch-meeting.svelte.ts';
  import Diagnosis from '#client/class/marks/standings/Diagnosis.svelte';
  import ReleaseKeys from '#client/class/meetings/steps/ticket/ReleaseKeys.svelte';
  import AgendaChoice from '#client/class/meetings/agenda/AgendaChoice.svelte';
  import AgendaEditor from '#client/class/meetings/agenda/AgendaEditor.svelte';
  import AgendaSheet from '#client/class/meetings/agenda/AgendaSheet.svelte';
  import ReplaceAgenda from '#client/class/meetings/agenda/ReplaceAgenda.svelte';
  import RehearseButton from '#client/class/meetings/rehearsal/RehearseButton.svelte';
  import AgendaOutline from '#client/class/meetings/agenda/AgendaOutline.svelte';
  import NameField from '#client/class/base/parts/NameField.svelte';
  import PastVotes from '#client/class/recap/timeline/PastVotes.svelte';
  import PastAttendance from '#client/class/recap/timeline/PastAttendance.svelte';
  import PastSittings from './PastSittings.svelte';
  import PastPuzzle from '#client/class/recap/timeline/PastPuzzle.svelte';
  import TaughtAgendas from '#client/class/meetings/agenda/TaughtAgendas.svelte';
  import { byName } from '#client/class/base/by-name.ts';
  import { hidden } from '#client/class/base/hidden.svelte.ts';
  import { shownName } from '#client/class/people/student-names.ts';
  import LastMeeting from '#client/class/marks/standings/LastMeeting.svelte';
  import { withoutDebriefs } from '#shared/class/meetings/agenda/borrowed-time.ts';

  /** A meeting's agenda and, once it has begun, its attendance and results. */
  interface Props extends DashboardProps {
    key: MeetingKey;
    onback: () => void;
  }
  let { model, view, key, onback }: Props = $props();

  const protocols = classProtocols();
  const watched = untrack(() => watchMeeting(model, () => view, key, { withResults: true }));
  const { meeting, isCurrent, isRemoved } = $derived(watched);
  const { answer, refusal } = $derived(watched.fetched);
  const students = $derived(
    (answer?.meeting.students ?? []).toSorted(byName).map((one) => ({ ...one, name: shownName(one) })),
  );
  const puzzles = $derived(new Set(hidden.outcomes ? [] : students.flatMap((one) => Object.keys(one.puzzles))));
  const mayEdit = $derived(model.may('co-instructor'));

  const lastBegun = $derived(view.meetings.findLastIndex(({ began }) => began !== null) + 1);

  let dialog = $state<'editor' | 'sheet' | 'replace' | null>(null);
  let copiedTo = $state<number | null>(null);

  const add = ({ topic, protocol, steps }: MeetingWithSteps, id: string) =>
    model.teach({ type: 'add-meeting', id, topic, protocol, steps });

  async function copyToNew(from: MeetingWithSteps): Promise<void> {
    const number = view.meetings.length + 1;
    if ((await add({ ...from, steps: withoutDebriefs(from.steps) }, newId())) === null) copiedTo = number;
  }

  async function copyToCurrent({ protocol, steps }: MeetingWithSteps): Promise<void> {
    dialog = null;
    const target = { meeting: currentKey(view), replaces: digestOf(view.agenda.steps) };
    const fresh = withoutDebriefs(steps).map((step) => ({ ...step, id: newId() }));
    if ((await model.teach({ type: 'set-steps', ...target, protocol, steps: fresh })) === null) copiedTo = view.meeting;
  }

  async function teachFirst(): Promise<void> {
    const own = storedEdits(view.code, key);
    const other = storedEdits(view.code, currentKey(view));
    const seen = { current: view.meeting, replaces: digestOf(view.agenda.steps) };
    if ((await model.teach({ type: 'swap-meeting', meeting: String(key), ...seen })) !== null) return;
    [own.value, other.value] = [other.value, own.value];
    onback();
  }
</script>

{#if isRemoved}
  <p class="line-2" role="status">
    {m.refusal_unknown_meeting()}
    {#if meeting !== null && mayEdit}
      <button class="button" onclick={() => void add(meeting, String(key))}>
        {m.meetings_restore()}
      </button>
    {/if}
  </p>
{:else if meeting === null}
  <p class="muted" role="status">{refusal === null ? m.keep_coming() : refusalWords(refusal)}</p>
{:else}
  {const { number, steps } = $derived(meeting)}
  {const { lecture, cast, outline } = $derived(loadedProtocolOf(protocols, meeting))}
  {const sequel = $derived(lecture?.sequel)}
  {const votes = $derived(answer?.meeting.votes ?? [])}
  {const sittings = $derived(answer?.meeting.sittings ?? [])}
  <div class="side-by-side">
    <div class="stack-3">
      {#if mayEdit}
        <NameField
          label={m.meetings_topic()}
          value={meeting.topic}
          onsave={(topic: string | null, seen: string | null) =>
            model.teach({ type: 'set-topic', meeting: key, topic, seen })
          }
        />
      {/if}
      {#if mayEdit && number === null}
        <section class="card pad-4 stack-2">
          <h3 class="small muted">{m.meetings_prepared_plan()}</h3>
          <AgendaChoice {model} view={watched.view} />
        </section>
      {:else}
        <p class="bold">
          {sequel && hasSequelStep(steps, sequel.steps(), preparedAgendas(outline, [])) ? sequel.title() : cast.title()}
        </p>
      {/if}
      <p class="wrap-2">
        {#if mayEdit}
          <button class={['button', { primary: number === null }]} onclick={() => (dialog = 'editor')}>
            {m.plan_edit()}
          </button>
        {/if}
        <button class="button plain" onclick={() => (dialog = 'sheet')}>{m.notes_all()}</button>
      </p>
      {#if storedEdits(view.code, meeting.key).value !== null}<p class="small bold">{m.plan_edit_unsaved()}</p>{/if}
      {#if number !== null}<AgendaOutline view={watched.view} />{/if}
      <TaughtAgendas view={watched.view} {sittings} />
      {#if meeting.began === null}<RehearseButton view={watched.view} offersDemo={false} />{/if}
      {#if mayEdit}
        <p class="wrap-2">
          <button class="button" onclick={({ detail }) => detail > 1 || void copyToNew(meeting)}>
            {m.meetings_copy()}
          </button>
          {#if number === null && isUnstarted(view) && view.meetings[view.meeting - 1]?.began === null}
            <button class="button" onclick={({ detail }) => detail > 1 || void teachFirst()}>
              {m.meetings_swap({ meeting: view.meeting })}
            </button>
          {:else if !isCurrent && isUnstarted(view)}
            <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'replace')}>
              {m.meetings_use({ meeting: view.meeting })}
            </button>
          {/if}
          {#if number === null}
            <SureButton
              sure={m.meetings_remove_sure()}
              onsure={() =>
                void model.teach({ type: 'remove-meeting', meeting: String(key), replaces: digestOf(steps) })
              }
            >
              {m.meetings_remove()}
            </SureButton>
          {/if}
        </p>
        <p class="no-gap" role="status">{copiedTo === null ? '' : m.meetings_copied({ meeting: copiedTo })}</p>
      {/if}
    </div>
    <div class="stack-4">
      {#if number !== null}<ReleaseKeys {model} {view} meeting={number} />{/if}
      {#if meeting.began === null && lastBegun > 0 && lastBegun < watched.view.meeting}
        <LastMeeting {model} view={watched.view} meeting={lastBegun} />
      {:else if number !== null}
        <Diagnosis {model} {view} scope={{ meeting: number }} />
      {/if}
      {#if number === null}
        <AgendaOutline view={watched.view} />
      {:else}
        {#if meeting.began !== null && students.some(({ present }) => present)}
          <PastAttendance {view} meeting={number} {students} />
        {/if}
        {#if mayEdit}<PastSittings {model} {view} meeting={number} />{/if}
        {#if puzzles.size > 0}<h2 class="heading-5">{m.meetings_puzzles()}</h2>{/if}
        {#each puzzles as puzzle (puzzle)}<PastPuzzle {puzzle} {students} />{/each}
        {#if votes.length > 0 && !hidden.outcomes}
          <h2 class="heading-5">{m.meetings_votes()}</h2>
          <PastVotes {votes} protocol={meeting.protocol} />
        {/if}
      {/if}
    </div>
  </div>
  {#if dialog === 'replace'}
    <ReplaceAgenda
      meeting={view.meeting}
      onreplace={() => void copyToCurrent(meeting)}
      onkeep={() => (dialog = null)}
    />
  {/if}
  {#if dialog === 'sheet' && lecture}<AgendaSheet view={watched.view} {lecture} onclose={() => (dialog = null)} />{/if}
{/if}
{#if dialog === 'editor' && meeting !== null}
  <AgendaEditor {model} {view} {meeting} onclose={() => (dialog = null)} />
{/if}
