<script lang="ts">
  import { tick } from 'svelte';
  import { protocolIn } from '../../shared/engine/game/protocol-id.ts';
  import { protocolOfTopic, allConcepts, type Concept } from '../../shared/learning/questions/concepts.ts';
  import { newQuestion, type Question } from '../../shared/learning/questions/question.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { queryParam } from '../platform/browser/navigation.ts';
  import { m } from '../platform/i18n/generated/messages.js';
  import { progress } from '../learning/progress/progress.svelte.ts';
  import Icon from '../ui/parts/Icon.svelte';
  import Page from '../ui/parts/Page.svelte';
  import PracticeSet from '../learning/practice/PracticeSet.svelte';
  import {
    nextSet,
    PRACTICE_SET_SIZE,
    SOLID_STREAK,
    masteryByConcept,
    type MasteryLevel,
  } from '../learning/practice/standing.ts';
  import { offeredProtocols, type Offered } from '../protocol.ts';
  import { conceptWords } from '../ui/words/by-id.ts';

  const LEVEL_WORDS: Readonly<Record<MasteryLevel, () => string>> = {
    weak: m.practice_weak,
    new: m.practice_new,
    improving: m.practice_improving,
    solid: m.practice_solid,
  };

  const taught = offeredProtocols().filter(({ outline }) => outline.syllabus !== undefined);
  const first = taught.find(({ outline }) => outline.id === queryParam('track')) ?? protocolIn(taught, {});
  const protocols = [first, ...taught.filter((protocol) => protocol !== first)];

  /** The protocol of the latest set. A set never mixes protocols. */
  let latest = $state.raw(first);
  let failed = $state(false);
  let questions = $state.raw<readonly Question[] | null>(null);
  let answers = $state.raw<readonly string[]>([]);
  let results = $state.raw<readonly boolean[]>([]);
  let summary = $state<HTMLElement>();

  async function start(offered: Offered, only?: Concept): Promise<void> {
    failed = false;
    const protocol = await offered.full.load().catch(() => null);
    failed = protocol === null;
    if (protocol === null) return scrollTo(0, 0);
    const concepts = nextSet(masteryByConcept(offered.outline, progress.kept)).map((concept) => only ?? concept);
    questions = concepts.map((concept) => newQuestion([protocol], concept, String(Math.random())));
    latest = offered;
    answers = [];
  }

  function answer(id: string, { concept, key }: Question): void {
    answers = [...answers, id];
    progress.answered(concept, id === key);
  }

  async function end(): Promise<void> {
    results = answers.map((id, at) => id === questions?.[at]?.key);
    questions = null;
    await tick();
    summary?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  const linked = allConcepts(protocols).find((concept) => concept === queryParam('concept'));
  if (linked !== undefined) void start(protocolOfTopic(protocols, linked), linked);
</script>

<Page title={m.practice_title()}>
  {#snippet bar()}<a class="button plain" href={withBase(`/lessons?track=${latest.outline.id}`)}>
      {m.course_title()}
    </a>{/snippet}
  <div class="page-body readable stack-5">
    {#if questions !== null}
      <PracticeSet {questions} {answers} about={({ concept }) => conceptWords(concept)} onanswer={answer} onend={end}>
        {#snippet aside()}<button class="button plain" onclick={end}>{m.practice_stop()}</button>{/snippet}
      </PracticeSet>
    {:else}
      <header class="stack-3">
        <h1 class="heading-6">{m.practice_heading({ protocol: latest.cast.title() })}</h1>
        <p class="large no-outline" tabindex="-1" bind:this={summary}>
          {results.length === 0
            ? m.practice_words()
            : m.practice_score({ right: results.filter(Boolean).length, count: results.length })}
        </p>
        <p>
          <button class="button primary" onclick={() => void start(latest)}>
            {(results.length === 0 ? m.practice_start : m.practice_again)({ count: PRACTICE_SET_SIZE })}
          </button>
        </p>
        {#if failed}<p class="fault-text" role="alert">{m.part_lost()}</p>{/if}
      </header>
      <section class="stack-2" aria-labelledby="concepts-heading">
        <h2 class="heading-4" id="concepts-heading">{m.practice_concepts()}</h2>
        {#each protocols as protocol (protocol)}
          {@const { outline, cast } = protocol}
          <h3 class="heading-3" id="concepts-{outline.id}">{cast.title()}</h3>
          <ul class="stack-2" aria-labelledby="concepts-{outline.id}">
            {#each masteryByConcept(outline, progress.kept) as { concept, level, right, wrong, mistakes } (concept)}
              <li>
                <button class="button" onclick={() => void start(protocol, concept)}>
                  <span>
                    {conceptWords(concept)}
                    {#if level === 'weak' && wrong === 0 && mistakes > 0}
                      <small class="muted small">{m.practice_broke_rule()}</small>
                    {:else if level !== 'new'}
                      <small class="muted small">{m.practice_recent({ right, count: right + wrong })}</small>
                    {/if}
                  </span>
                  <span class="chip" class:soft-good={level === 'solid'} class:weak={level === 'weak'}>
                    {#if level === 'solid'}<Icon name="check" />{/if}{LEVEL_WORDS[level]()}
                  </span>
                </button>
              </li>
            {/each}
          </ul>
          {#if protocol !== latest}
            <p>
              <button class="button" onclick={() => void start(protocol)}>
                {m.practice_mixed({ count: PRACTICE_SET_SIZE, protocol: cast.title() })}
              </button>
            </p>
          {/if}
        {/each}
        <p class="muted small">{m.practice_solid_means({ count: SOLID_STREAK })}</p>
      </section>
    {/if}
  </div>
</Page>

<style>
  h3 {
    margin-top: var(--s-2);
  }
  li .button {
    justify-content: space-between;
    width: 100%;
    padding-block: var(--s-1);
    text-align: start;
  }
  small {
    display: block;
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
