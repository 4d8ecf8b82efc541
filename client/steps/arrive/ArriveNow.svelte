<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import RehearseButton from '../../dashboard/rehearsal/RehearseButton.svelte';
  import { m } from '../../i18n/generated/messages.js';
  import ArrivalCard from './ArrivalCard.svelte';
  import WhoIsHere from './WhoIsHere.svelte';

  let { model, view, access }: { model: ClassModel; view: DeskView; access: Snippet } = $props();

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
