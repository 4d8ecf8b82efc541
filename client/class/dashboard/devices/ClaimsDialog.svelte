<script lang="ts">
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import { byName } from '../../model/by-name.ts';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { watchGradebook } from '../../results/watch-gradebook.svelte.ts';
  import ClaimCard from './ClaimCard.svelte';

  /** Every name that two devices use. Those that raise a doubt come first, and the others can be joined at once. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const fetched = watchGradebook(() => ({ model, view }));
  const book = $derived(fetched.answer?.gradebook);
  const entries = $derived.by(() => {
    const rows = new Map(book?.rows.map((row) => [row.record, row]));
    return view.claims
      .flatMap((claim) => {
        const row = rows.get(claim.record);
        return row === undefined ? [] : [{ claim, row, name: row.name }];
      })
      .sort(byName);
  });
  const doubtful = $derived(entries.filter(({ claim }) => claim.doubt !== undefined));
  const clear = $derived(entries.filter(({ claim }) => claim.doubt === undefined));

  let refusal = $state.raw<Failure | null>(null);

  async function admitAll(): Promise<void> {
    const claims = clear.map(({ claim: { claim, student } }) => ({ claim, student }));
    const reply = await withRetry(() => model.request('admitClaims', { claims }));
    refusal = reply.ok ? null : reply;
  }
</script>

<Dialog title={m.claims_title()} {onclose}>
  <Fault of={refusal ?? fetched.refusal} />
  {#if book === undefined}
    <p class="quiet" role="status">{m.keep_coming()}</p>
  {:else}
    <p class="muted">{m.claims_words()}</p>
    {#if clear.length > 1}
      <div class="callout stack-2">
        <p>{m.claims_clear({ count: clear.length })}</p>
        <p>
          <button class="button primary" onclick={() => void admitAll()}>
            {m.claims_admit({ count: clear.length })}
          </button>
        </p>
      </div>
    {/if}
    {#each [...doubtful, ...clear] as { claim, row } (claim.claim)}<ClaimCard {model} {claim} {book} {row} />{/each}
  {/if}
</Dialog>
