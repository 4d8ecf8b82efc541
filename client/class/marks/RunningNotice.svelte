<script lang="ts">
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import type { ClassModel } from '../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { currentSittingWords } from '../../ui/words/gradebook.ts';
  import WhatCounts from '../meetings/rooms/WhatCounts.svelte';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { sentences } from '../../ui/words/text.ts';
  import type { Refused } from '#shared/wire/refusal.ts';
  import { endCommand } from '../meetings/term.ts';
  import Fault from '../../ui/parts/Fault.svelte';

  /** Says that a meeting's marks aren't final yet, and offers to end the meeting at its current step, which stores them. */
  interface Props {
    model: Pick<ClassModel, 'teach' | 'rooms' | 'seenAt'>;
    view: DashboardView;
    onended?: () => void;
  }
  let { model, view, onended }: Props = $props();

  const uid = $props.id();
  let refusal = $state.raw<Refused | null>(null);

  const isPlaying = $derived([...model.rooms.values()].some((room) => room.view?.phase === 'playing'));
  const { finishing } = $derived(view.ticket);
  const warning = $derived(
    sentences([isPlaying && m.plan_next_ends(), finishing > 0 && m.end_cuts_short({ count: finishing })]),
  );

  async function end(): Promise<void> {
    refusal = await model.teach(endCommand(view));
    if (refusal === null) onended?.();
  }
</script>

<div class="callout stack-2 breaks" role="group" aria-labelledby={uid}>
  <p><b id={uid}>{m.book_running({ sitting: currentSittingWords(view) })}</b></p>
  <p class="small">{m.book_running_why()}</p>
  <!-- The step may have been cut short, and what counts for marks can't be changed once the meeting has ended. -->
  <WhatCounts {model} {view} />
  {#if view.otherSection}
    <p class="small">{m.sitting_end_theirs()}</p>
  {:else}
    <p class="line-1-2 breaks">
      <SureButton
        sure={m.sitting_end_sure({ sitting: currentSittingWords(view) })}
        describedby="{uid}-warning"
        onsure={() => void end()}
      >
        {m.sitting_end()}
      </SureButton>
      <span class="small" id="{uid}-warning">{warning}</span>
      <Fault of={refusal} />
    </p>
  {/if}
</div>
