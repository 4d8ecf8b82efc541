<script lang="ts">
  import type { Params } from '#shared/messages/format.ts';
  import { ruleOfFault } from '#shared/protocols/raft/programs/faults.ts';
  import { narrateMoves, explainFault, type LabTranslator } from '#shared/protocols/raft/programs/failure-report.ts';
  import type { Trial } from '#shared/protocols/raft/programs/trial.ts';
  import { m } from '#messages';
  import { messageFor } from '#client/ui/words/by-id.ts';
  import Page from '#client/ui/parts/Page.svelte';
  import { countInIndexes } from '../board/log-unit.ts';
  import RaftBoard from '../board/RaftBoard.svelte';
  import MoveLines from './MoveLines.svelte';
  import { labBoardAfter } from './positions.ts';

  /** Steps through a game from the lab's `check raft` command on the board. */
  let { trial }: { trial: Trial } = $props();
  countInIndexes();

  const say: LabTranslator = (name, facts) => messageFor(`raft_lab_${name}`, facts as Params) ?? '';
  const beats = $derived(narrateMoves(trial, say));
  const moral = $derived(trial.fault && explainFault(trial, trial.fault, say));
  const error = $derived(trial.breakdown && m.raft_replay_error({ reason: trial.breakdown.reason }));

  function markOf(move: number): string | undefined {
    if (beats[move]?.slip !== undefined) return m.raft_replay_slip();
    if (move < beats.length - 1 || !trial.hasFailed) return undefined;
    if (trial.fault === null) return m.raft_replay_invalid();
    const rule = ruleOfFault(trial.fault);
    return rule === null ? m.raft_replay_stalled() : m.raft_replay_broken({ rule });
  }

  let at = $state(0);
  const beat = $derived(beats[at]);
  const isLast = $derived(at >= beats.length - 1);
  const go = (by: number): void => void (at = Math.max(0, Math.min(beats.length - 1, at + by)));

  let stage = $state<HTMLElement>();

  /** On a phone, the list is below the board. */
  function jumpTo(move: number): void {
    at = move;
    stage?.scrollIntoView({ block: 'nearest' });
  }

  function onkeydown({ key, altKey, metaKey, target }: KeyboardEvent): void {
    if (target instanceof HTMLInputElement || target instanceof HTMLSelectElement) return;
    if (!altKey && !metaKey) go(Number(key === 'ArrowRight') - Number(key === 'ArrowLeft'));
  }
</script>

<svelte:window {onkeydown} />

{#snippet mark(move: number)}
  {#if markOf(move)}<strong class="fault">{markOf(move)}</strong>{/if}
{/snippet}

<Page title={m.lab_replay()}>
  <div class="story stack-3 one-column">
    <h1 class="heading-4 breaks full-row">{moral?.fault ?? error ?? m.raft_replay_passed()}</h1>
    <div class="stage stack-2" bind:this={stage}>
      <div class="board"><RaftBoard view={labBoardAfter(trial, beat?.played ?? 0)} /></div>
      <div class="spread">
        <button class="button" aria-disabled={at === 0} aria-keyshortcuts="ArrowLeft" onclick={() => go(-1)}>
          {m.raft_replay_back()}
        </button>
        <span class="small">{m.raft_replay_move({ move: at + 1, of: beats.length })}</span>
        <button class="button primary" aria-disabled={isLast} aria-keyshortcuts="ArrowRight" onclick={() => go(1)}>
          {m.raft_replay_next()}
        </button>
      </div>
      <div class={['beat breaks', { broken: markOf(at) }]} role="status">
        <p class="bold">{beat?.event} {@render mark(at)}</p>
        {#each beat?.actions ?? [] as action, i (i)}<p>{action}</p>{/each}
        {#if beat?.slip}<p>{beat.slip}</p>{/if}
      </div>
    </div>
    <div class="stack-4 one-column">
      <div>
        {#if beat && !(isLast && trial.stalledAt !== null)}<MoveLines {trial} at={beat.played - 1} />{/if}
      </div>
      <ol class="moves small">
        {#each beats as { event }, i (i)}
          <li>
            <button class="bare-button breaks" aria-current={i === at ? 'step' : undefined} onclick={() => jumpTo(i)}>
              <b>{i + 1}</b><span>{event} {@render mark(i)}</span>
            </button>
          </li>
        {/each}
      </ol>
      <div class="stack-4">
        {#each moral?.notes ?? [] as [heading, text] (heading)}
          <section>
            <h2 class="heading-4">{heading}</h2>
            <p>{text}</p>
          </section>
        {/each}
        <p class="small muted">{m.raft_replay_shown()}</p>
      </div>
    </div>
  </div>
</Page>

<style>
  .story {
    align-items: start;
    gap: var(--s-3) var(--s-5);
    max-width: 80rem;
    margin: 0 auto;
    padding: var(--s-3) var(--s-2);
  }
  .board {
    display: grid;
    min-height: 19rem;
    border: 1px solid var(--edge);
  }
  .beat {
    min-height: 6.5em;
    padding: var(--s-2) var(--s-3);
    border-left: 4px solid var(--action);
    background: var(--slip);
  }
  .broken {
    border-color: var(--violation);
  }
  .fault {
    padding: 0 0.4em;
    border-radius: var(--r-paper);
    background: var(--violation);
    color: var(--paper);
    white-space: nowrap;
  }
  li button {
    display: grid;
    grid-template-columns: 2em 1fr;
    width: 100%;
    padding: var(--s-1) var(--s-2);
    text-align: start;
  }
  li button[aria-current] {
    background: var(--action);
    color: var(--on-action);
  }
  @media (min-width: 62rem) {
    .story {
      grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
      padding-inline: var(--s-5);
    }
    .stage {
      position: sticky;
      top: var(--s-2);
    }
    .moves {
      order: -1;
      max-height: 42vh;
      overflow-y: auto;
    }
    .board {
      --board-size: var(--text-2);
      min-height: 26rem;
    }
  }
</style>
