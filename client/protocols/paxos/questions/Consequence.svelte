<script lang="ts">
  import { untrack } from 'svelte';
  import { writeRecord } from '#shared/engine/game/record.ts';
  import type { Consequence } from '#shared/protocols/paxos/questions/consequence/consequence.ts';
  import { wrongAnswerOf, type WrongAnswer } from '#shared/protocols/paxos/questions/consequence/wrong-answer.ts';
  import type { Question } from '#shared/protocols/paxos/questions/question.ts';
  import type { ConsequenceProps } from '#client/learning/questions/presenter.ts';
  import { nextTask } from '#client/platform/browser/frame-queue.ts';
  import { m } from '#messages';
  import Icon from '#client/ui/parts/Icon.svelte';
  import Later from '#client/ui/parts/Later.svelte';
  import { messageFor } from '#client/ui/words/by-id.ts';
  import { sentences } from '#client/ui/words/text.ts';
  import GameTable from './GameTable.svelte';
  import { outcomeWords } from './words.ts';
  import Emblem from '#client/ui/parts/Emblem.svelte';

  /** What a wrong answer leads to. The search for its game is loaded on demand, and runs in small steps. */
  let { question, answer, letter, otherwise }: ConsequenceProps<Question> = $props();

  /** A class sends the same question again with every change to its view. */
  const identity = $derived(JSON.stringify([question.prompt, question.position, answer]));
  const wrong = $derived.by(() => {
    void identity;
    return untrack(() => wrongAnswerOf(question, answer));
  });
  let found = $state.raw<Consequence | 'searching' | 'none' | 'failed'>('searching');
  let isReplaying = $state(false);

  const words = $derived.by(() => {
    if (wrong?.kind === 'needless') return messageFor(`question_cost_${wrong.cost}`);
    if (typeof found === 'object') return outcomeWords(found.outcome);
    return found === 'none' && wrong?.kind === 'unsafe' ? m.question_no_harm_found() : '';
  });

  async function search(mistake: WrongAnswer | null, signal: AbortSignal): Promise<typeof found> {
    if (mistake === null || mistake.kind === 'needless') return 'none';
    const { consequenceOf } = await import('#shared/protocols/paxos/questions/consequence/consequence.ts');
    const steps = consequenceOf(mistake);
    while (!signal.aborted) {
      await nextTask();
      const { done, value } = steps.next();
      if (done) return value ?? 'none';
    }
    return 'none';
  }

  $effect(() => {
    const controller = new AbortController();
    const { signal } = controller;
    found = 'searching';
    isReplaying = false;
    // The explanation stands without the game, so a search that can't be loaded is left out.
    void search(wrong, signal)
      .catch(() => 'failed' as const)
      .then((result) => {
        if (!signal.aborted) found = result;
      });
    return () => controller.abort();
  });
</script>

<div class="consequence stack-2 one-column" aria-busy={found === 'searching'}>
  <p aria-live="polite">{words === '' ? '' : sentences([letter && m.question_if_answer({ letter }), words])}</p>
  {#if typeof found === 'object'}
    {const { table, record, seq, outcome } = $derived(found)}
    <GameTable {table} position={question.position} />
    {#if outcome.kind === 'alone'}
      <ul class="equal-columns small">
        {#each outcome.orders as { army, value } (army)}
          {const isAlone = $derived(value === outcome.fooled.value)}
          <li class={{ 'fault-text': isAlone, bold: isAlone }}>
            <Emblem {army} />
            {value === null ? m.question_stays() : (isAlone ? m.question_attacks_alone : m.army_attacks)({ value })}
          </li>
        {/each}
      </ul>
    {/if}
    <p>
      <button class="button" type="button" aria-haspopup="dialog" onclick={() => (isReplaying = true)}>
        <Icon name="play" />{m.question_replay()}
      </button>
    </p>
    {#if isReplaying}
      <Later part={() => import('#client/replay/viewer/ReplayOverlay.svelte')}>
        {#snippet children(ReplayOverlay)}
          <ReplayOverlay
            text={writeRecord(record)}
            {seq}
            back={m.question_replay_back()}
            onclose={() => (isReplaying = false)}
          />
        {/snippet}
      </Later>
    {/if}
  {:else if found !== 'searching'}
    {@render otherwise()}
  {/if}
</div>

<style>
  .consequence {
    max-width: 44rem;
    line-height: 1.4;
  }
  li {
    display: grid;
    justify-items: center;
    align-content: start;
    text-align: center;
  }
</style>
