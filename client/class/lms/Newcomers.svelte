<script lang="ts">
  import type { RosterEntry } from '#shared/class/people/roster/roster.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';
  import Fault from '../../ui/parts/Fault.svelte';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import StudentNames from './StudentNames.svelte';

  /** Adds the course's new students in one press. If any of them would get an existing record, that needs the roster's preview. */
  interface Props extends DashboardProps {
    students: readonly RosterEntry[];
    onadded: () => void;
    onroster: () => void;
  }
  let { model, view, students, onadded, onroster }: Props = $props();

  let refusal = $state.raw<Failure | null>(null);
  let isBusy = $state(false);

  async function add(): Promise<void> {
    if (isBusy) return;
    isBusy = true;
    const upload = { students: [...students], only: view.joining === 'roster', mode: 'add' as const };
    const tried = await withRetry(() => model.request('roster', { ...upload, preview: true }));
    if (
      tried.ok &&
      (tried.digest === undefined || tried.effect?.students.some(({ kind }) => kind !== 'added' && kind !== 'kept'))
    )
      return onroster();
    const reply = tried.ok ? await model.request('roster', { ...upload, seen: tried.digest ?? '' }) : tried;
    isBusy = false;
    refusal = reply.ok ? null : reply;
    if (reply.ok) onadded();
  }
</script>

<div class="stack-1 one-column ruled">
  <p class="bold">{m.lms_newcomers({ count: students.length })}</p>
  <StudentNames {students} />
  <p class="wrap-2">
    <button class="button" aria-disabled={isBusy} onclick={() => void add()}>{m.lms_add()}</button>
    <button class="button plain" onclick={onroster}>{m.lms_choose()}</button>
  </p>
  <Fault of={refusal} />
</div>
