<script lang="ts">
  import type { ReleaseTrigger } from '#shared/engine/game/network.ts';
  import { FIXED_QUESTION_KINDS } from '#shared/protocols/paxos/lessons/scripts/format.ts';
  import { m } from '#messages';
  import { askWords } from '../scripts/script-words.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { anyLetter, seatOptionsWithAny } from './options.ts';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import PlainField from '#client/learning/lessons/form/PlainField.svelte';

  let { editing }: { editing: EditedLesson } = $props();

  const TYPES: readonly (readonly [ReleaseTrigger['type'], string])[] = $derived([
    ['sent', m.own_moment_sent()],
    ['delivered', m.own_moment_delivered()],
    ['answered', m.own_moment_answered()],
  ]);
  const SEATS = $derived(seatOptionsWithAny(editing.settings.armies));
  const QUESTIONS = $derived(FIXED_QUESTION_KINDS.map((ask) => [ask, askWords(ask)] as const));
</script>

<ListOf
  {editing}
  path="questions"
  heading={m.own_lesson_questions()}
  entry={(number: number) => m.own_lesson_question({ number })}
  fresh={{ at: { type: 'delivered', kind: 'accepted', to: 'P1' }, ask: 'chosen' }}
>
  {#snippet children(path: string, i: number)}
    <PickField {editing} path="{path}.ask" label={m.own_lesson_question({ number: i + 1 })} options={QUESTIONS} />
    <div class="moment stack-2" role="group" aria-label={m.own_lesson_question({ number: i + 1 })}>
      <PickField {editing} path="{path}.at.kind" label={m.own_moment_letter()} options={anyLetter()} />
      <PickField {editing} path="{path}.at.from" label={m.own_moment_from()} options={SEATS} />
      <PickField {editing} path="{path}.at.to" label={m.own_moment_to()} options={SEATS} />
      <PickField {editing} path="{path}.at.type" label={m.own_moment_happened()} options={TYPES} />
      <PlainField {editing} path="{path}.at.n" label={m.own_moment_number()} unit={1} />
      <PlainField {editing} path="{path}.at.times" label={m.own_moment_times()} unit={1} />
    </div>
    {#if editing.faultAt(`${path}.at`) !== null}<p class="fault-text">{editing.faultAt(`${path}.at`)}</p>{/if}
  {/snippet}
</ListOf>

<style>
  .moment {
    grid-template-columns: repeat(auto-fill, minmax(7rem, 1fr));
    align-items: end;
  }
</style>
