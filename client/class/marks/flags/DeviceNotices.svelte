<script lang="ts">
  import { untrack } from 'svelte';
  import type { DeviceCommand, RecordView } from '#shared/class/people/records/records.ts';
  import Notice from '#client/game/room/notices/Notice.svelte';
  import { m } from '#messages';
  import type { Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { listed } from '#client/ui/words/text.ts';
  import { byName } from '../../base/by-name.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { hidden } from '../../base/hidden.svelte.ts';
  import { justMarked, offerApproval } from '../../base/just-marked.svelte.ts';
  import { watchRecords } from '../../people/records.svelte.ts';
  import NamesSwitch from '../../base/parts/NamesSwitch.svelte';

  /** Says who waits to be let into a locked class, whose marks are flagged, and who can't see the mark or note that was just saved. */
  let { model, view }: DashboardProps = $props();

  const MOST_NAMES = 3;

  /** Nobody is kept waiting by a flag, so the notice can be closed until there is another. */
  let dismissed = $state.raw<ReadonlySet<string>>(new Set());
  let dialog = $state<'flagged' | 'approval' | null>(null);
  let refusal = $state.raw<Failure | null>(null);

  const waiting = $derived(view.lockedOut ?? []);
  const flagged = $derived(model.may('marker') ? (view.flagged ?? []) : []);
  const cells = $derived(flagged.map(({ record, column }) => `${record} ${column}`));
  const marked = $derived(new Set(justMarked.code === view.code && !hidden.names ? justMarked.records : []));
  const records = untrack(() => watchRecords(model, () => marked.size > 0));
  const unseen = $derived((records.all ?? []).filter((one) => one.unapproved && marked.has(one.record)).sort(byName));

  function flaggedWords(): string {
    const names = [...new Map(flagged.map(({ record, name }) => [record, name ?? m.room_nameless()])).values()];
    const count = names.length;
    return hidden.names || count > MOST_NAMES
      ? m.conflict_notice({ count })
      : m.conflict_notice_named({ count, names: listed(names) });
  }

  async function run(command: DeviceCommand): Promise<void> {
    refusal = await records.run(command);
  }

  $effect(() => {
    if (hidden.names || (dialog === 'approval' && unseen.length === 0)) dialog = null;
  });
</script>

{#snippet approve({ unapproved = [], aliases, name: own }: RecordView)}
  {#each unapproved as who, i (who)}
    {const name = $derived(aliases.find((one) => one.who === who)?.name ?? own ?? m.room_nameless())}
    <button class="button breaks" onclick={({ detail }) => detail < 2 && void run({ type: 'approve', who })}>
      {unapproved.length === 1 ? m.approve_device({ name }) : m.approve_device_of_several({ name, number: i + 1 })}
    </button>
  {/each}
{/snippet}

<div class="screen-only" role="status" style:--words="8rem">
  {#if waiting.length > 0}
    {const name = $derived(hidden.names || waiting.length > 1 ? null : waiting[0]?.name)}
    {const students = $derived(waiting.map(({ student }) => student))}
    <Notice icon="person">
      {name ? m.devices_locked_out_named({ name }) : m.devices_locked_out({ count: waiting.length })}
      <Fault of={refusal} />
      {#snippet action()}
        <button class="button" onclick={() => void run({ type: 'let-in', students })}>{m.devices_let_in()}</button>
      {/snippet}
    </Notice>
  {/if}
  {#if cells.some((cell) => !dismissed.has(cell))}
    <Notice icon="warn" onclose={() => (dismissed = new Set(cells))}>
      {flaggedWords()}
      {#snippet action()}
        {#if hidden.names}
          <NamesSwitch />
        {:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'flagged')}>
            {m.conflict_open()}
          </button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
  {#if unseen[0] !== undefined}
    {const [first] = $derived(unseen)}
    <Notice icon="eye" onclose={() => offerApproval(view.code, [])}>
      {m.approve_notice({ count: unseen.length, name: first?.name ?? m.room_nameless() })}
      {#snippet action()}
        {#if first !== undefined && unseen.length === 1 && refusal === null}
          {@render approve(first)}
        {:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (dialog = 'approval')}>
            {m.approve_open()}
          </button>
        {/if}
      {/snippet}
    </Notice>
  {/if}
</div>
{#if dialog === 'flagged'}
  <Later part={() => import('./FlaggedDialog.svelte')}>
    {#snippet children(FlaggedDialog)}<FlaggedDialog {model} {view} onclose={() => (dialog = null)} />{/snippet}
  </Later>
{:else if dialog === 'approval'}
  <Dialog title={m.approve_title()} onclose={() => (dialog = null)}>
    <p class="muted">{m.approve_words()}</p>
    <Fault of={refusal} />
    <div class="wrap-2">{#each unseen as student (student.record)}{@render approve(student)}{/each}</div>
  </Dialog>
{/if}
