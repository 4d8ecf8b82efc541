<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { protocolIn } from '#shared/engine/game/protocol-id.ts';
  import { protocolOfTopic, allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
  import { generateQuestion, type Question, type QuestionSources } from '#shared/learning/questions/question.ts';
  import { withBase } from '../platform/browser/base.ts';
  import { queryParam } from '../platform/browser/navigation.ts';
  import { m } from '#messages';
  import { keepPageState } from '../learning/course/page-state.svelte.ts';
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
  import { variedSeeds } from '../learning/practice/varied-seeds.ts';

  const LEVEL_WORDS: Readonly<Record<MasteryLevel, () => string>> = {
    weak: m.practice_weak,
    new: m.practice_new,
    improving: m.practice_improving,
    solid: m.practice_solid,
  };

  const taught = offeredProtocols().filter(({ outline }) => outline.syllabus !== undefined);
  const first = taught.find(({ outline }) => outline.id === queryParam('track')) ?? protocolIn(taught, {});
  const protocols = [first, ...taught.filter((protocol) => protocol !== first)];

  /** A set and how far the student has got in it. The tab stores it, so that it survives a reload. */
  interface SetInProgress {
    /** The query of the address at which it began. A link with another query asks for other questions. */
    readonly search: string;
    /** A set never mixes protocols. */
    readonly protocol: string;
    readonly drawn: readonly { readonly concept: Concept; readonly seed: string }[];
    readonly answers: readonly string[];
    readonly index: number;
    readonly isOver: boolean;
  }

  let set = $state.raw<SetInProgress | null>(null);
  /** Empty until the set's protocol has loaded. */
  let questions = $state.raw<readonly Question[]>([]);
  let failed = $state(false);
  let summary = $state<HTMLElement>();

  const latest = $derived(protocols.find(({ outline }) => outline.id === set?.protocol) ?? first);
  const results = $derived(questions.slice(0, set?.answers.length).map(({ key }, at) => key === set?.answers[at]));

  async function load(offered: Offered): Promise<QuestionSources[number] | null> {
    failed = false;
    const protocol = await offered.full.load().catch(() => null);
    failed = protocol === null;
    if (failed) scrollTo(0, 0);
    return protocol;
  }

  const questionsOf = (protocol: QuestionSources[number], { drawn }: SetInProgress): readonly Question[] =>
    drawn.map(({ concept, seed }) => generateQuestion([protocol], concept, seed));

  async function start(offered: Offered, only?: Concept): Promise<void> {
    const protocol = await load(offered);
    if (protocol === null) return;
    const concepts = nextSet(masteryByConcept(offered.outline, progress.kept)).map((concept) => only ?? concept);
    const drawn = variedSeeds(protocol, concepts, Math.random);
    set = { search: location.search, protocol: offered.outline.id, drawn, answers: [], index: 0, isOver: false };
    questions = questionsOf(protocol, set);
  }

  async function resume(): Promise<void> {
    const protocol = await load(latest);
    if (protocol !== null && set !== null) questions = questionsOf(protocol, set);
  }

  function answer(id: string, { concept, key }: Question): void {
    set &&= { ...set, answers: [...set.answers, id] };
    progress.answered(concept, id === key);
  }

  function next(): void {
    set &&= { ...set, index: set.index + 1 };
  }

  async function end(): Promise<void> {
    set &&= { ...set, isOver: true };
    await tick();
    summary?.focus({ preventScroll: true });
    scrollTo(0, 0);
  }

  keepPageState('practice', {
    read: () => ({ set }),
    restore: ({ set: stored }) => {
      if (stored?.search === location.search && Array.isArray(stored.answers)) set = stored;
    },
    isAtEnd: () => set?.isOver !== false,
  });

  const linked = allConcepts(protocols).find((concept) => concept === queryParam('concept'));
  // A stored set that today's generators can't draw is dropped.
  if (untrack(() => set) !== null) resume().catch(() => (set = null));
  else if (linked !== undefined) void start(protocolOfTopic(protocols, linked), linked);
</script>

<Page title={m.practice_title()}>
  {#snippet bar()}
    <a class="button plain" href={withBase(`/lessons?track=${latest.outline.id}`)}>
      {m.course_title()}
    </a>
  {/snippet}
  <div class="page-body readable stack-5">
    {#if set?.isOver === false && questions.length > 0}
      <PracticeSet
        {questions}
        answers={set.answers}
        index={set.index}
        about={({ concept }) => conceptWords(concept)}
        onanswer={answer}
        onnext={next}
        onend={end}
      >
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
          {const { outline, cast } = $derived(protocol)}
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
                  <span class={['chip', { 'soft-good': level === 'solid', weak: level === 'weak' }]}>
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
