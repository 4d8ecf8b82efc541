<script lang="ts" module>
  import type { Marks } from '../../../shared/class/model/marks.ts';
  import type { Concept } from '../../../shared/learning/questions/concepts.ts';
  import { m } from '../../platform/i18n/generated/messages.js';
  import Icon from '../../ui/parts/Icon.svelte';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import type { GridColumn } from './row-order.ts';

  /** Whether the student has demonstrated a concept, or undefined if they never met it. Mastery excuses earlier misses. */
  function isShown(marks: Marks | undefined, concept: Concept): boolean | undefined {
    const count = marks?.byConcept[concept];
    if (count === undefined || count.right + count.wrong + count.helped === (count.routine ?? 0)) return undefined;
    return marks?.mastered?.includes(concept) ?? count.wrong + count.helped === 0;
  }

  /** A column per concept. Students who need help sort first, and the summary counts those who have demonstrated it. */
  export function conceptColumns<Row>(
    concepts: readonly Concept[],
    marksOf: (row: Row) => Marks | undefined,
  ): readonly GridColumn<Row>[] {
    return concepts.map((concept) => ({
      id: concept,
      name: conceptWords(concept),
      value(row) {
        const [shown, count] = [isShown(marksOf(row), concept), marksOf(row)?.byConcept[concept]];
        return shown === undefined || count === undefined ? null : Number(shown) + count.right / count.asked;
      },
      summary(rows) {
        const met = rows.flatMap((row) => isShown(marksOf(row), concept) ?? []);
        const words = rows.some((row) => marksOf(row)?.mastered) ? m.concepts_mastered_by : m.concepts_shown_by;
        return met.length === 0 ? '–' : words({ count: met.filter(Boolean).length, all: met.length });
      },
    }));
  }
</script>

<script lang="ts">
  /** A student's cells in a `MarksGrid`: each concept is demonstrated, missed or not met yet. */
  interface Props {
    name: string;
    marks: Marks | undefined;
    concepts: readonly Concept[];
    onpress: (concept: Concept) => void;
  }
  let { name, marks, concepts, onpress }: Props = $props();

  /** A miss is highlighted if less than this share of the attempts was right. Above it, it was probably a slip. */
  const SLIPPED = 0.8;
</script>

{#each concepts as concept (concept)}
  {@const [shown, count] = [isShown(marks, concept), marks?.byConcept[concept]]}
  <td>
    {#if shown === undefined || count === undefined}
      <span class="quiet" role="img" aria-label={m.concepts_not_met()}>·</span>
    {:else}
      {@const said = { ...count, name, concept: conceptWords(concept) }}
      {@const label = marks?.mastered ? (shown ? m.concepts_mastered : m.concepts_unmastered) : m.marks_cell}
      {@const isLow = !shown && count.right < SLIPPED * count.asked}
      <button tabindex="-1" class:low={isLow} class:shown aria-label={label(said)} onclick={() => onpress(concept)}>
        <!-- A concept that is still being practised has no icon, unless it is going badly. -->
        {#if shown || isLow || !marks?.mastered}<Icon name={shown ? 'check' : 'close'} />{/if}
        {shown && marks?.mastered ? m.concepts_tries({ count: count.asked }) : `${count.right}/${count.asked}`}
      </button>
    {/if}
  </td>
{/each}

<style>
  span {
    padding-left: var(--s-3);
  }
  button :global(.icon) {
    display: inline;
    width: 1em;
    height: 1em;
    vertical-align: -0.15em;
  }
  .shown :global(.icon) {
    color: var(--army-3);
  }
</style>
