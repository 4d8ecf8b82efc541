<script lang="ts">
  import { untrack } from 'svelte';
  import type { StepKind } from '../../../../shared/class/model/plan.ts';
  import { tabMemory } from '../../../platform/browser/storage.ts';
  import { meetingProtocol, classProtocols } from '../../model/class-protocols.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { isDemo } from '../../../platform/net/demo-class.ts';
  import Fold from '../../../ui/parts/Fold.svelte';
  import WithAnyProtocol from '../../../ui/parts/WithAnyProtocol.svelte';
  import { listed } from '../../../ui/words/text.ts';
  import { nameWords } from '../../rooms/seat-options.ts';
  import type { DashboardProps } from '../../steps/step-views.ts';
  import { titleOf, viewsOf } from '../../steps/table.ts';
  import RehearseButton from '../rehearsal/RehearseButton.svelte';
  import HelpFirst from '../../rooms/HelpFirst.svelte';
  import { needsHelp, peopleOf } from '../../rooms/people.ts';
  import CountsBox from '../../meetings/CountsBox.svelte';
  import NotesEditor from './NotesEditor.svelte';
  import PlanSheet from './PlanSheet.svelte';
  import { traitsOf } from '../../../../shared/class/steps/traits.ts';

  /** The current step: its notes, who needs help, and its kind's view. */
  let props: Omit<DashboardProps<StepKind>, 'protocol' | 'step'> = $props();

  const protocols = classProtocols();
  const { model, view } = $derived(props);
  const protocol = $derived(meetingProtocol(protocols, view.settings.room));
  const { lecture } = $derived(protocol);
  const step = $derived(view.agenda.steps[view.agenda.at]);
  const during = $derived(traitsOf(step).hasPuzzle || traitsOf(step).games !== null ? 'games' : 'talk');
  /** A step with games or a puzzle has its own list. Hiding the outcomes there hides it here too. */
  const listsHelp = $derived(during === 'talk' && tabMemory.recall('outcomes') !== 'hidden');
  const people = $derived(listsHelp ? peopleOf(view, []) : []);
  const offline = $derived(view.students.filter(({ is }) => is !== 'here').map(nameWords));
  /** The notes start folded where they would push the boards off the screen. */
  const open = $state({ games: false, talk: untrack(() => !isDemo(view.code)) });
  let readsAll = $state(false);
</script>

{#if step !== undefined}
  {@const { Dashboard, showsCode } = viewsOf(step)}
  {#if showsCode}<RehearseButton {view} />{/if}
  <Fold level={2} heading={m.notes_heading()} beside={titleOf(step)} bind:open={open[during]}>
    {#if lecture}<NotesEditor {model} {view} {lecture}>
        {#if view.agenda.at === 0}<button class="button plain" onclick={() => (readsAll = true)}>
            {m.notes_all()}
          </button>{/if}
      </NotesEditor>{/if}
  </Fold>
  {#if view.counting}
    <CountsBox {model} counting={view.counting} />
    <p class={['small breaks', offline.length === 0 ? 'muted' : 'bold']}>
      {offline.length === 0 ? m.people_all_online() : m.people_offline_names({ names: listed(offline) })}
    </p>
  {/if}
  {#key step.id}<WithAnyProtocol of={view.settings.room}>
      {#if people.some(needsHelp)}<HelpFirst {model} {people} onroom={props.onroom} />{/if}
      <Dashboard {...props} {protocol} {step} />
    </WithAnyProtocol>{/key}
{/if}
{#if readsAll && lecture}
  <PlanSheet {view} {lecture} onclose={() => (readsAll = false)} />
{/if}
