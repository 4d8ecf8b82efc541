<script lang="ts">
  import type { DelayScore } from '#shared/protocols/paxos/lessons/score.ts';
  import { m } from '#messages';

  /** Shows how many messengers the red army stopped to keep everyone undecided, and why that worked. */
  interface Props {
    score: DelayScore | null;
    /** The required delay, in milliseconds. */
    delay: number;
    /** The most messengers that the goal allows the red army to stop. Null if there is no limit. */
    budget: number | null;
    /** The best score of all games so far, this one included. */
    best: number | null;
  }
  let { score, delay, budget, best }: Props = $props();

  const uid = $props.id();
  const seconds = $derived(Math.round(delay / 1000));
  const isBest = $derived(score !== null && score.stopped === best);

  function whyWords({ lack: { of, most, quorum } }: DelayScore): string {
    return of === 'promises'
      ? m.lesson_score_why_promises({ quorum, most })
      : m.lesson_score_why_votes({ quorum, most });
  }
</script>

<div class="card pad-4 readable stack-2" role="group" aria-labelledby="{uid}-score">
  <h3 class="heading-4" id="{uid}-score">
    {score === null ? m.lesson_score_none() : m.lesson_score({ stopped: score.stopped })}
  </h3>
  {#if best !== null}
    <p><b>{isBest ? m.lesson_score_is_best() : m.lesson_score_best({ best })}</b></p>
  {/if}
  <p>{score === null ? m.lesson_score_none_words({ seconds }) : m.lesson_score_words({ seconds })}</p>
  {#if score !== null}
    <p>{whyWords(score)}</p>
    {#if budget !== null && score.stopped > budget}<p>{m.lesson_score_over_budget({ budget })}</p>{/if}
  {/if}
</div>
