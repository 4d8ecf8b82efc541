<script lang="ts">
  import RehearseButton from '../../dashboard/rehearsal/RehearseButton.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import type { DashboardProps } from '../step-views.ts';
  import ArrivalCard from './ArrivalCard.svelte';
  import WhoIsHere from './WhoIsHere.svelte';

  let { model, view, access }: DashboardProps<'arrive'> = $props();

  const { steps, at, finished, games } = $derived(view.agenda);
  const missions = $derived(steps.findIndex(({ kind }) => kind === 'missions'));
</script>

<ArrivalCard {view} />
<RehearseButton {view} />
{@render access()}
<WhoIsHere {view} />
<p class="wrap-2">
  <a class="button" href="/desk/{view.code}?tab=students">{m.now_roster()}</a>
  {#if missions > at + 1 && games === 'none' && !finished.includes(steps[missions]?.id ?? '')}
    <button class="button" onclick={() => void model.teach({ type: 'go', from: at, to: missions })}>
      {m.plan_skip()}
    </button>
  {/if}
</p>
