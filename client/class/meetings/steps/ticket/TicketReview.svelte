<script lang="ts">
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import AnswerSwitches from '#client/class/evidence/AnswerSwitches.svelte';
  import { watchTicket } from './ticket-results.svelte.ts';
  import TicketGrid from './TicketGrid.svelte';

  let { model, view }: DashboardProps = $props();

  // svelte-ignore state_referenced_locally (a dashboard keeps its model)
  const results = watchTicket(model, () => view);
</script>

<div class="stack-2">
  <p class="wrap-2"><AnswerSwitches bind:showsAnswers={results.choices.showsAnswers} /></p>
  <TicketGrid {model} {results} isAlone />
</div>
