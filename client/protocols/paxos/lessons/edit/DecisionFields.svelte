<script lang="ts">
  import { DECISION_ACTS } from '#shared/protocols/paxos/lessons/lesson.ts';
  import { seatsOf } from '#shared/engine/game/seats.ts';
  import { m } from '#messages';
  import { decisionWords } from '../decision-words.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { seatOptions } from './options.ts';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import PlainField from '#client/learning/lessons/form/PlainField.svelte';

  /** Edits the decisions that players make alone. The game fills in nothing for them there. */
  let { editing }: { editing: EditedLesson } = $props();

  const SEATS = $derived(seatOptions(seatsOf(editing.settings.armies)));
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
    <PickField {editing} path="{path}.by" label={m.own_decision_by({ number: i + 1 })} options={SEATS} />
    <PickField {editing} path="{path}.act" label={m.own_lesson_decision({ number: i + 1 })} options={ACTS} />
    <PlainField {editing} path="{path}.n" label={m.own_decision_number()} unit={1} />
    {#if editing.faultAt(path) !== null}<p class="fault-text">{editing.faultAt(path)}</p>{/if}
  {/snippet}
</ListOf>
