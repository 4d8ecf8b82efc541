<script lang="ts">
  import type { DeskView } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { currentSittingWords } from '../../ui/words/gradebook.ts';
  import { sentences } from '../../ui/words/text.ts';
  import type { Refused } from '../../../shared/wire/refusal.ts';
  import { endCommand } from './term.ts';
  import Fault from '../../ui/parts/Fault.svelte';

  /** Ends the current sitting at whichever step it is, and stores its marks. */
  interface Props {
    model: Pick<ClassModel, 'teach' | 'rooms'>;
    view: DeskView;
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

{#if view.otherSection}
  <p class="small">{m.sitting_end_theirs()}</p>
{:else}
  <p class="line-1-2 breaks">
    <SureButton
      sure={m.sitting_end_sure({ sitting: currentSittingWords(view) })}
      describedby={uid}
      onsure={() => void end()}
    >
      {m.sitting_end()}
    </SureButton>
    <span class="small" id={uid}>{warning}</span>
    <Fault of={refusal} />
  </p>
{/if}
