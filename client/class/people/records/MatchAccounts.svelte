<script lang="ts">
  import { untrack } from 'svelte';
  import type { WaitingAccountView } from '#shared/class/people/records/accounts.ts';
  import type { RecordView } from '#shared/class/people/records/records.ts';
  import type { Requests } from '#shared/wire/schemas.ts';
  import { m } from '#messages';
  import { LiveQuery } from '../../base/fetched.svelte.ts';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import Dialog from '#client/ui/parts/Dialog.svelte';
  import { listed } from '#client/ui/words/text.ts';
  import { byName } from '../../base/by-name.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { watchRecords } from '../records.svelte.ts';
  import PickForm from '#client/ui/parts/PickForm.svelte';
  import Fault from '#client/ui/parts/Fault.svelte';

  /** The instructor says which student each waiting account is. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const records = untrack(() => watchRecords(model));
  const waiting = new LiveQuery(
    () => model.request('waitingAccounts', {}),
    () => (model.status.state === 'online' ? view.records.changes : null),
  );
  let refusal = $state.raw<Failure | null>(null);

  const accounts = $derived(waiting.answer?.accounts.toSorted(byName));
  const students = $derived((records.all ?? []).toSorted(byName));
  const takesAnybody = $derived(view.roster.length === 0 || view.joining === 'anybody' || view.joining === 'no-pin');

  /** The student's accounts of the same kind as this one, which matching it would untie. */
  function rivalsOf({ fromLms }: WaitingAccountView, id: string): readonly string[] | undefined {
    const { accounts: labels, lmsId } = students.find(({ record }) => record === id) ?? {};
    if (!fromLms) return labels;
    return lmsId === undefined ? undefined : [m.lms_account()];
  }

  function groupsFor(account: WaitingAccountView) {
    const { fits } = account;
    const isFree = ({ record }: RecordView): boolean => rivalsOf(account, record) === undefined;
    const options = (isIn: (student: RecordView) => boolean) =>
      students.filter(isIn).map(({ record, name, email, id, username }) => ({
        value: record,
        label: [name ?? m.room_nameless(), email ?? id ?? username ?? []].flat().join(' · '),
      }));
    const isOther = ({ record }: RecordView): boolean => !fits.includes(record);
    return [
      { label: m.waiting_fits(), options: options((one) => !isOther(one)) },
      { label: m.waiting_free(), options: options((one) => isOther(one) && isFree(one)) },
      { label: m.waiting_taken(), options: options((one) => isOther(one) && !isFree(one)) },
    ];
  }

  async function run(command: NonNullable<Requests['waitingAccounts']['command']>): Promise<void> {
    const reply = await withRetry(() => model.request('waitingAccounts', { command }));
    refusal = reply.ok ? null : reply;
    if (reply.ok && reply.accounts.length === 0) onclose();
  }
</script>

<Dialog title={m.waiting_title()} {onclose}>
  <div class="stack-3">
    <p class="muted">{accounts?.length === 0 ? m.waiting_none() : m.waiting_words()}</p>
    <Fault of={refusal ?? waiting.refusal ?? records.refusal} />
    <ul class="stack-1 one-column">
      {#each accounts ?? [] as account (account.person)}
        {const { person, name, label, verified, fromLms, fits } = $derived(account)}
        <li class="stack-2 ruled">
          <div class="breaks">
            <h3 class="heading-3"><bdi>{name}</bdi></h3>
            <p>
              {#if label !== name}<bdi>{label}</bdi>{/if}
              {#if fromLms}
                <span class="chip">{m.lms_waiting_from()}</span>
              {:else if !verified}
                <span class="chip soft-away">{m.waiting_unverified()}</span>
              {/if}
            </p>
            {#if verified}<p class="small muted">{m.waiting_why({ count: fits.length })}</p>{/if}
          </div>
          <PickForm
            label={m.waiting_who({ name })}
            button={m.waiting_match()}
            groups={groupsFor(account)}
            onpick={(record: string) =>
              void run({ type: 'match', person, record, replace: rivalsOf(account, record) !== undefined })
            }
          >
            {#snippet effect(record: string)}
              {const held = $derived(rivalsOf(account, record))}
              {#if held}<p class="small bold breaks">{m.waiting_replaces({ labels: listed(held) })}</p>{/if}
            {/snippet}
          </PickForm>
          <div class="wrap-2">
            {#if fromLms || takesAnybody}
              <button class="button" onclick={() => void run({ type: 'add', person })}>{m.waiting_add()}</button>
            {/if}
            <button class="button" onclick={() => void run({ type: 'decline', person })}>{m.waiting_decline()}</button>
          </div>
        </li>
      {/each}
    </ul>
  </div>
</Dialog>
