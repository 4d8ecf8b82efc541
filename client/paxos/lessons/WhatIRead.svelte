<script lang="ts">
  import type { PlayerView } from '../../../shared/paxos/play/view.ts';
  import { isAcceptor } from '../../../shared/game/seats.ts';
  import { m } from '../../i18n/generated/messages.js';
  import { seatLabel } from '../../words/judge.ts';
  import { ballotLabel, letterWords, pairLabel } from '../words/letters.ts';

  /** Shows the evidence for an answer: a general's notebook, or the last letters that an officer has read. */
  let { view }: { view: PlayerView } = $props();

  /** The most letters that fit beside the question on a phone. */
  const MOST = 3;

  const lines = $derived.by((): readonly (readonly [what: string, words: string])[] => {
    if (!isAcceptor(view.seat)) {
      return [...view.received.values()]
        .slice(-MOST)
        .map(({ letter }) => [seatLabel(letter.from), letterWords(letter)] as const);
    }
    const { promised, accepted } = view.notebook;
    return [
      [m.general_promised(), promised === 0 ? m.general_empty() : ballotLabel(promised)],
      [m.general_accepted(), accepted === null ? m.general_empty() : pairLabel(accepted)],
    ];
  });
</script>

<dl class="slip">
  {#each lines as [what, words], i (i)}
    <div>
      <dt class="muted capital">{what}</dt>
      <dd>{words}</dd>
    </div>
  {/each}
</dl>

<style>
  dl {
    padding: var(--s-2) var(--s-3);
  }
  div {
    display: flex;
    justify-content: space-between;
    gap: var(--s-3);
  }
  dd {
    font: 700 var(--text-3) / 1.5 var(--font-display);
    text-align: right;
  }
</style>
