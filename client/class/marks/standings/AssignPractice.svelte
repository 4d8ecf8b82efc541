<script lang="ts">
  import type { Practice } from '#shared/class/homework/homework.ts';
  import { isOpenForAnySection } from '#shared/class/homework/deadlines.ts';
  import type { Scope } from '#shared/class/base/activities.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '#client/platform/net/retry-when-busy.ts';
  import { refusalWords } from '#client/ui/words/refusals.ts';
  import AssignDialog from '../../homework/assign/AssignDialog.svelte';
  import { ownPractice, proposedPractice } from '../../homework/practice.ts';
  import { latestMeeting } from '../../meetings/term.ts';
  import { offeredProtocols } from '#client/protocol.ts';

  /** Proposes practice on what was to revisit after `scope`, or is now, for the students who still need it. */
  interface Props extends DashboardProps {
    scope?: Scope;
    /** Proposes this student's own needs instead. */
    student?: Parameters<typeof ownPractice>[1];
  }
  let { model, view, scope, student }: Props = $props();

  const protocols = offeredProtocols();
  let proposed = $state.raw<Practice>([]);
  let said = $state.raw<(() => string) | null>(null);
  let isBusy = $state(false);

  /** Practice that is still open, so that the same isn't assigned twice. */
  const given = $derived(
    view.assignments.findLast(
      (one) =>
        isOpenForAnySection(one, Date.now()) && one.records?.some((record) => record === (student?.record ?? record)),
    ),
  );
  const givenWords = $derived(
    given ? m.diagnosis_given({ number: given.assignment, count: given.records?.length ?? 0 }) : '',
  );

  const standings = (of: { scope?: Scope; forPractice: boolean }) => withRetry(() => model.request('standings', of));

  async function proposal(forPractice: boolean): Promise<Practice | Failure> {
    const then = await standings({ ...(scope && { scope }), forPractice });
    if (!then.ok) return then;
    if (student) return ownPractice(protocols, student, then.standings);
    const now = scope && then.week < latestMeeting(view) ? await standings({ forPractice }) : then;
    return now.ok ? proposedPractice(protocols, then.standings, now.standings) : now;
  }

  /** The class may need practice that only its answers to sealed questions show. */
  async function whyNoPractice(): Promise<() => string> {
    const all = await proposal(false);
    return 'ok' in all || all.length === 0 ? m.quiz_revisit_nothing : m.keys_no_practice;
  }

  async function open(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    said = null;
    const found = await proposal(true);
    isBusy = false;
    if ('ok' in found) said = () => refusalWords(found);
    else if (found.length === 0) said = await whyNoPractice();
    else proposed = found;
  }

  function close(isAssigned: boolean): void {
    proposed = [];
    said = isAssigned ? m.quiz_assigned : null;
  }
</script>

{#if model.may('co-instructor')}
  <p class="line-2">
    <button
      class={['button', { primary: student }]}
      aria-haspopup="dialog"
      aria-busy={isBusy}
      onclick={() => void open()}
    >
      {m.diagnosis_assign()}
    </button>
    <span class="no-gap small" role="status">{said?.() ?? givenWords}</span>
  </p>
{/if}
{#if proposed.length > 0}
  <AssignDialog {model} {view} {proposed} meeting={latestMeeting(view) || undefined} onclose={close} />
{/if}
