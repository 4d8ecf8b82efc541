<script lang="ts">
  import type { VoteTally } from '#shared/class/meetings/discussion/discussion.ts';
  import { isOwn, type ClassQuestion, type PosedClassQuestion } from '#shared/class/base/questions.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import { optionSpeech, misconceptionWords, optionFaces, optionLabel } from '#client/learning/questions/words.ts';
  import Meter from '#client/class/evidence/grids/Meter.svelte';

  interface Props {
    question: PosedClassQuestion;
    /** The same question with its key, once that may be shown. */
    keyed: ClassQuestion | null;
    /** `tally` is null while the round shows only its progress. */
    rounds: readonly { readonly name: string; readonly count: number; readonly tally: VoteTally | null }[];
    /** How many students could vote. */
    all: number;
  }
  let { question, keyed, rounds, all }: Props = $props();

  const protocols = offeredProtocols();
  const options = $derived(optionFaces(protocols, question));
</script>

<table class="plain-table" style:--rounds={rounds.length}>
  <thead>
    <tr>
      <th scope="col"><span class="hidden">{m.question_options()}</span></th>
      {#each rounds as { name, count } (name)}
        <th scope="col" class="round">
          {name} <span class="muted" aria-hidden="true">{count}/{Math.max(count, all)}</span><span class="hidden">
            {m.discuss_voted({ count, all: Math.max(count, all) })}
          </span>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each options as { id, ...face }, i (id)}
      {const isKey = $derived(id === keyed?.key)}
      {const belief = $derived(keyed?.explanation.misconceptions[id])}
      <tr class={{ key: isKey }}>
        <th scope="row">
          <div class="item-line">
            <b class="letter">{optionLabel(protocols, question, id)}</b>
            <div class="breaks">
              <AnswerText
                of={question}
                text={isOwn(question) ? (question.options[i]?.text ?? '') : optionSpeech(face)}
              />
              {#if isKey}
                <span class="chip soft-good"><Icon name="check" />{m.answers_right_answer()}</span>
              {/if}
              {#if belief !== undefined}
                <p class="small muted">{m.answers_belief({ belief: misconceptionWords(protocols, belief) })}</p>
              {/if}
            </div>
          </div>
        </th>
        {#each rounds as { name, count, tally } (name)}
          {#if tally !== null}
            <td>
              <div class="bar"><Meter part={tally[id] ?? 0} whole={count} good={isKey} /><b>{tally[id] ?? 0}</b></div>
            </td>
          {:else if i === 0}
            <td rowspan={options.length}>
              {const progress = $derived(`${count} / ${Math.max(count, all)}`)}
              <div class="progress stack-2">
                <b class="heading-6" style:--length={progress.length} aria-hidden="true">{progress}</b>
                <Meter part={count} whole={Math.max(count, all)} />
                <span class="small muted">{m.answers_votes_hidden()}</span>
              </div>
            </td>
          {/if}
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    --picture-height: 6em;
    table-layout: fixed;
  }
  .round {
    position: relative;
    width: calc(40% / var(--rounds));
    font-size: var(--text-1);
    font-weight: 600;
  }
  .round span {
    display: inline-block;
    font-weight: 400;
  }
  .breaks {
    min-width: 0;
  }
  .letter {
    flex: none;
    width: 1.4rem;
    height: 1.4rem;
    border-radius: 50%;
    background: var(--action);
    color: var(--on-action);
    line-height: 1.4rem;
    text-align: center;
  }
  .key .letter {
    background: var(--army-3);
  }
  .chip {
    min-height: 1.4rem;
    vertical-align: top;
  }
  .bar {
    --thickness: 1.1rem;
    display: grid;
    grid-template-columns: minmax(0, 1fr) 1.75rem;
    align-items: center;
    gap: var(--s-2);
  }
  .progress {
    container-type: inline-size;
    text-align: center;
  }
  .progress b {
    white-space: nowrap;
  }
  /* The count shrinks to stay on one line, since a second vote halves its column. */
  @supports (width: 1cqi) {
    .progress b {
      font-size: min(var(--text-6), 200cqi / var(--length));
    }
  }
  @media (max-width: 36rem) {
    .bar {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
  }
</style>
