<script lang="ts">
  import { onMount } from 'svelte';
  import { findItem, trackProgressOf, STORY, trackOf, type Item, type Track } from '#shared/learning/course/course.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { trackInQuery } from '../platform/browser/asked-track.ts';
  import { showFragment, showTrack } from '../platform/browser/navigation.ts';
  import CourseItem from '../learning/course/CourseItem.svelte';
  import CourseStart from '../learning/course/CourseStart.svelte';
  import TrackChoice from '../learning/course/TrackChoice.svelte';
  import { m } from '#messages';
  import Fold from '../ui/parts/Fold.svelte';
  import Icon from '../ui/parts/Icon.svelte';
  import Page from '../ui/parts/Page.svelte';
  import { playableProtocols } from '../protocol.ts';
  import { chapterTitle, trackTitle, trackWords } from '../ui/words/course.ts';
  import { ruleToPractise } from '../learning/lessons/recommendation.ts';
  import { progress } from '../learning/progress/progress.svelte.ts';
  import ProgressFile from '../learning/progress/ProgressFile.svelte';
  import Said from '../ui/parts/Said.svelte';
  import { messageFor } from '../ui/words/by-id.ts';

  const linked = findItem(location.hash.slice(1), trackInQuery());
  let track = $state.raw(linked === null ? (trackInQuery() ?? progress.track) : trackOf(linked));

  const { next, done, count } = $derived(trackProgressOf(track, (id) => progress.isDone(id)));
  const { best, goals } = $derived(progress.finished('exam') ?? {});
  const protocols = playableProtocols();
  const practise = $derived(ruleToPractise(protocols, progress.kept.mistakes));
  const live = $derived(practise?.protocol.live.value);
  const lesson = $derived(
    live?.lessons?.builtIn.find(({ cards }) => cards.some(({ cites }) => cites === practise?.rule)),
  );
  $effect(() => practise?.protocol.live.prefetch());

  const isOnPath = (item: Item): boolean => item.core || STORY.includes(item);
  const chaptersWith = (isListed: (item: Item) => boolean) =>
    track.chapters
      .map(({ id, items }) => ({ id, items: items.filter(isListed) }))
      .filter(({ items }) => items.length > 0);
  const extras = $derived(chaptersWith((item) => !isOnPath(item)));

  function choose(chosen: Track): void {
    track = chosen;
    void showTrack(chosen.id);
  }

  onMount(showFragment);
</script>

{#snippet list(items: readonly Item[])}
  <ol>
    {#each items as item (item.id)}<CourseItem {item} isNext={item === next} />{/each}
  </ol>
{/snippet}

<Page title={m.course_title()}>
  {#snippet bar()}<a class="button plain" href={withBase('/glossary')}>{m.glossary_title()}</a>{/snippet}
  <div class="page-body readable stack-5">
    <header class="stack-3">
      <h1 class="heading-6">{m.course_title()}</h1>
      <TrackChoice chosen={track} onchoose={choose} />
      {#if done === count}
        <section class="finish card pad-4" aria-labelledby="finish-heading">
          <Icon name="dawn" />
          <div class="stack-1">
            <h2 class="heading-5" id="finish-heading">{m.course_complete({ track: trackTitle(track) })}</h2>
            <p>{trackWords(track, 'end')}</p>
            {#if track.id === 'paxos'}
              <p><a href={withBase('/course/summary')}>{m.course_item_summary()}</a></p>
            {/if}
            {#if best !== undefined && goals !== undefined && track.items.some(({ id }) => id === 'exam')}
              <p class="bold">{m.course_exam_result({ best, goals })}</p>
            {/if}
          </div>
        </section>
      {:else}
        <p class="large">{trackWords(track, 'about')}</p>
      {/if}
      <CourseStart {track}><a href={withBase(`/practice?track=${track.id}`)}>{m.practice_link()}</a></CourseStart>
    </header>
    {#if practise !== null}
      <section class="card stack-2 pad-4" aria-labelledby="practise-heading">
        <h2 class="heading-4" id="practise-heading">{m.lessons_practise()}</h2>
        <!-- `ruleExplanation` would put every explanation into the first bundle, because replays share it. -->
        <p>{messageFor(`rule_${practise.rule}_right`)}</p>
        <p class="wrap-2">
          {#if live?.mistakes !== undefined}
            <a class="button" href={withBase('/retry')}><Icon name="duel" />{m.retry_title()}</a>
          {/if}
          {#if lesson !== undefined}
            <a class="button" href={withBase(`/lessons/${lesson.id}`)}><Said text={lesson.title} /></a>
          {/if}
        </p>
      </section>
    {/if}
    <section class="stack-3" aria-labelledby="path-heading">
      <h2 class="hidden" id="path-heading">{m.course_path()}</h2>
      {#each chaptersWith(isOnPath) as chapter (chapter.id)}
        <div class="stack-1">
          <h3 class="eyebrow">{chapterTitle(chapter)}</h3>
          {@render list(chapter.items)}
        </div>
      {/each}
    </section>
    {#if extras.length > 0}
      <section class="extras stack-2" aria-labelledby="more-heading">
        <h2 class="heading-5" id="more-heading">{m.course_more()}</h2>
        {#each extras as chapter (chapter.id)}
          {const { items } = $derived(chapter)}
          <Fold
            heading={chapterTitle(chapter)}
            beside="{items.filter(({ id }) => progress.isDone(id)).length}/{items.length}"
            open={items.some((item) => item === next || item === linked)}
            kept
          >
            {@render list(items)}
          </Fold>
        {/each}
      </section>
    {/if}
    <p class="wrap-2">
      <a class="button" href={withBase('/lab')}>{m.lab_title()}</a>
      <a class="button" href={withBase('/lab/raft')}>{m.lab_title_raft()}</a>
      <a class="button" href={withBase('/lessons/edit')}><Icon name="slip" />{m.own_lessons_link()}</a>
    </p>
    <ProgressFile />
  </div>
</Page>

<style>
  .extras :global(h3) {
    flex: 1;
    font-size: var(--text-3);
    font-weight: 400;
  }
  .finish {
    display: flex;
    gap: var(--s-4);
    background: var(--army-3-soft);
  }
  .finish > :global(.icon) {
    width: 2.5rem;
    height: 2.5rem;
  }
</style>
