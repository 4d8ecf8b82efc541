<script lang="ts">
  import { KEEP_DAYS } from '../../../shared/class/retention-days.ts';
  import type { Keeping } from '../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../class/class-model.svelte.ts';
  import { m } from '../../i18n/generated/messages.js';
  import Choice from '../../parts/Choice.svelte';

  /** Chooses how long games are kept. A shorter period deletes older games, so a change needs confirmation. */
  let { teach, keeping }: { teach: ClassModel['teach']; keeping: Keeping } = $props();

  /** Undefined while the selection equals the current setting. */
  let wanted = $state.raw<number | null | undefined>(undefined);
  let saved = $state(false);

  const chosen = $derived(wanted === undefined ? keeping.chosen : wanted);
  const days = $derived(chosen === null ? keeping.byItself : Math.min(chosen, keeping.most));
  const options = $derived(
    [null, ...KEEP_DAYS.filter((one) => one <= keeping.most)].map((one) => ({
      label: one === null ? m.keep_long_default({ days: keeping.byItself }) : m.keep_long_days({ days: one }),
      hint: null,
      chosen: one === chosen,
      choose: () => {
        wanted = one === keeping.chosen ? undefined : one;
        saved = false;
      },
    })),
  );

  async function save(): Promise<void> {
    if (wanted === undefined) return;
    const refusal = await teach({ type: 'keep', days: wanted });
    saved = refusal === null;
    if (refusal === null) wanted = undefined;
  }
</script>

<section class="stack-2 ruled" aria-labelledby="keep-long-heading">
  <h3 class="heading-4" id="keep-long-heading">{m.keep_long_heading()}</h3>
  <Choice legend={m.keep_long_legend()} {options} />
  {#if wanted !== undefined}<p><b>{m.keep_long_pending()}</b></p>{/if}
  <ul class="small quiet">
    <li>{m.keep_long_over({ days })}</li>
    <li>{m.keep_long_unfinished({ days: Math.min(keeping.unfinished, days) })}</li>
    <li>{m.keep_long_whole({ days: Math.max(keeping.whole, days) })}</li>
  </ul>
  {#if wanted !== undefined}
    {#if days < keeping.over}<p class="fault-text">{m.keep_long_less({ days })}</p>{/if}
    <p><button class="button primary" onclick={() => void save()}>{m.keep_long_save({ days })}</button></p>
  {/if}
  <p role="status">{saved ? m.keep_long_saved({ days: keeping.over }) : ''}</p>
</section>
