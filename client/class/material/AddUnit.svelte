<script lang="ts">
  import { NO_MATERIAL } from '#shared/class/material/material.ts';
  import { digestOfTopics } from '#shared/class/meetings/agenda/concurrent-edits.ts';
  import { digestOf } from '#shared/class/base/digest.ts';
  import { m } from '#messages';
  import { newId } from '../../platform/net/new-id.ts';
  import { currentKey } from '../meetings/meeting-list.ts';
  import type { ClassModel, DashboardProps } from '../base/class-model.svelte.ts';
  import { classProtocols } from '../base/class-protocols.ts';
  import { unitFromWeek, hasUnit, unitStartWeek, unitMaterial } from './unit.ts';

  /** Adds the prepared unit's meetings and draft homework from a chosen week on. */
  interface Props extends DashboardProps {
    /** True if the current meeting is the last and its agenda is unedited. The first added week then replaces it. */
    isSpare: boolean;
  }
  let { model, view, isSpare }: Props = $props();

  const protocols = classProtocols();
  const unit = $derived(unitMaterial(protocols));
  const kept = $derived(isSpare ? view.meetings.slice(0, -1) : view.meetings);
  let chosen = $state<number | null>(null);
  const week = $derived(chosen ?? unitStartWeek(kept));
  let stage = $state<'idle' | 'sending' | 'added'>('idle');

  /** The `first` option replaces only a class's first meeting, so a later meeting is edited in place instead. */
  function commands(): readonly Parameters<ClassModel['teach']>[0][] {
    const material = unitFromWeek(unit, week);
    const [first] = material.meetings;
    const [homework] = material.homework;
    const meeting = currentKey(view);
    const seen = digestOfTopics(view.meetings);
    if (!isSpare || view.meeting === 1 || !first || !homework)
      return [{ type: 'add-material', material, first: true, seen }];
    const steps = first.steps.map((step) => ({ ...step, id: newId() }));
    return [
      // This adds nothing, but stops the rest if a colleague has changed the term.
      { type: 'add-material', material: NO_MATERIAL, seen },
      { type: 'set-steps', meeting, protocol: first.protocol, steps, replaces: digestOf(view.agenda.steps) },
      { type: 'set-topic', meeting, topic: first.topic },
      { type: 'save-draft', homework: { ...homework, meeting } },
      { type: 'add-material', material: unitFromWeek(unit, week + 1) },
    ];
  }

  async function add(): Promise<void> {
    if (stage !== 'idle') return;
    stage = 'sending';
    for (const command of commands()) {
      if ((await model.teach(command)) === null) continue;
      stage = 'idle';
      return model.withdrawRefusalIf((now) => hasUnit(now, unitMaterial(protocols)));
    }
    stage = 'added';
  }
</script>

{#if !hasUnit(view, unit) && stage !== 'added'}
  <div class="line-2">
    <button class="button" aria-disabled={stage === 'sending'} onclick={() => void add()}>{m.unit_add()}</button>
    <select
      class="select"
      style:max-width="100%"
      aria-label={m.unit_begin()}
      value={week}
      onchange={({ currentTarget }) => (chosen = Number(currentTarget.value))}
    >
      {#each unit.meetings as { topic }, i (i)}
        <option value={i + 1}>{m.unit_from({ week: i + 1, topic: topic ?? '' })}</option>
      {/each}
    </select>
    <p class="small muted stretched">{m.unit_words()}</p>
  </div>
{/if}
<p class="no-gap" role="status">
  {#if stage === 'added'}{m.unit_added()}{/if}
</p>
