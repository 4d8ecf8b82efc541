<script lang="ts">
  import type { StepKind } from '../../../shared/class/model/plan.ts';
  import { classPart } from '../../class/load-parts.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Fold from '../../parts/Fold.svelte';
  import Later from '../../parts/Later.svelte';
  import type { DashboardProps } from '../../steps/step-views.ts';
  import { titleOf, viewsOf } from '../../steps/table.ts';
  import NotesEditor from './NotesEditor.svelte';

  /** The current step: its notes, and its kind's view. */
  let props: Omit<DashboardProps<StepKind>, 'step'> = $props();

  const { model, view } = $derived(props);
  const lecture = $derived(classPart(view.settings.room, 'dashboard')?.lecture);
  const step = $derived(view.agenda.steps[view.agenda.at]);
  let open = $state(true);
  let readsAll = $state(false);
</script>

{#if step !== undefined}
  <Fold level={2} heading={m.notes_heading()} beside={titleOf(step)} bind:open>
    {#if lecture !== undefined}
      <NotesEditor {model} {view} {lecture}>
        <button class="button plain" onclick={() => (readsAll = true)}>{m.notes_all()}</button>
      </NotesEditor>
    {/if}
  </Fold>
  {#key step.id}{@render viewsOf(step).dashboard({ ...props, step })}{/key}
{/if}
{#if readsAll && lecture !== undefined}
  <Later part={() => import('./PlanSheet.svelte')}>
    {#snippet children(PlanSheet)}<PlanSheet {view} {lecture} onclose={() => (readsAll = false)} />{/snippet}
  </Later>
{/if}
