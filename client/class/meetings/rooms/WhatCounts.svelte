<script lang="ts">
  import type { Activity } from '#shared/class/base/activities.ts';
  import type { DashboardView } from '#shared/wire/class-view.ts';
  import { m } from '#messages';
  import SureButton from '#client/ui/parts/SureButton.svelte';
  import { PolledValue } from '#client/ui/parts/ticking.svelte.ts';
  import type { ClassModel } from '../../base/class-model.svelte.ts';
  import ActivityName from '../../evidence/ActivityName.svelte';

  /** Asks which of a meeting's activities count, before it ends. By default, an activity counts if it was open for long enough. */
  let { model, view }: { model: Pick<ClassModel, 'teach' | 'seenAt'>; view: DashboardView } = $props();

  const uid = $props.id();
  const clock = new PolledValue(() => performance.now());
  const { countables = [] } = $derived(view);

  const count = (activity: Activity, on: boolean) => void model.teach({ type: 'count-activity', activity, on });
</script>

{#if countables.length > 0}
  <div class="card pad-4" role="group" aria-labelledby={uid}>
    <h3 class="heading-4" id={uid}>{m.counts_question()}</h3>
    <p class="small muted">{m.counts_effect()}</p>
    {#each countables as one (one.activity)}
      <!-- A meeting can also be ended in the middle of an activity. -->
      {const counts = $derived(one.counts || (one.countsIn !== null && one.countsIn <= clock.now - model.seenAt))}
      {const isForFinishers = $derived(!counts && one.marksFinishers === true)}
      <p class="line-1-2">
        <label class="option">
          <input
            class="tick-box"
            type="checkbox"
            checked={counts || isForFinishers}
            onclick={(event) => {
              // The box shows only what the server has stored.
              event.preventDefault();
              count(one.activity, !counts && !isForFinishers);
            }}
          />
          <span class="breaks">
            {#if one.kind === 'game'}
              {m.counts_games()}
              <span class="small muted">· {m.counts_games_each()}</span>
            {:else}
              <ActivityName activity={one} among={countables} />
            {/if}
            {#if isForFinishers}<span class="small muted">· {m.counts_finishers()}</span>{/if}
          </span>
        </label>
        {#if isForFinishers}
          <SureButton sure={m.counts_everyone_sure()} onsure={() => count(one.activity, true)}>
            {m.counts_everyone()}
          </SureButton>
        {/if}
      </p>
    {/each}
  </div>
{/if}
