<script lang="ts">
  import { itemAddress, isFinale, STORY, type Item } from '#shared/learning/course/course.ts';
  import { protocolOfLesson, roleInLesson } from '#shared/learning/course/lesson-outlines.ts';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { withBase } from '../../platform/browser/base.ts';
  import { m } from '#messages';
  import { progress } from '../progress/progress.svelte.ts';
  import Said from '../../ui/parts/Said.svelte';
  import { earnedStarsOf } from '../progress/stored-progress.ts';
  import Icon from '../../ui/parts/Icon.svelte';
  import { playableProtocols } from '../../protocol.ts';
  import Stars from '../puzzles/Stars.svelte';
  import { itemKindWords, itemTitle } from '../../ui/words/course.ts';
  import { roleWords } from '../../ui/words/lessons.ts';
  import Star from '../../ui/parts/Star.svelte';

  /** One item on the course page. Core items are stops on a rail, and the story's scenes branch off it. */
  let { item, isNext }: { item: Item; isNext: boolean } = $props();

  const protocols = playableProtocols();
  const { cast, live } = $derived(protocolIn(protocols, protocolOfLesson(item.id)));

  const ICONS = { lesson: 'letters', puzzle: 'duel', page: 'notes', workshop: 'attack', sandbox: 'fork' } as const;

  /** Counts from 1. It is 0 for any other item. */
  const scene = $derived(STORY.indexOf(item) + 1);
  const done = $derived(progress.isDone(item.id));
  /** Before the lesson is done, its idea would reveal the answer. */
  const showsIdea = $derived(item.kind === 'lesson' && done);
  const idea = $derived(showsIdea ? live.value?.lessons?.builtIn.find(({ id }) => id === item.id)?.idea : undefined);
  $effect(() => {
    if (showsIdea) live.prefetch();
  });

  const climbed = $derived(item.kind === 'lesson' ? progress.climbed(item.id) : null);
  const { best, goals } = $derived(progress.finished(item.id) ?? {});
  const stars = $derived(earnedStarsOf(progress.finished(item.id) ?? {}));
</script>

<li
  class={[
    'no-outline',
    {
      lesson: item.kind === 'lesson',
      optional: !item.core,
      scene: scene > 0,
      boss: isFinale(item),
      next: isNext,
      done,
    },
  ]}
  id={item.id}
  tabindex="-1"
>
  <span class="stop"><Icon name={done ? 'check' : isFinale(item) ? 'attack' : ICONS[item.kind]} /></span>
  <div class="about">
    {#if scene > 0}<p class="small bold">{m.course_scene({ number: scene })}</p>{/if}
    <h4><a href={withBase(itemAddress(item))}>{itemTitle(item)}</a></h4>
    {#if isFinale(item)}<p>{m.course_finale_words()}</p>{/if}
    {#if idea !== undefined}
      <p class="muted"><Said text={idea} /></p>
    {/if}
    <p class="facts muted small line-0">
      {#if isNext}<span class="chip">{m.lessons_next()}</span>{/if}
      {#if done}<span class="hidden">{m.lesson_done()}</span>{/if}
      {#if scene > 0}<span>{m.course_optional()}</span>{:else if !item.core}<span>{itemKindWords(item)}</span>{/if}
      {#if !done}<span>{m.lesson_minutes({ minutes: item.minutes })}</span>{/if}
      {#if item.kind === 'lesson'}<span>{roleWords(roleInLesson(item.id), cast)}</span>{/if}
      {#if climbed !== null}
        {#if climbed.best < climbed.goals}
          <span>
            {m.lessons_best({ best: climbed.best, goals: climbed.goals })}
          </span>
        {/if}
        <span>{m.lessons_times({ count: climbed.times })}</span>
      {/if}
      {#if stars !== null}<Stars earned={stars} small />{/if}
      {#if item.id === 'argument' && done}
        <span class="star"><Star earned={best === goals} /></span>
      {:else if best !== undefined && goals !== undefined}
        <span>{m.course_score({ best, goals })}</span>
      {/if}
    </p>
  </div>
</li>

<style>
  .star {
    --star: 1em;
    display: flex;
  }
  li {
    --stop: 2.25rem;
    position: relative;
    display: grid;
    grid-template-columns: var(--stop) minmax(0, 1fr);
    align-items: center;
    gap: var(--s-1);
    padding-block: 2px;
    scroll-margin-top: 5rem;
  }
  li:is(.scene, :not(.optional))::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 calc(1.125rem - 1px);
    border-left: 2px solid var(--line);
  }
  .stop {
    position: relative;
    display: grid;
    place-items: center;
    height: var(--stop);
    border: 2px solid var(--ink-2);
    border-radius: var(--r-round);
    background: var(--raised);
  }
  .about {
    position: relative;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 0 var(--s-2);
    min-height: var(--touch);
    padding: var(--s-1) var(--s-2);
    border-radius: var(--r-paper);
  }
  :is(.optional, .lesson, .boss) .about {
    display: grid;
    justify-content: stretch;
  }
  h4 {
    font: 700 var(--text-3) / 1.25 var(--font-display);
  }
  .optional {
    --stop: 1.75rem;
  }
  .optional .stop {
    border: 1px dashed var(--line);
    background: none;
    color: var(--ink-3);
  }
  .optional .stop :global(.icon) {
    width: 1rem;
    height: 1rem;
  }
  .optional:not(.scene) h4 {
    font-weight: 400;
  }
  .scene {
    padding: var(--s-1) 0 var(--s-1) 2rem;
  }
  .scene .about {
    padding: var(--s-2) var(--s-3);
    border: 1px solid var(--line);
    background: var(--notebook);
  }
  li.boss.boss::before {
    bottom: 50%;
  }
  .boss.boss .about {
    --ink: var(--on-valley);
    --ink-2: var(--on-valley-2);
    gap: var(--s-1);
    padding: var(--s-4);
    border: 2px solid var(--red-on-valley);
    background: var(--valley);
    color: var(--ink);
  }
  .boss h4 {
    font-size: var(--text-5);
  }
  .done .stop {
    border-color: var(--army-3);
    background: var(--army-3-soft);
    color: var(--army-3);
  }
  .next .stop,
  .chip {
    border-color: var(--action);
    background: var(--action);
    color: var(--on-action);
  }
  .next .about,
  .about:hover {
    background: var(--raised);
    box-shadow: var(--lift-1);
  }
  a {
    color: var(--ink);
    text-decoration: none;
  }
  a::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  .facts {
    flex: none;
    column-gap: var(--s-3);
  }
  @media (forced-colors: active) {
    .next .stop {
      border: 4px solid Highlight;
    }
    .next .about {
      outline: 2px solid Highlight;
    }
  }
</style>
