<script lang="ts">
  import { m } from '#messages';
  import { useCast } from '../../ui/parts/cast.ts';
  import { conceptWords } from '../../ui/words/by-id.ts';
  import { timeWords } from '../../ui/words/dates.ts';
  import { listed, sentences } from '../../ui/words/text.ts';
  import MomentRow from './MomentRow.svelte';
  import { targetOfMark, type RecapTarget } from './model/target.ts';
  import type { RecapState } from './model/recap-state.svelte.ts';
  import { gameWords, markWords } from './model/words.ts';
  import type { WrongMoveWords } from './model/wrong-moves.svelte.ts';

  /** The mistakes and slow moves that the filter lets through, in the order of their games. */
  interface Props {
    shown: RecapState;
    wordsOf: WrongMoveWords;
    ongo: (target: RecapTarget) => void;
  }
  let { shown, wordsOf, ongo }: Props = $props();

  const uid = $props.id();
  const cast = useCast();
  const { recap, student, concept, hints } = $derived(shown);
  const found = $derived(recap.games.flatMap((game) => shown.marksOf(game).map((mark) => ({ game, mark }))));
  const count = $derived(shown.mistakesAmong(found.map(({ mark }) => mark)).length);
  const subject = $derived([shown.nameOf(student), concept && conceptWords(concept)].filter(Boolean).join(' · '));
</script>

<section class="card" aria-labelledby={uid}>
  <h3 class="heading-3 breaks" id={uid} aria-live="polite">
    {m.recap_mistakes_of({ subject, count, slow: found.length - count })}
  </h3>
  <ol>
    {#each found as { game, mark } (mark)}
      {const target = $derived(targetOfMark(game, mark))}
      {const who = $derived(shown.nameOf(mark.student) ?? cast.sentence(cast.seat(mark.seat)))}
      <MomentRow
        title={student === null ? who : conceptWords(shown.conceptOf(mark))}
        words={sentences([
          student !== null && wordsOf({ ...mark, session: target.session }),
          m.dawn_sentence({ words: markWords(shown.kindOf(mark), mark.rule, game.result) }),
        ])}
        where={gameWords(game, target.session)}
        isCurrent={shown.target?.session === target.session && shown.target.seq === target.seq}
        onopen={() => ongo(target)}
      />
    {/each}
  </ol>
  {#if student !== null && hints.length > 0}
    <p class="small muted">{m.recap_hints_at({ times: listed(hints.map(({ at }) => timeWords(at))) })}</p>
  {/if}
</section>

<style>
  section {
    flex: 1;
    overflow: auto;
  }
  h3,
  p {
    padding: var(--s-2) var(--s-3);
  }
  @media not all and (min-width: 62rem) {
    section {
      max-height: 28rem;
    }
  }
</style>
