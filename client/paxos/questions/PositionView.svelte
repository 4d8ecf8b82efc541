<script lang="ts">
  import type { Letter } from '../../../shared/paxos/letters.ts';
  import { armyOf, isAcceptor, isProposer, type Seat } from '../../../shared/game/seats.ts';
  import type { PosedQuestion } from '../../../shared/paxos/questions/question.ts';
  import { m } from '../../i18n/generated/messages.js';
  import PositionRows from '../../questions/PositionRows.svelte';
  import type { Row } from '../../questions/presenter.ts';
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
  const letterRows = $derived.by(() => {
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

  const rows = $derived<readonly Row[]>([
    ...(notebook === null
      ? []
      : [{ look: 'notebook', label: m.question_notebook(), text: notebookWords(notebook) } as const]),
    ...letterRows.map(({ letter, text, to }): Row =>
      letter.from === seat
        ? { look: 'sent', label: sentWords(letter, to), text }
        : { look: 'received', from: letter.from, text },
    ),
    ...(isProposer(seat) ? (votes ?? []) : []).map((vote): Row => ({
      look: 'sent',
      label: m.question_own_vote(),
      text: m.letter_accepted(vote),
    })),
  ]);

  function sentWords(letter: Letter, to: readonly Seat[]): string {
    if ('re' in letter) return m.question_you_replied();
    if (to.length >= armies) return m.question_to_all();
    const generals = to.length > 1 && to.every(isAcceptor);
    return m.question_to({
      who: generals ? m.lesson_generals({ numbers: listed(to.map(armyOf)) }) : listed(to.map(seatLabel)),
    });
  }
</script>

{#if setting.length > 0}<PositionRows {setting} {rows} />{/if}
