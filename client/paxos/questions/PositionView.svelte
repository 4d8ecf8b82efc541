<script lang="ts">
  import type { Letter } from '../../../shared/paxos/letters.ts';
  import { armyOf, isAcceptor, isProposer, type Seat } from '../../../shared/game/seats.ts';
  import type { PosedQuestion } from '../../../shared/paxos/questions/question.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { terms } from '../../i18n/terms.svelte.ts';
  import SeatName from '../../parts/SeatName.svelte';
  import { seatLabel } from '../../words/judge.ts';
  import { notebookWords, settingWords, shownLetterWords } from './words.ts';
  import { listed } from '../../words/text.ts';

  /** What the seat of a question sees: who it is, its notebook and its letters. */
  let { question }: { question: PosedQuestion } = $props();

  /** Beyond this, a question about knowledge leaves out prepares and rejections, which say nothing about times. */
  const MANY_ROWS = 7;

  const { armies, seat, letters, votes, notebook } = $derived(question.position);
  const setting = $derived(settingWords(question));

  /** One row for each letter. The same letter sent to several seats takes one row. */
  const rows = $derived.by(() => {
    const all: { letter: Letter; text: string; to: Seat[] }[] = [];
    for (const letter of letters) {
      const text = shownLetterWords(question, letter);
      const same = all.slice(-1).find((row) => letter.from === seat && row.letter.from === seat && row.text === text);
      if (same === undefined || 're' in letter) all.push({ letter, text, to: [letter.to] });
      else if (!same.to.includes(letter.to)) same.to.push(letter.to);
    }
    const isLongGame = question.concept === 'knowing' && all.length > MANY_ROWS;
    return isLongGame ? all.filter(({ letter }) => letter.kind !== 'prepare' && letter.kind !== 'reject') : all;
  });

  function sentWords(letter: Letter, to: readonly Seat[]): string {
    if ('re' in letter) return m.question_you_replied();
    if (to.length >= armies) return m.question_to_all();
    const generals = to.length > 1 && to.every(isAcceptor);
    return m.question_to({
      who: generals ? m.lesson_generals({ numbers: listed(to.map(armyOf)) }) : listed(to.map(seatLabel)),
    });
  }
</script>

{#if setting.length > 0}
  <div class="position stack-2">
    <p class="muted">
      {#each setting as sentence (sentence)}<span>{sentence}</span>{/each}
    </p>
    <dl class:textbook={terms.textbook}>
      {#if notebook !== null}
        <div class="notebook">
          <dt>{m.question_notebook()}</dt>
          <dd>{notebookWords(notebook)}</dd>
        </div>
      {/if}
      {#each rows as { letter, text, to }, index (index)}
        <div class:sent={letter.from === seat}>
          <dt class="capital">
            {#if letter.from === seat}{sentWords(letter, to)}{:else}<SeatName who={letter.from} />{/if}
          </dt>
          <dd>{text}</dd>
        </div>
      {/each}
      {#each isProposer(seat) ? (votes ?? []) : [] as vote, index (index)}
        <div class="sent">
          <dt>{m.question_own_vote()}</dt>
          <dd>{m.letter_accepted(vote)}</dd>
        </div>
      {/each}
    </dl>
  </div>
{/if}

<style>
  .position {
    font-size: var(--text-2);
    line-height: 1.3;
  }
  p > span:not(:last-child, :lang(zh))::after {
    content: ' ';
  }
  dl {
    display: grid;
    gap: 2px;
    margin: 0;
  }
  dl > div {
    display: grid;
    grid-template-columns: var(--label-width, 6.75rem) minmax(0, 1fr);
    align-items: center;
    gap: var(--s-2);
    padding: 0.15rem var(--s-2);
    border: 1px solid var(--edge);
    border-radius: var(--r-paper);
    background: var(--slip);
  }
  dl > div:lang(zh) {
    grid-template-columns: var(--label-width, 5.75rem) minmax(0, 1fr);
  }
  /* The textbook’s names for the seats are longer. */
  .textbook > div:lang(en) {
    grid-template-columns: var(--label-width, 7.5rem) minmax(0, 1fr);
  }
  dt :global(.seat) {
    display: flex;
  }
  dd {
    margin: 0;
    font-variant-numeric: lining-nums tabular-nums;
  }
  dl > .sent {
    border-color: transparent;
    background: none;
    color: var(--ink-2);
  }
  dl > .notebook {
    background: var(--notebook);
  }
  @media (forced-colors: active) {
    dl > .sent {
      border-color: Canvas;
    }
  }
</style>
