<script lang="ts">
  import { SHORTEST_ACTIVITY_MS, type Counting } from '../../../shared/class/marks/counting.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import SureButton from '../../ui/parts/SureButton.svelte';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';
  import type { StepActivity } from '../../../shared/class/model/evidence.ts';

  /** Shows whether the current warm-up, vote or exit ticket counts, and lets the instructor say otherwise. */
  let { model, counting }: { model: Pick<ClassModel, 'teach' | 'seenAt'>; counting: Counting } = $props();

  const LABELS: Readonly<Record<StepActivity, () => string>> = {
    'warm-up': m.counts_warm_up,
    play: m.counts_play,
    vote: m.counts_vote,
    ticket: m.counts_ticket,
  };

  const uid = $props.id();
  const clock = new Ticking(() => performance.now());

  const { activity, countsIn } = $derived(counting);
  const seconds = $derived(
    countsIn === null ? null : Math.ceil((countsIn - Math.max(0, clock.now - model.seenAt)) / 1000),
  );
  const counts = $derived(counting.counts || (seconds !== null && seconds <= 0));
  /** The box is empty only if nobody can lose marks. */
  const isTicked = $derived(counts || counting.marksFinishers === true);
  const [label, hint] = $derived.by(() => {
    if (activity !== 'ticket')
      return [
        LABELS[activity.split(' ')[0] as StepActivity](),
        counts ? m.counts_on() : seconds === null ? m.counts_off() : m.counts_soon({ seconds }),
      ];
    if (counts) return [m.counts_ticket(), m.counts_ticket_on()];
    if (!isTicked) return [m.counts_ticket(), m.counts_ticket_off()];
    if (counting.isPast) return [m.counts_finishers(), m.counts_ticket_short({ seconds: SHORTEST_ACTIVITY_MS / 1000 })];
    return [m.counts_finishers(), seconds === null ? m.counts_untick() : m.counts_ticket_soon({ seconds })];
  });

  const count = (on: boolean) => void model.teach({ type: 'count-activity', activity, on });

  /** The box shows only what the server has stored. */
  function toggle(event: Event): void {
    event.preventDefault();
    count(!isTicked);
  }
</script>

<p class="line-1-2">
  <label class="option">
    <input class="tick-box" type="checkbox" checked={isTicked} aria-describedby={uid} onclick={toggle} />{label}
  </label>
  <span class="small muted" id={uid}>{hint}</span>
  {#if counting.isPast && counting.marksFinishers}
    <SureButton sure={m.counts_everyone_sure()} onsure={() => count(true)}>{m.counts_everyone()}</SureButton>
  {/if}
</p>
