<script lang="ts">
  import type { RejoinDoubt } from '../../../../shared/wire/class-view.ts';
  import AdmissionNotice from '../../../game/room/notices/AdmissionNotice.svelte';
  import Notice from '../../../game/room/notices/Notice.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Dialog from '../../../ui/parts/Dialog.svelte';
  import Icon from '../../../ui/parts/Icon.svelte';
  import { allStudents, rosterByKey, withIdentifier } from '../../../ui/words/identities.ts';
  import { sentences } from '../../../ui/words/text.ts';
  import { byName } from '../../model/by-name.ts';
  import type { DashboardProps } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';

  /** Students' requests to rejoin. A single request is answered in place, and several are shown as a list. */
  let { model, view }: DashboardProps = $props();

  const uid = $props.id();
  /** The list shows the groups of doubtful requests in this order. */
  const DOUBTS: Readonly<Record<RejoinDoubt, () => string>> = {
    contested: m.desk_claim_contested,
    connected: m.desk_claim_here,
    personal: m.desk_claim_personal,
    absent: m.desk_claim_absent,
  };

  const entries = $derived(rosterByKey(view.roster));
  const students = $derived(new Map(allStudents(view).map((one) => [one.student, one])));
  /** Without a connection, the dashboard can't tell which requests have expired. */
  const requests = $derived(
    (model.status.state === 'offline' ? [] : view.claims)
      .map((claim) => {
        const known = students.get(claim.student);
        const entry = entries.get(known?.key);
        return { ...claim, name: withIdentifier(entry?.name ?? known?.name ?? m.room_nameless(), entry) };
      })
      .sort(byName),
  );
  const clear = $derived(requests.filter(({ doubt }) => doubt === undefined));
  const [first] = $derived(requests);

  let isOpen = $state(false);
  $effect(() => {
    if (view.claims.length === 0 || hidden.names) isOpen = false;
  });

  const answer = (claim: number, admit: boolean) => model.ask('answerClaim', { claim, admit });
  const admitAll = () => model.ask('admitClaims', { claims: clear.map(({ claim, student }) => ({ claim, student })) });
</script>

<div class="screen-only" role="status">
  {#if first !== undefined && (hidden.names || requests.length > 1)}
    <Notice icon="wait">
      {m.desk_claims({ count: requests.length })}
      {#snippet action()}
        {#if hidden.names}<NamesSwitch />{:else}
          <button class="button" aria-haspopup="dialog" onclick={() => (isOpen = true)}>{m.desk_claims_open()}</button>
        {/if}
      {/snippet}
    </Notice>
  {:else if first !== undefined}
    <!-- A press must not land on a request that has just replaced the one that was read. -->
    {#key first.claim}
      <AdmissionNotice onanswer={(admit) => answer(first.claim, admit)}>
        {sentences([m.desk_claim({ name: first.name }), first.doubt ? DOUBTS[first.doubt]() : m.desk_claim_away()])}
      </AdmissionNotice>
    {/key}
  {/if}
</div>

{#snippet row({ claim, name }: (typeof requests)[number])}
  <li class="spread row-2">
    <bdi class="breaks" id="{uid}-{claim}">{name}</bdi>
    <span class="row-2 answers">
      <button class="button" aria-describedby="{uid}-{claim}" onclick={() => answer(claim, true)}>
        {m.desk_claim_admit()}
      </button>
      <button class="button plain" aria-describedby="{uid}-{claim}" onclick={() => answer(claim, false)}>
        {m.desk_claim_down()}
      </button>
    </span>
  </li>
{/snippet}

{#if isOpen}
  <Dialog title={m.desk_claims_title()} onclose={() => (isOpen = false)}>
    {#if clear.length > 0}
      <section class="stack-2" aria-labelledby="{uid}-clear">
        <h3 class="bold" id="{uid}-clear">{m.desk_claims_clear()}</h3>
        <ul class="wrap-2 names breaks">
          {#each clear as { claim, name } (claim)}
            <li>
              <bdi>{name}</bdi>
              <button
                class="bare-button"
                aria-label={m.desk_claim_decline({ name })}
                onclick={() => answer(claim, false)}
              >
                <Icon name="close" />
              </button>
            </li>
          {/each}
        </ul>
        <p><button class="button primary" onclick={admitAll}>{m.desk_claims_admit({ count: clear.length })}</button></p>
      </section>
    {/if}
    {#each Object.entries(DOUBTS) as [doubt, words] (doubt)}
      {@const some = requests.filter((one) => one.doubt === doubt)}
      {#if some.length > 0}
        <section class="stack-2 doubtful" aria-labelledby="{uid}-{doubt}">
          <h3 class="bold" id="{uid}-{doubt}">{words()}</h3>
          <ul class="stack-1">
            {#each some as request (request.claim)}{@render row(request)}{/each}
          </ul>
        </section>
      {/if}
    {/each}
  </Dialog>
{/if}

<style>
  h3 {
    font: 600 1em / 1.35 var(--font-body);
  }
  /* The button below stays in sight, however large the class is. */
  .names {
    max-height: 40vh;
    overflow-y: auto;
  }
  .names li {
    display: flex;
    align-items: center;
    padding-left: 0.85em;
    border-radius: 1.1em;
    background: var(--sunk);
  }
  .names button {
    display: grid;
    flex: none;
    place-items: center;
    width: 2rem;
    height: 2rem;
    color: var(--ink-3);
  }
  .doubtful {
    padding-top: var(--s-3);
    border-top: 1px solid var(--line);
  }
  .answers {
    flex: none;
  }
</style>
