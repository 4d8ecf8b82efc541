<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { rightOptions } from '#shared/class/base/questions.ts';
  import type { TicketView } from '#shared/class/meetings/ticket/ticket-view.ts';
  import { countPicks } from '#shared/class/meetings/ticket/ticket-contents.ts';
  import { m } from '#messages';
  import { offeredProtocols } from '#client/protocol.ts';
  import CorrectKey from '../../evidence/CorrectKey.svelte';
  import AnswerText from '#client/learning/questions/AnswerText.svelte';
  import OptionStamps from '#client/learning/questions/OptionStamps.svelte';
  import { questionSummary } from '#client/learning/questions/words.ts';

  /** The class's answers to the instructor's questions. Answer keys start collapsed, in case students see them. */
  let {
    ticket,
    scope,
    model,
  }: { ticket: Pick<TicketView, 'own' | 'fixed'> } & Pick<ComponentProps<typeof CorrectKey>, 'scope' | 'model'> =
    $props();

  const protocols = offeredProtocols();
</script>

{#if ticket.own.length > 0}
  <section class="card stack-1 one-column pad-4">
    <h3 class="heading-4">{m.own_question_results()}</h3>
    {#if ticket.fixed}<p class="small muted">{m.own_question_results_hint()}</p>{/if}
    {#each ticket.own as { question, tally }, i (i)}
      {const answered = $derived(countPicks(tally, Object.keys(tally)))}
      <details>
        <summary class="unfolds breaks">
          <AnswerText of={question} text={questionSummary(protocols, question)} />
          <b style:white-space="nowrap">
            {m.own_question_score({ right: countPicks(tally, rightOptions(question)), answered })}
          </b>
        </summary>
        <OptionStamps {question} key={question.key} alsoRight={question.alsoRight}>
          {#snippet below(id)}<p class="muted small">{m.own_question_picked({ count: tally[id] ?? 0 })}</p>{/snippet}
        </OptionStamps>
        {#if ticket.fixed}<CorrectKey {scope} index={i} {question} {model} />{/if}
      </details>
    {/each}
  </section>
{/if}
