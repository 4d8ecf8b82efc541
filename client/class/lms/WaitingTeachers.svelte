<script lang="ts">
  import { COLLEAGUE_ROLES, OWNER } from '#shared/class/people/team.ts';
  import type { Requests } from '#shared/wire/schemas.ts';
  import { m } from '#messages';
  import { withRetry, type Failure } from '../../platform/net/retry-when-busy.ts';
  import Dialog from '../../ui/parts/Dialog.svelte';
  import Fault from '../../ui/parts/Fault.svelte';
  import PickForm from '../../ui/parts/PickForm.svelte';
  import type { DashboardProps } from '../base/class-model.svelte.ts';
  import { LiveQuery } from '../base/fetched.svelte.ts';
  import { positionWords, teacherName } from '../people/team/team-words.ts';

  /** The owner gives each of the course's other teachers a role, or says which member of the team they are. */
  let { model, view, onclose }: DashboardProps & { onclose: () => void } = $props();

  const waiting = new LiveQuery(
    () => model.request('course', {}),
    () => (model.status.state === 'online' ? view.course?.teachers : null),
  );
  let refusal = $state.raw<Failure | null>(null);

  const members = $derived([...(view.team?.filter(({ revoked }) => !revoked) ?? []), OWNER]);
  const groups = $derived([
    {
      label: m.lms_teacher_new(),
      options: COLLEAGUE_ROLES.map((role) => ({ value: role, label: positionWords({ role, sections: null }) })),
    },
    { label: m.lms_teacher_known(), options: members.map(({ id }) => ({ value: id, label: teacherName(view, id) })) },
  ]);

  async function run(command: NonNullable<Requests['course']['command']>): Promise<void> {
    const reply = await withRetry(() => model.request('course', { command }));
    refusal = reply.ok ? null : reply;
    if (reply.ok && reply.teachers.length === 0) onclose();
  }
</script>

<Dialog title={m.lms_teachers()} {onclose}>
  <Fault of={refusal ?? waiting.refusal} />
  <ul class="stack-1 one-column">
    {#each waiting.answer?.teachers ?? [] as { person, name, label } (person)}
      <li class="stack-2 ruled">
        <div class="breaks">
          <h3 class="heading-3"><bdi>{name}</bdi></h3>
          {#if label !== name}
            <p><bdi>{label}</bdi></p>
          {/if}
        </div>
        <PickForm
          label={m.team_role()}
          button={m.lms_approve()}
          {groups}
          onpick={(as: string) => void run({ type: 'approve', person, as })}
        />
        <p>
          <button class="button" onclick={() => void run({ type: 'decline', person })}>{m.waiting_decline()}</button>
        </p>
      </li>
    {/each}
  </ul>
</Dialog>
