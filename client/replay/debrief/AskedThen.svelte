<script lang="ts">
  import { QUESTIONS } from '../../../shared/class/grade-guess.ts';
  import type { DebriefAsk } from '../../../shared/wire/debrief.ts';
  import { questionWords, rightWords, saidWords, truthWords, whyClass } from '../../words/class-answers.ts';
  import { m } from '../../i18n/generated/messages.js';

  /** The questions asked during pauses, with the true answers and how many gave them. Each links to its moment. */
  interface Props {
    asks: readonly DebriefAsk[];
    /** The cursor's position. */
    seq: number;
    onjump: (seq: number) => void;
  }
  let { asks, seq, onjump }: Props = $props();

  const uid = $props.id();
</script>

<section class="card stack-3 pad-4-5" aria-labelledby="{uid}-heading">
  <h2 class="heading-5" id="{uid}-heading">{m.debrief_asked()}</h2>
  <ul>
    {#each asks as { ask, seq: there, truth, tally, ...counts } (ask)}
      <li>
        <h3 class="heading-4 line-0" id="{uid}-{ask}">
          {m.board_ask_heading({ ask })}
          <button
            class="button plain small"
            aria-current={there === seq ? 'step' : undefined}
            onclick={() => onjump(there)}
          >
            {m.debrief_asked_at({ seq: there })}
          </button>
        </h3>
        <p class="quiet">{m.board_ask_count({ answered: tally.answered, asked: tally.asked })}</p>
        <dl aria-labelledby="{uid}-{ask}">
          {#each QUESTIONS as question (question)}
            {@const said = saidWords(tally, question)}
            <div>
              <dt class="muted small">{questionWords(question)}</dt>
              <dd>
                <b>{truthWords(truth, question)}</b>
                {#if counts.given[question] > 0}
                  <span>{rightWords(counts, question)}</span>
                  {#if said !== null}<span class="small quiet">{said}</span>{/if}
                {/if}
              </dd>
            </div>
          {/each}
        </dl>
        <p>{whyClass([truth])}</p>
      </li>
    {/each}
  </ul>
</section>

<style>
  h3 {
    gap: 0 var(--s-3);
  }
  li {
    padding-top: var(--s-2);
    border-top: 1px solid var(--edge);
  }
  .button {
    padding: 0 var(--s-2);
    font-weight: 400;
    text-decoration: underline;
    text-underline-offset: 3px;
  }
  .button[aria-current] {
    font-weight: 700;
  }
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 13rem), 1fr));
    gap: var(--s-2) var(--s-4);
    padding-top: var(--s-2);
  }
  dd {
    display: grid;
    margin: 0;
  }
  b {
    font: 700 var(--text-4) / 1.3 var(--font-display);
  }
</style>
