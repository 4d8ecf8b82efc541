<script lang="ts">
  import type { StepKind } from '../../../shared/class/plan.ts';
  import { classPart } from '../../class/load-parts.ts';
  import type { DashboardProps } from '../../steps/step-views.ts';
  import { viewsOf } from '../../steps/table.ts';
  import NotesNow from './NotesNow.svelte';

  /** The current step: its notes, and its kind's view. */
  let props: Omit<DashboardProps<StepKind>, 'step'> = $props();

  const { model, view } = $derived(props);
  const lecture = $derived(classPart(view.settings.room, 'dashboard')?.lecture);
  const step = $derived(view.agenda.steps[view.agenda.at]);
</script>

{#if lecture !== undefined}<NotesNow {model} {view} {lecture} />{/if}
{#if step !== undefined}{#key step.id}{@render viewsOf(step).dashboard({ ...props, step })}{/key}{/if}
