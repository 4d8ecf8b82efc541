<script lang="ts">
  import type { Standings } from '#shared/class/evidence/standing.ts';
  import type { Marks } from '#shared/class/evidence/mark-pair.ts';
  import type { Concept } from '#shared/learning/questions/concepts.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { conceptWords } from '#client/ui/words/by-id.ts';
  import { STANDING_WORDS } from '../standing-words.ts';

  /** A student's cells in a `MarksGrid`: where they stand on each concept. */
  interface Props {
    name: string;
    standings: Standings | undefined;
    concepts: readonly Concept[];
    /** The concepts that they have missed in a game that is still on, and so doesn't count yet. */
    slips?: readonly Concept[] | undefined;
    /** The marks of a homework, whose mastered concepts show how many tries they took. */
    marks?: Marks | undefined;
    onpress: (concept: Concept) => void;
  }
  let { name, standings, concepts, slips = [], marks, onpress }: Props = $props();

  function countWords(concept: Concept): string {
    const { right = 0, missed = 0, mastered } = standings?.[concept] ?? {};
    if (!mastered) return right + missed === 0 ? '' : `${right}/${right + missed}`;
    const tries = marks?.mastered?.includes(concept) && marks.byConcept[concept]?.asked;
    return tries ? m.concepts_tries({ count: tries }) : m.concepts_mastered();
  }
</script>

{#each concepts as concept (concept)}
  {const standing = $derived(standings?.[concept]?.standing ?? 'not-met')}
  {const isSlipping = $derived(slips.includes(concept))}
  {const state = $derived(isSlipping ? m.concepts_slipping() : STANDING_WORDS[standing]())}
  <td>
    {#if standing === 'not-met' && !isSlipping}
      <span class="quiet" role="img" aria-label={state}>·</span>
    {:else}
      {const count = $derived(countWords(concept))}
      <button
        tabindex="-1"
        class={[standing, { low: standing === 'needs-work' || isSlipping, slipping: isSlipping }]}
        aria-label={m.concepts_cell({ name, concept: conceptWords(concept), state, count }).trim()}
        onclick={() => onpress(concept)}
      >
        {#if isSlipping}
          <Icon name="warn" />{m.concepts_now()}
        {:else if standing === 'too-little'}
          <span class="sign">?</span>{count}
        {:else}
          <Icon name={standing === 'understood' ? 'check' : 'close'} />{count}
        {/if}
      </button>
    {/if}
  </td>
{/each}

<style>
  td > span {
    padding-left: var(--s-3);
  }
  .sign,
  button :global(.icon) {
    display: inline-block;
    width: 1em;
    margin-right: 0.25em;
    text-align: center;
  }
  button :global(.icon) {
    height: 1em;
    vertical-align: -0.15em;
  }
  .understood:not(.slipping) :global(.icon) {
    color: var(--army-3);
  }
</style>
