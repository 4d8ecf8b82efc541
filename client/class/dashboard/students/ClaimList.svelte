<script lang="ts">
  import type { ClaimView, DeskView } from '../../../../shared/wire/class-view.ts';
  import type { ClassModel } from '../../model/class-model.svelte.ts';
  import { hidden } from '../../model/hidden.svelte.ts';
  import NamesSwitch from '../../rooms/NamesSwitch.svelte';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import { allStudents, rosterByKey, withIdentifier } from '../../../ui/words/identities.ts';
  import { sentenceGap } from '../../../ui/words/text.ts';

  /** Requests from students who lost their credential and want to rejoin. One press admits a student. */
  let { model, view }: { model: ClassModel; view: DeskView } = $props();

  const uid = $props.id();

  const entries = $derived(rosterByKey(view.roster));
  const studentOf = ({ student }: ClaimView) => allStudents(view).find((one) => one.student === student);
  const isHere = ({ student }: ClaimView) => view.students.some((one) => one.student === student && one.is === 'here');
  const answer = ({ claim }: ClaimView, admit: boolean): void => void model.ask('answerClaim', { claim, admit });
</script>

<div role="status">
  {#if view.claims.length > 0}
    <section class="callout stack-2" aria-labelledby="{uid}-heading">
      <h2 class="heading-3" id="{uid}-heading">{m.desk_claims()}</h2>
      {#if hidden.names}<p><NamesSwitch /></p>{:else}
        <ul class="stack-2">
          {#each view.claims as one (one.claim)}
            {@const student = studentOf(one)}
            {@const entry = entries.get(student?.key)}
            <li class="line-1-2">
              <p class="stretched breaks" id="{uid}-{one.claim}">
                {m.desk_claim({
                  name: withIdentifier(entry?.name ?? student?.name ?? m.room_nameless(), entry),
                })}{sentenceGap()}<span class="muted">{isHere(one) ? m.desk_claim_here() : m.desk_claim_away()}</span>
              </p>
              <div class="row-2">
                <button class="button" aria-describedby="{uid}-{one.claim}" onclick={() => answer(one, true)}>
                  {m.desk_claim_admit()}
                </button>
                <button class="button plain" aria-describedby="{uid}-{one.claim}" onclick={() => answer(one, false)}>
                  {m.desk_claim_down()}
                </button>
              </div>
            </li>
          {/each}
        </ul>
      {/if}
    </section>
  {/if}
</div>
