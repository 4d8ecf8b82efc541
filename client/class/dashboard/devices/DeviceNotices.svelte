<script lang="ts">
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';

  /** Says who waits to be let into a locked class, and how many marks are flagged. */
  let { model, view }: DashboardProps = $props();

  /** Nobody is kept waiting by a flag, so the notice can be closed until there is another. */
  let dismissed = $state.raw<ReadonlySet<string>>(new Set());
  let isOpen = $state(false);
  let refusal = $state.raw<Failure | null>(null);

  const flagged = $derived((model.may('marker') && view.flagged?.map((one) => `${one.record} ${one.column}`)) || []);
  const waiting = $derived(view.lockedOut ?? []);

  async function letIn(): Promise<void> {
    const command = { type: 'let-in', students: waiting.map(({ student }) => student) } as const;
    const reply = await withRetry(() => model.request('records', { command }));
    refusal = reply.ok ? null : reply;
  }

  $effect(() => {
    if (hidden.names) isOpen = false;
  });
</script>

<div class="screen-only" role="status" style:--words="8rem">
  {#if waiting.length > 0}
    {const name = $derived(hidden.names || waiting.length > 1 ? null : waiting[0]?.name)}
    <Notice icon="person">
      {name ? m.devices_locked_out_named({ name }) : m.devices_locked_out({ count: waiting.length })}
      <Fault of={refusal} />
      {#snippet action()}<button class="button" onclick={() => void letIn()}>{m.devices_let_in()}</button>{/snippet}
    </Notice>
  {/if}
  {#if flagged.some((cell) => !dismissed.has(cell))}
    <Notice icon="warn" onclose={() => (dismissed = new Set(flagged))}>
      {m.conflict_notice({ count: flagged.length })}
      {#snippet action()}
        {#if hidden.names}
          <NamesSwitch />
        {:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.conflict_open()}</button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if isOpen}
  <Later part={() => import('./FlaggedDialog.svelte')}>
    {#snippet children(FlaggedDialog)}<FlaggedDialog {model} {view} onclose={() => (isOpen = false)} />{/snippet}
  </Later>
{/if}
