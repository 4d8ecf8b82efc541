<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { StepKind } from '#shared/class/meetings/agenda/agenda.ts';
  import { traitsOf } from '#shared/class/meetings/agenda/step-traits.ts';
  import { m } from '#messages';
  import WithAnyProtocol from '#client/ui/parts/WithAnyProtocol.svelte';
  import CurrentSitting from '../../meetings/sittings/CurrentSitting.svelte';
  import { classProtocols, loadedProtocolOf } from '../../base/class-protocols.ts';
  import { isConceptsGridShown } from '../../base/concepts-grid.svelte.ts';
  import MeetingStudents from '../../marks/students/MeetingStudents.svelte';
  import Diagnosis from '../../marks/standings/Diagnosis.svelte';
  import MostMissed from '../../marks/results/MostMissed.svelte';
  import OwnResults from '../../marks/results/OwnResults.svelte';
  import HomeworkOffer from '../../homework/HomeworkOffer.svelte';
  import { provideDashboardPanels } from '../../meetings/steps/panels.ts';
  import type { StepPanelProps } from '../../meetings/steps/step-views.ts';
  import { currentNotes, stepViewsOf } from '../../meetings/steps/table.ts';
  import { isAwaitingStudents } from '../../meetings/agenda/just-play.ts';
  import NewMeeting from './NewMeeting.svelte';
  import NoteList from '../../meetings/agenda/NoteList.svelte';
  import { countAsOpenNotes } from '../../meetings/agenda/open-notes.ts';

  /** The current step, which has the whole area between the top bar and the agenda. */
  interface Props extends Omit<StepPanelProps<StepKind>, 'protocol' | 'step' | 'notes'> {
    access: Snippet;
    onedit: () => void;
    onread: () => void;
  }
  let { model, view, onroom, access, onedit, onread }: Props = $props();

  provideDashboardPanels({ MostMissed, Diagnosis, OwnResults, HomeworkOffer });

  const protocols = classProtocols();
  const protocol = $derived(loadedProtocolOf(protocols, view.settings.room));
  const step = $derived(view.agenda.steps[view.agenda.at]);
</script>

{#snippet notes()}
  {#each protocol.lecture ? currentNotes(view, protocol.lecture) : [] as { slide, builtIn, own } (slide)}
    {#if own ?? builtIn}
      <div class="card pad-4 small" role="note" aria-label={m.notes_heading()} {@attach countAsOpenNotes}>
        <NoteList notes={builtIn} {own} />
      </div>
    {/if}
  {/each}
{/snippet}

<CurrentSitting {model} {view} />
{#if isAwaitingStudents(view)}
  <NewMeeting {model} {view} {protocol} {access} {onroom} {onedit} {onread} />
{:else if isConceptsGridShown(view)}
  <MeetingStudents {model} {view} />
{:else if step !== undefined}
  {const { Dashboard } = $derived(stepViewsOf(step))}
  {#if traitsOf(step).isWrapUp}{@render access()}{/if}
  {#key step.id}
    <WithAnyProtocol of={view.settings.room}>
      <Dashboard {model} {view} {protocol} {step} {onroom} {notes} />
    </WithAnyProtocol>
  {/key}
{/if}
