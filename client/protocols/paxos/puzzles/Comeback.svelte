<script lang="ts">
  import type { Snippet } from 'svelte';
  import { armiesOf, quorumOf } from '../../../../shared/engine/game/seats.ts';
  import { highestReported } from '../../../../shared/protocols/paxos/safe-values.ts';
  import { withBase } from '../../../platform/browser/base.ts';
  import { m } from '../../../platform/i18n/generated/messages.js';
  import Note from '../../../learning/puzzles/Note.svelte';
  import Screen from '../../../learning/puzzles/Screen.svelte';
  import BallotGrid from '../course/BallotGrid.svelte';
  import { reportsFrom, type BallotRow } from '../course/induction.ts';
  import { sentenceGap } from '../../../ui/words/text.ts';

  /** The student picks the generals for the next two rounds, and tries to bring back a time that has lost. */
  let { children }: { children: Snippet } = $props();

  const GENERALS = armiesOf(3);
  const QUORUM = quorumOf(GENERALS.length);
  const CHOSEN: BallotRow = { n: 2, value: '07:00', asked: [2, 3], accepted: [2, 3] };

  let rows = $state.raw<readonly BallotRow[]>([{ n: 1, value: '06:00', asked: [1, 2], accepted: [1] }, CHOSEN]);
  let asked = $state.raw<readonly number[]>([]);
  const n = $derived(rows.length + 1);
  const isFirst = $derived(n === CHOSEN.n + 1);
  const value = $derived(asked.length === QUORUM ? [...highestReported(reportsFrom(rows, asked))][0] : undefined);

  /** Picking a third general drops the first, so that every majority is one tap away. */
  function toggle(general: number): void {
    asked = asked.includes(general) ? asked.filter((one) => one !== general) : [...asked, general].slice(-QUORUM);
  }

  /** The accept overwrites a vote for the chosen number, so the next majority may not hear of that number at all. */
  function propose(): void {
    if (value === undefined) return;
    rows = [...rows, { n, value, asked, accepted: [Math.max(...asked)] }];
    asked = [];
  }
</script>

<Screen heading={m.puzzle_comeback_heading()}>
  <p aria-live="polite">{isFirst ? m.puzzle_comeback_task() : m.puzzle_comeback_again()}</p>
  <BallotGrid {rows} generals={GENERALS} chosenAt={CHOSEN.n} marked {asked} rival={null} onask={toggle} />
  <div class="stack-2" role="status">
    {#if value !== undefined}
      <Note tone="good">
        <b>{m.puzzle_comeback_forced({ n, value })}</b>{sentenceGap()}{isFirst
          ? m.puzzle_comeback_overlap()
          : m.puzzle_comeback_induction()}
      </Note>
      {#if !isFirst}<p><a class="button" href={withBase('/course/why-highest')}>{m.puzzle_comeback_proof()}</a></p>{/if}
    {/if}
  </div>
  {#snippet actions()}
    {#if isFirst || value === undefined}
      <button class={['button', { primary: value }]} aria-disabled={value === undefined} onclick={propose}>
        {m.puzzle_continue()}
      </button>
    {:else}{@render children()}{/if}
  {/snippet}
</Screen>
