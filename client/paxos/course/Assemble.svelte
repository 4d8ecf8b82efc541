<script lang="ts">
  import { tick } from 'svelte';
  import { PAXOS, type LineId } from '../../../shared/paxos/puzzles/plan.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { progress } from '../../lessons/progress.svelte.ts';
  import Pseudocode from '../Pseudocode.svelte';
  import { puzzleTitle } from '../../words/puzzles.ts';
  import NextInCourse from '../../lessons/NextInCourse.svelte';
  import { fits, PARTS, tilesOf, wordsOf, type Part, type Tile } from './assembly.ts';
  import Outcome from './Outcome.svelte';
  import Step from './Step.svelte';

  const seed = String(Math.random());

  let index = $state(0);
  let placed = $state.raw<readonly LineId[]>([]);
  let last = $state.raw<Tile | null>(null);
  let pool = $state<HTMLElement>();

  const part = $derived(PARTS[index]);
  const tiles = $derived(part === undefined ? [] : tilesOf(part, `${seed} ${index}`));
  const isComplete = $derived(placed.length === part?.lines.length);

  async function pick(current: Part, tile: Tile): Promise<void> {
    last = tile;
    if (!fits(current, placed, tile)) return;
    placed = [...placed, tile.line];
    // The pressed button has left the pool.
    await tick();
    pool?.querySelector('button')?.focus({ preventScroll: true });
  }

  function next(): void {
    [placed, last] = [[], null];
    index += 1;
    if (index === PARTS.length) progress.finish('assemble');
  }

  function reply({ lines, summary }: Part): string {
    if (last === null) return '';
    if (last.flaw !== null) return last.flaw.breaks();
    if (!placed.includes(last.line)) return m.assemble_early();
    return isComplete ? summary() : m.assemble_placed({ count: lines.length - placed.length });
  }
</script>

{#if part === undefined}
  <Step {index} count={PARTS.length + 1} heading={m.assemble_done_heading()}>
    {#snippet picture()}<div class="finished"><Pseudocode plan={PAXOS} /></div>{/snippet}
    <p>{m.assemble_done()}</p>
    <NextInCourse after="assemble" />
  </Step>
{:else}
  <Step {index} count={PARTS.length + 1} heading={part.heading()}>
    {#snippet picture()}
      <ol class="card" aria-label={m.assemble_yours()}>
        {#each part.lines as line (line)}
          {@const words = placed.includes(line) ? wordsOf({ line, plan: PAXOS }) : undefined}
          {#if words === undefined}
            <li class="empty"><span class="hidden">{m.assemble_empty()}</span></li>
          {:else}
            <li class="placed"><span>{words.text}</span> <i class="eyebrow">{words.term}</i></li>
          {/if}
        {/each}
      </ol>
    {/snippet}
    {#if !isComplete}
      <p>{part.ordered ? m.assemble_in_order() : m.assemble_any_order({ count: part.lines.length })}</p>
      <div class="stack-1" role="group" aria-label={m.assemble_pool()} bind:this={pool}>
        {#each tiles.filter(({ line, flaw }) => flaw !== null || !placed.includes(line)) as tile (tile)}
          <button class="button" class:broken={tile === last && tile.flaw !== null} onclick={() => pick(part, tile)}>
            {wordsOf(tile)?.text}
          </button>
        {/each}
      </div>
    {/if}
    <Outcome
      text={reply(part)}
      right={last?.flaw === null && placed.includes(last.line)}
      onnext={isComplete ? next : undefined}
    >
      {#if last?.flaw}
        <a href="/puzzles/{last.flaw.puzzle}" target="_blank">
          {m.assemble_puzzle({ title: puzzleTitle(last.flaw.puzzle) })}
        </a>
      {/if}
    </Outcome>
  </Step>
{/if}

<style>
  ol {
    display: grid;
    gap: var(--s-1);
    padding: var(--s-2);
  }
  li {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--s-2);
    min-height: 1.3rem;
    border-radius: var(--r-paper);
  }
  li span,
  .button {
    line-height: 1.25;
  }
  .empty {
    border: 1px dashed var(--line);
  }
  .placed {
    padding-inline-start: var(--s-2);
    box-shadow: inset 3px 0 var(--army-3);
    animation: place var(--t-move) var(--ease);
  }
  i {
    flex: none;
  }
  .button {
    justify-content: start;
    padding: 2px var(--s-2);
    font-weight: 400;
    text-align: start;
  }
  .button.broken {
    border-color: var(--violation);
    background: var(--violation-soft);
  }
  @keyframes place {
    from {
      translate: 0 1.5rem;
    }
  }
  @media (min-width: 901px) {
    ol {
      gap: var(--s-3);
      padding: var(--s-4);
      font-size: var(--text-3);
    }
    li {
      align-items: center;
      min-height: var(--touch);
    }
    .finished {
      --plan-size: var(--text-2);
    }
  }
  @media (forced-colors: active) {
    .button.broken {
      border: 3px dashed;
    }
  }
</style>
