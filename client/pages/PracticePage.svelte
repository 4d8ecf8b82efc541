<script lang="ts">
  import { tick } from 'svelte';
  import { CONCEPTS, type Concept } from '../../shared/paxos/questions/concepts.ts';
  import { generateQuestion } from '../../shared/paxos/questions/generate.ts';
  import type { Question } from '../../shared/paxos/questions/question.ts';
  import { searchOf } from '../browser/navigation.ts';
  import { m } from '../i18n/generated/messages.js';
  import { progress } from '../lessons/progress.svelte.ts';
  import Icon from '../parts/Icon.svelte';
  import Page from '../parts/Page.svelte';
  import PracticeSet from '../practice/PracticeSet.svelte';
  import { nextSet, SET_SIZE, SOLID_STREAK, standingsOf, type Level } from '../practice/standing.ts';
  import { conceptWords } from '../words/questions.ts';

  const LEVEL_WORDS: Readonly<Record<Level, () => string>> = {
    weak: m.practice_weak,
    new: m.practice_new,
    improving: m.practice_improving,
    solid: m.practice_solid,
  };

  const standings = $derived(standingsOf(progress.kept));
  let questions = $state.raw<readonly Question[] | null>(null);
  let results = $state.raw<readonly boolean[]>([]);
  let summary = $state<HTMLElement>();

  function start(only?: Concept): void {
    const concepts = nextSet(standings).map((concept) => only ?? concept);
    questions = concepts.map((concept) => generateQuestion(concept, String(Math.random())));
  }

  async function end(answered: readonly boolean[]): Promise<void> {
    questions = null;
    results = answered;
    await tick();
    summary?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  const linked = CONCEPTS.find((concept) => concept === searchOf('concept'));
  if (linked !== undefined) start(linked);
</script>

<Page title={m.practice_title()}>
  {#snippet bar()}<a class="button plain" href="/lessons">{m.course_title()}</a>{/snippet}
  <div class="practice page-body stack-5">
    {#if questions !== null}
      <PracticeSet {questions} onend={end} />
    {:else}
      <header class="stack-3">
        <h1 class="heading-6">{m.practice_title()}</h1>
        <p class="large no-outline" tabindex="-1" bind:this={summary}>
          {results.length === 0
            ? m.practice_words()
            : m.practice_score({ right: results.filter(Boolean).length, count: results.length })}
        </p>
        <p>
          <button class="button primary" onclick={() => start()}>
            {(results.length === 0 ? m.practice_start : m.practice_again)({ count: SET_SIZE })}
          </button>
        </p>
      </header>
      <section class="stack-2" aria-labelledby="concepts-heading">
        <h2 class="heading-4" id="concepts-heading">{m.practice_concepts()}</h2>
        <ul class="stack-2">
          {#each standings as { concept, level, right, wrong, mistakes } (concept)}
            <li>
              <button class="button" onclick={() => start(concept)}>
                <span>
                  {conceptWords(concept)}
                  {#if level === 'weak' && wrong === 0 && mistakes > 0}
                    <small class="muted">{m.practice_broke_rule()}</small>
                  {:else if level !== 'new'}
                    <small class="muted">{m.practice_recent({ right, count: right + wrong })}</small>
                  {/if}
                </span>
                <span class="chip" class:soft-good={level === 'solid'} class:weak={level === 'weak'}>
                  {#if level === 'solid'}<Icon name="check" />{/if}{LEVEL_WORDS[level]()}
                </span>
              </button>
            </li>
          {/each}
        </ul>
        <p class="muted small">{m.practice_solid_means({ count: SOLID_STREAK })}</p>
      </section>
    {/if}
  </div>
</Page>

<style>
  .practice {
    max-width: 42rem;
  }
  li .button {
    justify-content: space-between;
    width: 100%;
    padding-block: var(--s-1);
    text-align: start;
  }
  small {
    display: block;
    font-size: var(--text-1);
    font-weight: 400;
  }
  .chip {
    flex: none;
  }
  .weak {
    background: var(--action);
    color: var(--on-action);
  }
</style>
