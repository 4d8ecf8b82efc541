<script lang="ts">
  import { DELETING_DAYS, FOR_GOOD } from '#shared/class/meetings/rooms/games.ts';
  import { m } from '#messages';
  import Choice from '#client/ui/parts/Choice.svelte';
  import type { DashboardProps } from '#client/class/base/class-model.svelte.ts';
  import { expiryWords } from '#client/class/base/expiry-words.ts';

  let { model, view }: DashboardProps = $props();

  /** A shorter period deletes older games, so it needs confirmation. Undefined while the selection equals the current setting. */
  let wanted = $state.raw<number | null | undefined>(undefined);
  let saved = $state(false);

  const { keeping } = $derived(view);
  const current = $derived(DELETING_DAYS.find((days) => days === keeping.chosen) ?? null);
  const period = $derived(wanted === undefined ? current : wanted);
  const days = $derived(Math.min(period ?? FOR_GOOD, keeping.most));

  function choosePeriod(chosen: number | null): void {
    wanted = chosen === current ? undefined : chosen;
    saved = false;
  }

  async function savePeriod(): Promise<void> {
    if (wanted === undefined) return;
    const refusal = await model.teach({ type: 'keep', days: wanted });
    saved = refusal === null;
    if (refusal === null) wanted = undefined;
  }
</script>

<p>{expiryWords(keeping)}</p>
<Choice
  legend={m.keep_long_legend()}
  options={[
    [null, keeping.byItself === FOR_GOOD ? m.keep_long_always() : m.keep_long_default({ days: keeping.byItself })],
    ...DELETING_DAYS.filter((days) => days < keeping.most || days === current).map(
      (days) => [days, m.keep_long_days({ days })] as const,
    ),
  ]}
  value={period}
  onchange={choosePeriod}
/>
{#if wanted !== undefined}
  {#if days < keeping.over}<p class="fault-text">{m.keep_long_less({ days })}</p>{/if}
  <p>
    <button class="button" onclick={() => void savePeriod()}>
      {days === FOR_GOOD ? m.keep_long_save_always() : m.keep_long_save({ days })}
    </button>
  </p>
{/if}
<p role="status">
  {#if saved}{keeping.over === FOR_GOOD ? m.keep_long_saved_always() : m.keep_long_saved({ days: keeping.over })}{/if}
</p>
