<script lang="ts">
  import type { Verdict } from '../../shared/judge/verdict.ts';
  import type { Seat } from '../../shared/paxos/seats.ts';
  import { insightOf, reasonOf } from '../../shared/replay/reasons.ts';
  import type { SessionIndex } from '../../shared/replay/session-index.ts';
  import { m } from '../i18n/generated/messages.js';
  import { attackWords, battleWords, insightWords, reasonWords } from '../words/outcome.ts';

  /** Shows how this game ended, what decided it, and whether the player could have known. */
  interface Props {
    verdict: Verdict;
    /** Null where the record is not released. */
    index: SessionIndex | null;
    seat: Seat | null;
  }
  let { verdict, index, seat }: Props = $props();

  const insight = $derived(seat === null ? null : insightOf(index, verdict, seat));
</script>

<header class="stack-2">
  <div>
    <h1 class="eyebrow">{m.verdict_heading()}</h1>
    <h2 class="heading-6">{battleWords(verdict.battle)}</h2>
  </div>
  <div class="stack-1 large">
    {#each attackWords(verdict.battle) as words (words)}<p>{words}</p>{/each}
    {#each reasonWords(reasonOf(index, verdict, seat), seat) as words (words)}<p>{words}</p>{/each}
    {#if insight !== null}<p>{insightWords(insight)}</p>{/if}
  </div>
</header>
