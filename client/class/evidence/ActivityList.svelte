<script lang="ts">
  import type { ActivityView } from '#shared/class/marks/activities.ts';
  import type { Activity } from '#shared/class/base/activities.ts';
  import { m } from '#messages';
  import Icon from '../../ui/parts/Icon.svelte';
  import { formatGameTime } from '../../ui/words/events.ts';
  import ActivityName, { activityName } from './ActivityName.svelte';

  interface Props {
    activities: readonly ActivityView[] | undefined;
    /** Given if the reader may excuse a missed activity. */
    onexcuse?: ((activity: Activity, on: boolean) => Promise<void>) | undefined;
  }
  let { activities = [], onexcuse }: Props = $props();

  const CAUSES = {
    late: m.activity_late,
    idle: m.activity_idle,
    offline: m.activity_offline,
    partner: m.activity_missed,
  };

  const uid = $props.id();
  let saving = $state<Activity | null>(null);

  async function excuse(activity: Activity, on: boolean): Promise<void> {
    if (saving === activity) return;
    saving = activity;
    await onexcuse?.(activity, on);
    saving = null;
  }

  /** Unfinished homework is "not done" rather than "missed", because it may not be due yet. */
  function outcomeOf({ kind, done, excused, why }: ActivityView): string {
    if (done) return m.activity_done();
    if (excused) return m.activity_excused();
    if (why) return CAUSES[why.cause]();
    return kind.startsWith('homework') ? m.activity_not_done() : m.activity_missed();
  }

  function whyWords({ cause, seconds, offline }: NonNullable<ActivityView['why']>): string {
    if (cause === 'partner') return m.activity_why_partner();
    if (cause === 'late') return m.activity_why_late();
    const whole = formatGameTime(seconds * 1000);
    return cause === 'offline'
      ? m.activity_why_offline({ time: formatGameTime(offline * 1000), whole })
      : m.activity_why_idle({ time: formatGameTime((seconds - offline) * 1000), whole });
  }
</script>

{#if activities.length > 0}
  <div class="stack-2">
    <p class="bold" id={uid}>{m.activity_heading()}</p>
    <ul class="stack-2" aria-labelledby={uid}>
      {#each activities as one, i (i)}
        <li>
          <p class="breaks">
            <ActivityName activity={one} among={activities} />
            {#if one.kind === 'warm-up' && one.puzzle !== undefined && one.done}
              <span class="small muted">· {one.solved ? m.activity_solved() : m.activity_tried()}</span>
            {/if}
          </p>
          <span class={['chip', { 'soft-good': one.done }]}>
            {#if !one.excused}
              <Icon name={one.done ? 'check' : one.why?.cause === 'offline' ? 'away' : 'close'} />
            {/if}{outcomeOf(one)}
          </span>
          {#if one.why}<p class="small muted">{whyWords(one.why)}</p>{/if}
          {#if onexcuse && one.id !== undefined}
            {const id = $derived(one.id)}
            {const excused = $derived(one.excused)}
            {const action = $derived(excused ? m.activity_unexcuse() : m.activity_excuse())}
            <button
              class="button"
              aria-busy={saving === id}
              aria-label={m.activity_action({ action, name: activityName(one, activities) })}
              onclick={() => void excuse(id, !excused)}
            >
              {action}
            </button>
          {/if}
        </li>
      {/each}
    </ul>
  </div>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: start;
    gap: var(--s-1) var(--s-2);
  }
  .chip,
  button {
    grid-column: 2;
    justify-self: end;
  }
</style>
