<script lang="ts">
  import type { Until } from '../../../shared/game/network.ts';
  import { ASKS } from '../../../shared/lessons/lesson.ts';
  import type { LetterKind } from '../../../shared/paxos/letters.ts';
  import { seatsOf } from '../../../shared/paxos/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { seatLabel } from '../../words/judge.ts';
  import { kindWords } from '../../words/letters.ts';
  import { askWords } from '../../words/lessons.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from './ListOf.svelte';
  import PlainField from './PlainField.svelte';
  import SelectField from './SelectField.svelte';

  /** Edits a lesson's questions and the moments when they are asked. */
  let { editing }: { editing: EditedLesson } = $props();

  const LETTERS: readonly LetterKind[] = ['prepare', 'promise', 'accept', 'accepted', 'reject', 'announce'];
  const TYPES: readonly (readonly [Until['type'], string])[] = $derived([
    ['sent', m.own_moment_sent()],
    ['delivered', m.own_moment_delivered()],
    ['answered', m.own_moment_answered()],
  ]);
  const KINDS = $derived([
    ['', m.own_moment_any()] as const,
    ...LETTERS.map((kind) => [kind, kindWords(kind)] as const),
  ]);
  const SEATS = $derived([
    ['', m.own_moment_anyone()] as const,
    ...seatsOf(editing.settings.armies).map((seat) => [seat, seatLabel(seat)] as const),
  ]);
  const QUESTIONS = $derived(ASKS.map((ask) => [ask, askWords(ask)] as const));
</script>

{#snippet pick(label: string, path: string, options: readonly (readonly [string, string])[])}
  <SelectField
    {label}
    {path}
    value={editing.textAt(path)}
    {options}
    onchoose={(one: string) => editing.set(path, one === '' ? undefined : one)}
  />
{/snippet}

<ListOf
  {editing}
  path="questions"
  heading={m.own_lesson_questions()}
  entry={(number: number) => m.own_lesson_question({ number })}
  fresh={{ at: { type: 'delivered', kind: 'accepted', to: 'P1' }, ask: 'chosen' }}
>
  {#snippet children(path: string, i: number)}
    {@render pick(m.own_lesson_question({ number: i + 1 }), `${path}.ask`, QUESTIONS)}
    <div class="moment stack-2" role="group" aria-label={m.own_lesson_question({ number: i + 1 })}>
      {@render pick(m.own_moment_letter(), `${path}.at.kind`, KINDS)}
      {@render pick(m.own_moment_from(), `${path}.at.from`, SEATS)}
      {@render pick(m.own_moment_to(), `${path}.at.to`, SEATS)}
      {@render pick(m.own_moment_happened(), `${path}.at.type`, TYPES)}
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
