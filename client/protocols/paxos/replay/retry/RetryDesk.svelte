<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { PlayerCommand } from '../../../../../shared/protocols/paxos/play/commands.ts';
  import { isRequest } from '../../../../../shared/protocols/paxos/letters.ts';
  import type { Refused } from '../../../../../shared/wire/refusal.ts';
  import { m } from '../../../../platform/i18n/generated/messages.js';
  import { seatLabel } from '../../../../ui/words/seats.ts';
  import { adviceWords } from '../../words/advice.ts';
  import Icon from '../../../../ui/parts/Icon.svelte';
  import { formatGameTime } from '../../../../ui/words/events.ts';
  import Desk from '../../desk/Desk.svelte';
  import AnswerAdvice from './AnswerAdvice.svelte';
  import { playBefore, RetrySession, type Task } from './retry-session.svelte.ts';
  import { uncapitalised } from '../../../../ui/words/text.ts';
  import { hintWords, ruleWords } from '../../../../ui/words/by-id.ts';

  let { tasks }: { tasks: readonly Task[] } = $props();

  // Different tasks create a new component.
  const rehearsal = untrack(() => new RetrySession(tasks));

  let heading = $state<HTMLElement>();
  let result = $state<HTMLElement>();

  const task = $derived(rehearsal.task);
  const play = $derived(task === null ? null : playBefore(task));
  const count = $derived(rehearsal.tasks.length);
  const trial = $derived(rehearsal.trial);
  const asked = $derived.by(() => {
    const command = task?.mistake.command;
    return command?.type === 'answer' ? (play?.view.received.get(command.re)?.letter ?? null) : null;
  });

  const past = $derived({ letter: asked?.id ?? null, retried: true });

  async function go(index: number): Promise<void> {
    rehearsal.go(index);
    await tick();
    heading?.focus();
  }

  async function attempt(what: PlayerCommand | 'nothing'): Promise<void> {
    rehearsal.attempt(what);
    await tick();
    result?.focus();
  }

  /** Sends nothing. The command is judged locally, and the table is reset. */
  async function act(command: PlayerCommand): Promise<Refused | null> {
    await attempt(command);
    return null;
  }

  function resultWords(right: boolean): string {
    if (!right) return m.retry_wrong();
    return task !== null && rehearsal.isSolved(task) ? m.retry_right() : m.retry_right_shown();
  }

  function solutionWords(): string {
    const solution = rehearsal.solution();
    return solution === null || play === null ? m.retry_solution_nothing() : adviceWords(solution, play.view);
  }
</script>

{#if task === null || play === null}
  <p class="none">{m.retry_none()}</p>
{:else}
  <section class="desk stack-3" aria-labelledby="retry-heading">
    <h2 class="heading-5" id="retry-heading" tabindex="-1" bind:this={heading}>
      {m.retry_progress({ at: rehearsal.index + 1, count, solved: rehearsal.solved })}
    </h2>
    <p>
      {m.retry_moment({ who: seatLabel(task.log.seat), time: formatGameTime(play.view.at) })}
      {#if rehearsal.isSolved(task)}<span class="chip"><Icon name="check" />{m.retry_solved()}</span>{/if}
    </p>
    <div class="line-2">
      <button class="button" aria-expanded={rehearsal.hinted} onclick={() => (rehearsal.hinted = !rehearsal.hinted)}>
        <Icon name="eye" />{m.retry_hint()}
      </button>
      <button class="button" aria-expanded={rehearsal.shown} onclick={() => (rehearsal.shown = true)}>
        <Icon name="slip" />{m.retry_show()}
      </button>
      <button class="button" onclick={() => void attempt('nothing')}><Icon name="wait" />{m.retry_nothing()}</button>
      {#if count > 1}
        <button class="button plain" disabled={rehearsal.index === 0} onclick={() => void go(rehearsal.index - 1)}>
          {m.retry_back()}
        </button>
        <button
          class="button"
          class:primary={trial?.right === true}
          disabled={rehearsal.index === count - 1}
          onclick={() => void go(rehearsal.index + 1)}
        >
          {trial?.right === true ? m.retry_next() : m.retry_skip()}
        </button>
      {/if}
    </div>
    {#if rehearsal.hinted}
      <div class="note stack-3" role="note" aria-label={m.retry_hint()}>
        {#each task.mistake.remarks as hint (hint.sentence)}
          <p class="bold">{hintWords(hint)}</p>
          <p>{m.letter_right({ right: uncapitalised(ruleWords(hint.rule, 'right')) })}</p>
        {/each}
      </div>
    {/if}
    {#if rehearsal.shown}
      <div class="note stack-3" role="note" aria-label={m.retry_show()}>
        {#if asked !== null && isRequest(asked) && rehearsal.solution() !== null}
          <AnswerAdvice {play} letter={asked} />
        {:else}
          <p><b>{solutionWords()}</b></p>
        {/if}
      </div>
    {/if}
    {#if trial !== null}
      <div class="result stack-3" class:right={trial.right} tabindex="-1" role="status" bind:this={result}>
        <p class="line-2">
          <Icon name={trial.right ? 'check' : 'close'} /><b>{resultWords(trial.right)}</b>
        </p>
        {#if trial.right}
          {#each task.mistake.remarks as { rule } (rule)}
            <p>{ruleWords(rule, 'why')}</p>
          {/each}
        {:else}
          {#each trial.remarks as hint (hint.sentence)}
            <p class="bold">{hintWords(hint)}</p>
          {:else}
            <p>{asked === null ? m.retry_missed() : m.retry_missed_letter()}</p>
          {/each}
        {/if}
      </div>
    {/if}
  </section>
  {#key `${rehearsal.index} ${rehearsal.tries}`}
    <div class="seat">
      <Desk play={playBefore(task)} {act} now={() => play.view.at} connected paused={false} {past} />
    </div>
  {/key}
{/if}

<style>
  .seat {
    height: min(36rem, 100dvh);
  }
  .desk,
  .none {
    max-width: 84rem;
    margin: 0 auto;
    padding: var(--s-4);
  }
  .note,
  .result {
    padding: var(--s-3) var(--s-4);
    border-left: 4px solid var(--line);
    background: var(--raised);
  }
  .result {
    border-left-color: var(--violation);
  }
  .right {
    border-left-color: var(--army-3);
  }
</style>
