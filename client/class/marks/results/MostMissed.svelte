<script lang="ts">
  import { rightOptions } from '#shared/class/base/questions.ts';
  import type { DashboardProps } from '../../base/class-model.svelte.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import { offeredProtocols } from '#client/protocol.ts';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import { misconceptionWords, questionSummary } from '#client/learning/questions/words.ts';
  import { cellsInColumn, countAnswers } from '../../evidence/grids/answer-rows.ts';
  import AssignPractice from '../standings/AssignPractice.svelte';
  import CorrectKey from '../../evidence/CorrectKey.svelte';
  import Meter from '../../evidence/grids/Meter.svelte';
  import type { TicketResults } from '../../meetings/steps/ticket/ticket-results.svelte.ts';

  /** How the class answered one column of the exit ticket. It is the most missed until the instructor picks another. */
  let { model, view, results }: DashboardProps & { results: TicketResults } = $props();

  const protocols = offeredProtocols();
  const uid = $props.id();
  /** Misconceptions beyond this many are grouped as other wrong answers. */
  const MAX_BELIEFS = 3;

  const { choices, selected, worst, rows } = $derived(results);
  const scope = $derived({ meeting: view.meeting });
  const column = $derived(results.columns[selected ?? -1]);
  const index = $derived(column && 'own' in column ? column.own : -1);
  const own = $derived(view.ticket.own[index]?.question);
  const { answered, right } = $derived(countAnswers(cellsInColumn(rows, selected ?? -1)));

  /** Generated questions differ in their options, so their wrong answers are grouped by the belief that they suggest. */
  const bars = $derived.by(() => {
    const tally = column?.tally ?? {};
    if (own !== undefined)
      return own.options.map(({ id, text }) => ({ text, count: tally[id] ?? 0, good: rightOptions(own).includes(id) }));
    const beliefs = Object.entries(tally)
      .map(([belief, count = 0]) => ({
        text: m.answers_belief({ belief: misconceptionWords(protocols, belief) }),
        count,
        good: false,
      }))
      .sort((a, b) => b.count - a.count)
      .slice(0, MAX_BELIEFS);
    const rest = answered - right - beliefs.reduce((sum, { count }) => sum + count, 0);
    return [
      { text: m.answers_right_answer(), count: right, good: true },
      ...beliefs,
      ...(rest > 0 ? [{ text: m.answers_other_wrong(), count: rest, good: false }] : []),
    ];
  });
</script>

<section class="stack-3" aria-labelledby={uid}>
  <h2 class="heading-5" id={uid}>{column && selected !== worst ? m.answers_selected() : m.answers_most_missed()}</h2>
  <div class="card stack-3 one-column pad-4 breaks">
    {#if column === undefined}
      <p class="muted">{choices.showsAnswers ? m.answers_none_wrong() : m.answers_hidden_hint()}</p>
    {:else}
      <div class="stack-1">
        <h3 class="heading-3">
          {#if own}
            <AnswerText of={own} text={questionSummary(protocols, own)} />
          {:else}
            {results.headings[selected ?? -1]}
          {/if}
        </h3>
        <p class="small muted">{m.own_question_score({ right, answered })}{own ? '' : ` · ${m.answers_differ()}`}</p>
      </div>
      <ul class="stack-2 one-column">
        {#each bars as { text, count, good }, i (i)}
          <li>
            <span>
              {#if good}<Icon name="check" />{/if}
              {#if own}<AnswerText of={own} {text} />{:else}{text}{/if}
              {#if own && good}<span class="hidden">({m.question_mark_key()})</span>{/if}
            </span>
            <b>{count}</b>
            <div class="full-row"><Meter part={count} whole={answered} {good} /></div>
          </li>
        {/each}
      </ul>
      {#if own && view.ticket.fixed}
        <!-- A correction may make another column the most missed, and the form must stay on this one. -->
        <div onfocusin={() => (choices.column = selected)}>
          {#key index}<CorrectKey {scope} {index} question={own} {model} />{/key}
        </div>
      {/if}
    {/if}
    {#if choices.showsAnswers}<p class="small muted">{m.answers_press_hint()}</p>{/if}
    {#if worst !== null}<AssignPractice {model} {view} {scope} />{/if}
  </div>
</section>

<style>
  li {
    --picture-height: 6em;
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    gap: 2px var(--s-3);
    line-height: 1.3;
  }
  li :global(.icon) {
    color: var(--army-3);
    vertical-align: bottom;
  }
</style>
