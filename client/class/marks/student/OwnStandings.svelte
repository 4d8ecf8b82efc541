<script lang="ts">
  import { conceptsNeedingWork, type Standing } from '#shared/class/evidence/standing.ts';
  import { contentsOf } from '#shared/class/homework/homework.ts';
  import { allConcepts, type Concept } from '#shared/learning/questions/concepts.ts';
  import type { StudentView } from '#shared/wire/class-view.ts';
  import type { OwnStandingsView } from '#shared/wire/marks-view.ts';
  import { withBase } from '#client/platform/browser/base.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import Term from '#client/ui/parts/Term.svelte';
  import { conceptTermWords, conceptWords } from '#client/ui/words/by-id.ts';
  import { capitalised } from '#client/ui/words/text.ts';
  import StandingMark from '../../evidence/StandingMark.svelte';
  import { STANDING_WORDS } from '../../evidence/standing-words.ts';
  import OwnMistake from './OwnMistake.svelte';

  /** A student's standing on each concept that they have met, beginning with those that need work. */
  interface Props extends OwnStandingsView {
    view: Pick<StudentView, 'code' | 'homework'>;
    /** The level of its heading. */
    level: 2 | 3;
    /** Leaves out the explanations and the practice, which could give away the answer to a question that is being asked. */
    isAsked?: boolean;
  }
  let { standings, mistakes, view, level, isAsked = false }: Props = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();

  const needs = $derived(conceptsNeedingWork(standings));
  const unsure = $derived(conceptsWith('too-little'));
  const understood = $derived(conceptsWith('understood'));

  function conceptsWith(standing: Standing): readonly Concept[] {
    return allConcepts(protocols).filter((concept) => standings[concept]?.standing === standing);
  }

  /** Unfinished homework is the better practice, because its answers count towards the standing. */
  function homeworkOn(concept: Concept): number | undefined {
    const unfinished = view.homework.filter(({ finished }) => !finished);
    return unfinished.findLast((one) => 'task' in one && contentsOf(one.task).concepts.includes(concept))?.assignment;
  }
</script>

{#snippet heading(standing: Standing)}
  <svelte:element this={`h${level + 1}`} class="bold" id="{uid}-{standing}">
    {capitalised(STANDING_WORDS[standing]())}
  </svelte:element>
{/snippet}

{#snippet row(concept: Concept, standing: Standing)}
  {const homework = $derived(homeworkOn(concept))}
  {const path = $derived(homework ? `/class/${view.code}/assignment/${homework}` : `/practice?concept=${concept}`)}
  <div class="row-2">
    <StandingMark {standing} />
    <p class="name" id="{uid}-on-{concept}">
      <b>{conceptWords(concept)}</b><span class="muted"><Term of={conceptTermWords(concept)} below /></span>
    </p>
    {#if !isAsked}
      <a class="button" href={withBase(path)} aria-describedby="{uid}-on-{concept}">
        {homework ? m.term_homework({ number: homework }) : m.own_standing_practise()}
      </a>
    {/if}
  </div>
{/snippet}

{#if Object.keys(standings).length > 0}
  <section class="stack-3 one-column readable" aria-labelledby={uid}>
    <svelte:element this={`h${level}`} class="heading-5" id={uid}>{m.marks_where_you_stand()}</svelte:element>
    {#if needs.length > 0}
      <div class="stack-1 one-column">
        {@render heading('needs-work')}
        <ul class="stack-2 one-column" aria-labelledby="{uid}-needs-work">
          {#each needs as concept (concept)}
            {const standing = $derived(standings[concept])}
            <li class="need framed stack-1 one-column">
              {@render row(concept, 'needs-work')}
              {#if standing && !isAsked}<OwnMistake {standing} mistake={mistakes[concept]} />{/if}
            </li>
          {/each}
        </ul>
      </div>
    {/if}
    {#if unsure.length > 0}
      <div class="stack-1 one-column">
        {@render heading('too-little')}
        <ul class="stack-1 one-column" aria-labelledby="{uid}-too-little">
          {#each unsure as concept (concept)}<li>{@render row(concept, 'too-little')}</li>{/each}
        </ul>
      </div>
    {/if}
    {#if understood.length > 0}
      <div class="stack-1">
        {@render heading('understood')}
        <ul class="understood" aria-labelledby="{uid}-understood">
          {#each understood as concept (concept)}
            <li class="row-2"><StandingMark standing="understood" />{conceptWords(concept)}</li>
          {/each}
        </ul>
      </div>
    {/if}
    {#if needs.length + unsure.length > 0 && !isAsked}<p class="small muted">{m.own_standing_changes()}</p>{/if}
  </section>
{/if}

<style>
  .need {
    padding: var(--s-2) var(--s-3);
  }
  .name {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
  }
  .button {
    flex: none;
  }
  .understood {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(9rem, 1fr));
    gap: var(--s-2) var(--s-3);
    line-height: 1.25;
  }
</style>
