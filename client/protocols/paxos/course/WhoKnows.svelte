<script lang="ts">
  import type { Seat } from '../../../../shared/engine/game/seats.ts';
  import Explorable from '../../../learning/course/Explorable.svelte';
  import { keepPageState } from '../../../learning/course/keep-place.svelte.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import NextInCourse from '../../../learning/lessons/NextInCourse.svelte';
  import { progress } from '../../../learning/progress/progress.svelte.ts';
  import PuzzleBoard from '../../../learning/puzzles/PuzzleBoard.svelte';
  import {
    deliverLetterOf,
    firstWrongPick,
    NOTHING_DELIVERED,
    objectionTo,
    PROPOSAL,
    whoKnowsQuestionAt,
    whoKnowsScene,
    waitingKind,
  } from './who-knows.ts';

  /** `first` introduces a kind of letter, and `more` follows each one that isn't yet enough. */
  const CAPTIONS = {
    accept: { heading: m.knows_accept_heading, first: m.knows_accept, more: m.knows_more },
    accepted: { heading: m.knows_reply_heading, first: m.knows_reply, more: m.knows_reply_more },
    prepare: { heading: m.knows_ask_heading, first: m.knows_ask, more: m.knows_more },
    propose: { heading: m.knows_propose_heading, first: m.knows_propose, more: m.knows_more },
    announce: { heading: m.knows_tell_heading, first: m.knows_tell, more: m.knows_more },
  };
  const QUESTIONS = { accept: m.knows_who_chosen, accepted: m.knows_who_replied, prepare: m.knows_who_asked };

  let delivered = $state.raw(NOTHING_DELIVERED);
  /** The last question that the student got right. */
  let answered = $state<string | null>(null);
  /** Knowledge is never lost, so each question begins with the answer to the one before. */
  let picked = $state.raw<readonly Seat[]>([]);
  /** The wrong answer that the caption is explaining. */
  let wrong = $state.raw<readonly Seat[] | null>(null);
  /** The seats that the last right answer named, and those that a wrong one has named since. */
  let settled = $state.raw<readonly Seat[]>([]);
  keepPageState('who-knows', {
    read: () => ({ delivered, answered, picked, settled }),
    restore(place) {
      ({ answered, picked, settled } = place);
      delivered = { ...NOTHING_DELIVERED, ...place.delivered };
    },
    isAtEnd: () => waitingKind(delivered) === null,
  });

  const kind = $derived(waitingKind(delivered));
  const question = $derived(whoKnowsQuestionAt(delivered) === answered ? null : whoKnowsQuestionAt(delivered));
  const heading = $derived.by(() => {
    if (question !== null) return wrong === null ? m.knows_who_heading() : m.knows_wrong_heading();
    return kind === null ? m.knows_done_heading() : CAPTIONS[kind].heading();
  });
  const words = $derived.by(() => {
    if (question !== null) return (wrong && objectionTo(delivered, wrong)) ?? QUESTIONS[question](PROPOSAL);
    if (kind === null) return m.knows_done();
    if (delivered[kind].length === 0)
      return delivered.propose.length > 0 ? m.knows_tell_proposed() : CAPTIONS[kind].first(PROPOSAL);
    return delivered.announce.length === 2 ? m.knows_tell_last() : CAPTIONS[kind].more();
  });

  function onmove(general: string): void {
    delivered = deliverLetterOf(delivered, Number(general));
    if (kind === null) progress.finish('who-knows');
  }

  function pick(seat: string): void {
    picked = picked.includes(seat as Seat) ? picked.filter((one) => one !== seat) : [...picked, seat as Seat];
  }

  function answer(): void {
    wrong = objectionTo(delivered, picked) === null ? null : picked;
    const mistake = firstWrongPick(delivered, picked);
    if (wrong === null) {
      answered = question;
      settled = picked;
    } else if (mistake !== undefined) {
      picked = picked.filter((one) => one !== mistake);
      settled = [...settled, mistake];
    }
  }
</script>

<Explorable {heading} {words}>
  <PuzzleBoard
    scene={whoKnowsScene(delivered, question ? { picked, settled } : undefined)}
    onmove={question ? pick : onmove}
  />
  {#snippet action()}
    {#if question !== null}
      <button class="button primary main-button" data-move="answer" onclick={answer}>{m.knows_answer()}</button>
    {:else if kind === null}<NextInCourse after="who-knows" />{/if}
  {/snippet}
</Explorable>
