<script lang="ts">
  import type { Counting } from '../../../shared/class/marks/counting.ts';
  import type { ClassModel } from '../model/class-model.svelte.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import { Ticking } from '../../ui/parts/ticking.svelte.ts';

  /** Shows whether the current warm-up, vote or exit ticket counts, and lets the instructor say otherwise. */
  let { model, counting }: { model: Pick<ClassModel, 'teach' | 'seenAt'>; counting: Counting } = $props();

  const uid = $props.id();
  const clock = new Ticking(() => performance.now());

  const { activity, countsIn } = $derived(counting);
  const seconds = $derived(
    countsIn === null ? null : Math.ceil((countsIn - Math.max(0, clock.now - model.seenAt)) / 1000),
  );
  const counts = $derived(counting.counts || (seconds !== null && seconds <= 0));
  const label = $derived(
    activity === 'ticket' ? m.counts_ticket : activity.startsWith('vote') ? m.counts_vote : m.counts_warm_up,
  );

  /** The box shows only what the server has stored. */
  function toggle(event: Event): void {
    event.preventDefault();
    void model.teach({ type: 'count-activity', activity, on: !counts });
  }
</script>

<p class="line-1-2">
  <label class="option">
    <input class="tick-box" type="checkbox" checked={counts} aria-describedby={uid} onclick={toggle} />{label()}
  </label>
  <span class="small muted" id={uid}>
    {counts ? m.counts_on() : seconds === null ? m.counts_off() : m.counts_soon({ seconds })}
  </span>
</p>
