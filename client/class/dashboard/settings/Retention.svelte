<script lang="ts">
  import { KEEP_DAYS } from '../../../../shared/class/state/games.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Choice from '../../../ui/parts/Choice.svelte';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';

  let { model, view }: DashboardProps = $props();

  /** A shorter period deletes older games, so it needs confirmation. Undefined while the selection equals the current setting. */
  let wanted = $state.raw<number | null | undefined>(undefined);
  let saved = $state(false);

  const { keeping } = $derived(view);
  const period = $derived(wanted === undefined ? keeping.chosen : wanted);
  const days = $derived(period === null ? keeping.byItself : Math.min(period, keeping.most));
  function choosePeriod(chosen: number | null): void {
    wanted = chosen === keeping.chosen ? undefined : chosen;
    saved = false;
  }

  async function savePeriod(): Promise<void> {
    if (wanted === undefined) return;
    const refusal = await model.teach({ type: 'keep', days: wanted });
    saved = refusal === null;
    if (refusal === null) wanted = undefined;
  }
</script>

<Choice
  legend={m.keep_long_legend()}
  options={[
    [null, m.keep_long_default({ days: keeping.byItself })],
    ...KEEP_DAYS.filter((days) => days <= keeping.most).map((days) => [days, m.keep_long_days({ days })] as const),
  ]}
  value={period}
  onchange={choosePeriod}
/>
{#if wanted !== undefined}<p><b>{m.keep_long_pending()}</b></p>{/if}
<ul class="small quiet">
  <li>{m.keep_long_over({ days })}</li>
  <li>{m.keep_long_unfinished({ days: Math.min(keeping.unfinished, days) })}</li>
  <li>{m.keep_long_whole({ days: Math.max(keeping.scheduled ?? keeping.whole, days) })}</li>
</ul>
{#if wanted !== undefined}
  {#if days < keeping.over}<p class="fault-text">{m.keep_long_less({ days })}</p>{/if}
  <p><button class="button" onclick={() => void savePeriod()}>{m.keep_long_save({ days })}</button></p>
{/if}
<p role="status">{saved ? m.keep_long_saved({ days: keeping.over }) : ''}</p>
