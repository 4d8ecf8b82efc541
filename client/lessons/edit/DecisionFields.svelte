<script lang="ts">
  import { DECISION_ACTS } from '../../../shared/lessons/lesson.ts';
  import { seatsOf } from '../../../shared/paxos/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { decisionWords } from '../../words/decisions.ts';
  import { seatLabel } from '../../words/judge.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from './ListOf.svelte';
  import PlainField from './PlainField.svelte';
  import SelectField from './SelectField.svelte';

  /** Edits the decisions that players make alone. The game fills in nothing for them there. */
  let { editing }: { editing: EditedLesson } = $props();

  const SEATS = $derived(seatsOf(editing.settings.armies).map((seat) => [seat, seatLabel(seat)] as const));
  const ACTS = $derived(DECISION_ACTS.map((act) => [act, decisionWords({ act, n: 1 })] as const));
</script>

<ListOf
  {editing}
  path="decisions"
  heading={m.own_lesson_decisions()}
  entry={(number: number) => m.own_lesson_decision({ number })}
  fresh={{ by: 'P1', act: 'accept' }}
>
  {#snippet children(path: string, i: number)}
    <SelectField
      label={m.own_decision_by({ number: i + 1 })}
      path="{path}.by"
      value={editing.textAt(`${path}.by`)}
      options={SEATS}
      onchoose={(seat: string) => editing.set(`${path}.by`, seat)}
    />
    <SelectField
      label={m.own_lesson_decision({ number: i + 1 })}
      path="{path}.act"
      value={editing.textAt(`${path}.act`)}
      options={ACTS}
      onchoose={(act: string) => editing.set(`${path}.act`, act)}
    />
    <PlainField {editing} path="{path}.n" label={m.own_decision_number()} unit={1} />
    {#if editing.faultAt(path) !== null}<p class="fault-text">{editing.faultAt(path)}</p>{/if}
  {/snippet}
</ListOf>
