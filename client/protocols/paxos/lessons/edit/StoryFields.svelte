<script lang="ts">
  import { DEFINITIONS, type Citation } from '#shared/learning/lessons/lesson.ts';
  import { RULES } from '#shared/protocols/paxos/rules.ts';
  import { plainText } from '#shared/engine/room/typed-text.ts';
  import { m } from '#messages';
  import { definitionName } from '#client/ui/words/definitions.ts';
  import type { EditedLesson } from './edited-lesson.svelte.ts';
  import ListOf from '#client/learning/lessons/form/ListOf.svelte';
  import { ruleOptions } from './options.ts';
  import PlainField from '#client/learning/lessons/form/PlainField.svelte';
  import PickField from '#client/learning/lessons/form/PickField.svelte';
  import TextPair from '#client/learning/lessons/form/TextPair.svelte';

  let { editing }: { editing: EditedLesson } = $props();

  const CITATIONS: readonly (readonly [Citation, string])[] = $derived([
    ...DEFINITIONS.map((one) => [one, definitionName(one)] as const),
    ...ruleOptions(RULES.map(({ id }) => id)),
  ]);

  const paragraph = (number: number): string => m.own_lesson_paragraph({ number });
</script>

<section class="stack-4" aria-labelledby="story-heading">
  <h2 class="heading-5" id="story-heading">{m.own_lesson_texts()}</h2>
  <div class="row stack-4">
    <PlainField {editing} path="id" label={m.own_lesson_id()} parse={plainText} />
    <PlainField {editing} path="minutes" label={m.own_lesson_minutes()} unit={1} />
  </div>
  <TextPair {editing} path="title" label={m.own_lesson_title()} rows={1} />
  <TextPair {editing} path="idea" label={m.own_lesson_idea()} />
  {#each
    [
      ['before', m.own_lesson_before()],
      ['after', m.own_lesson_after()],
    ] as const as [path, heading] (path)
  }
    <ListOf {editing} {path} {heading} entry={paragraph} fresh={{}}>
      {#snippet children(itemPath: string, i: number)}
        <TextPair {editing} path={itemPath} label={paragraph(i + 1)} />
      {/snippet}
    </ListOf>
  {/each}
  <TextPair {editing} path="headline" label={m.own_lesson_headline()} rows={1} optional />
  <ListOf
    {editing}
    path="cards"
    heading={m.own_lesson_cards()}
    entry={(number: number) => m.own_lesson_card({ number })}
    fresh={{ cites: 'quorum', text: {} }}
  >
    {#snippet children(path: string, i: number)}
      <PickField {editing} path="{path}.cites" label={m.own_lesson_cites()} options={CITATIONS} />
      <TextPair {editing} path="{path}.text" label={m.own_lesson_card({ number: i + 1 })} rows={2} />
    {/snippet}
  </ListOf>
</section>

<style>
  .row {
    grid-template-columns: minmax(0, 2fr) minmax(0, 1fr);
  }
</style>
