<script lang="ts">
  import type { Verdict } from '../../shared/paxos/judge/verdict.ts';
  import type { Seat } from '../../shared/game/seats.ts';
  import { m } from '../i18n/generated/messages.js';
  import Icon from '../parts/Icon.svelte';
  import BlameNote from '../paxos/judge/BlameNote.svelte';
  import ChargeList from './ChargeList.svelte';
  import FourLines from '../paxos/judge/FourLines.svelte';
  import QuadrantChip from '../parts/QuadrantChip.svelte';
  import { meaningWords } from '../words/quadrants.ts';
  import { saveText } from '../browser/save-file.ts';

  interface Props {
    verdict: Verdict;
    /** The level of the parent heading. */
    under: number;
    /** The seat whose own violations are already shown above. They are not repeated. */
    own?: Seat | null;
    inLesson?: boolean;
  }
  let { verdict, under, own = null, inLesson = false }: Props = $props();
</script>

<p class="headline line-0"><QuadrantChip quadrant={verdict.quadrant} /><span>{meaningWords(verdict)}</span></p>
<div class="sheet" class:two={verdict.blame.length > 0}>
  <FourLines {verdict} {inLesson} />
  {#if verdict.blame.length > 0}<BlameNote blame={verdict.blame} {under} />{/if}
</div>
<ChargeList violations={verdict.violations} {under} {own} />
<p>
  <button class="button" onclick={() => saveText(`${verdict.record}.verdict.json`, JSON.stringify(verdict))}>
    <Icon name="save" />{m.save_verdict()}
  </button>
</p>

<style>
  .headline {
    gap: var(--s-2) var(--s-3);
    font: 600 var(--text-4) / 1.35 var(--font-display);
  }
  .sheet {
    display: grid;
    gap: var(--s-4) var(--s-6);
  }
  @media (min-width: 1000px) {
    .two {
      grid-template-columns: minmax(0, 1.12fr) minmax(0, 1fr);
      align-items: start;
    }
  }
</style>
